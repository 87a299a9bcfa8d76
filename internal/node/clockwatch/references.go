package clockwatch

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

const (
	// maxSkew is the difference at which providers reject signed requests.
	maxSkew = 5 * time.Minute
	// askTimeout is the most that an unreachable reference delays a start.
	askTimeout = 3 * time.Second
)

// Reference reads the clock of another machine.
type Reference func(context.Context) (time.Time, error)

// Server reads the Date header of any response. It sends no credentials.
func Server(transport http.RoundTripper, address string) Reference {
	return func(ctx context.Context) (time.Time, error) {
		r, err := http.NewRequestWithContext(ctx, http.MethodHead, address, nil)
		if err != nil {
			return time.Time{}, err
		}
		r.Close = true
		r.Header.Set("Cache-Control", "no-cache")
		response, err := transport.RoundTrip(r)
		if err != nil {
			return time.Time{}, err
		}
		defer response.Body.Close()
		date, err := http.ParseTime(response.Header.Get("Date"))
		age, _ := time.ParseDuration(response.Header.Get("Age") + "s") // of a cached response
		return date.Add(age), err
	}
}

// Database reads the clock of a cluster's database.
func Database(db *pgsql.Shared) Reference {
	return func(ctx context.Context) (time.Time, error) {
		var seconds int64
		err := db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			_, err := l.One(ctx, []any{&seconds}, `SELECT extract(epoch FROM clock_timestamp())::bigint`)
			return err
		})
		return time.Unix(seconds, 0), err
	}
}

// compare follows the majority of the references that respond, and reports whether it agrees.
func (w *Watch) compare(ctx context.Context) (vouched bool) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	guard := w.newGuard() // it notices a jump during the comparison
	references := w.o.References(ctx)
	skews := make(chan time.Duration, len(references))
	var asking sync.WaitGroup
	for _, read := range references {
		asking.Go(func() {
			if theirs, err := read(ctx); err == nil {
				skews <- w.o.Clock.Now().Sub(theirs).Round(time.Second)
			}
		})
	}
	asking.Wait()
	close(skews)
	w.update(func(c *datadir.Confirmation) {
		votes, wrongBy := 0, time.Duration(0)
		for skew := range skews {
			if skew.Abs() <= clock.MaxJump {
				votes++
			} else if skew.Abs() > maxSkew && (skew-c.Accepted).Abs() > maxSkew {
				votes, wrongBy = votes-1, skew
			}
		}
		switch {
		case votes < 0:
			c.Skew = wrongBy
			slog.Error("clock: commands are suspended; correct the clock", "error", c.Err())
		case votes > 0:
			c.Skew, c.Accepted, c.Unverified = 0, 0, time.Time{}
			c.Unanswered, vouched = time.Time{}, true
			if c.Jump != "" && w.caughtUp() { // only a confirmation takes future dates back
				slog.Info("clock: other clocks agree again; commands resume")
				c.Jump, w.guard = "", guard
			}
			if w.o.Cluster && w.behind != nil {
				slog.Warn("clock: a node has dated events in the future; correct its clock, then run amends clock confirm")
				w.behind = nil
			}
		}
	})
	return vouched
}
