package call

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
)

// viewsPatience is how long the views may stand still before a verb gives up on
// them: a server that is restarted is back by then.
const viewsPatience = 30 * time.Second

// BringUp applies what the views do not hold yet: a run that was killed may have left
// them behind, and a database that is new to the ledger has nothing at all.
func (c *Call) BringUp(ctx context.Context, store eventstore.Store, db *projections.DB) error {
	runner, err := projections.NewRunner(store, db, node.Views(), projections.RunnerOptions{Log: node.CommandViewsLog()})
	if err != nil {
		return err
	}
	return atWork(ctx, runner, func(ctx context.Context) error {
		return c.waitForViews(ctx, runner, store, func(string) bool { return true })
	})
}

// atWork keeps a runner running while fn does something with it. A runner that ends
// by itself takes fn with it, and is why.
func atWork(ctx context.Context, runner *projections.Runner, fn func(context.Context) error) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	ended := make(chan error, 1)
	go func() {
		err := runner.Run(ctx)
		if err != nil {
			stop(err)
		}
		ended <- err
	}()
	err := fn(ctx)
	stop(nil)
	if why := <-ended; why != nil {
		return why
	}
	return err
}

// waitForViews waits until the views hold what the log has now. It gives up when
// none of them has moved for a while, and at once when one has stopped that is needed.
func (c *Call) waitForViews(ctx context.Context, runner *projections.Runner, store eventstore.Store, needed func(view string) bool) error {
	to, err := store.Tail(ctx)
	if err != nil {
		return err
	}
	caps := store.Caps()
	told, over := c.Progress(int(caps.Between(0, to)), "events")
	defer over()
	var names []string
	for _, v := range node.Views() {
		names = append(names, v.Name)
	}
	var before eventstore.Position
	moved := time.Now()
	for {
		short, cancel := context.WithTimeout(ctx, 100*time.Millisecond)
		err := runner.WaitFor(short, to, names...)
		cancel()
		if lag := (*projections.Lag)(nil); errors.As(err, &lag) && errors.Is(err, projections.ErrStopped) {
			if needed(lag.View) {
				return stoppedView(lag)
			}
			if names = slices.DeleteFunc(names, func(n string) bool { return n == lag.View }); len(names) == 0 {
				return nil
			}
			continue
		}
		if err == nil || ctx.Err() != nil || !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		all, statusErr := runner.Status(ctx)
		if statusErr != nil {
			return statusErr
		}
		var sum, least eventstore.Position
		for i, s := range all {
			if sum += s.Position; i == 0 || s.Position < least {
				least = s.Position
			}
		}
		told(int(caps.Between(0, least)))
		// A rebuild ends by creating indexes, which takes longer as the log grows. A failure ends Rebuilding.
		if sum != before || runner.Rebuilding() {
			before, moved = sum, time.Now()
		} else if time.Since(moved) > viewsPatience {
			return fmt.Errorf("update views: no progress for %v: %w", viewsPatience, err)
		}
	}
}

// stoppedView is the problem of who needs a view that can't apply an event. Its rows
// are right as far as they go, and the log has everything: nothing else is hurt.
func stoppedView(lag *projections.Lag) error {
	return &problem.Problem{
		Exit: problem.ExitIntegrity, Code: "VIEW_STOPPED",
		Message: fmt.Sprintf("view %s stopped at position %d of %d: %v", lag.View, lag.Position, lag.Wanted, lag.Cause),
		Why:     "the view cannot apply an event; the log and the other views are not affected",
		Try:     "amends projections ls, then upgrade to a release that supports the event; the view retries at every start",
	}
}
