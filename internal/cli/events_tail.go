package cli

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// tailed is how many events events tail begins with, where nothing says otherwise.
const tailed = 10

// justRead is the epoch of a position that the server has just returned.
const justRead = "current"

func (a *app) eventsTail() *cobra.Command {
	last := tailed
	var types []string
	cmd := &cobra.Command{
		Use: "tail", Short: "Show the latest events and follow new ones", Args: cobra.NoArgs,
		Long: "Show the latest events and follow new ones until Ctrl-C. If amends serve is not running, no new\n" +
			"events can arrive, so the command exits after the latest ones.",
	}
	cmd.Flags().IntVarP(&last, "last", "n", tailed, "number of past `events` to show first")
	cmd.Flags().StringSliceVar(&types, "type", nil, "only events of this `type`, such as PayoutPaid")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if last < 0 {
			return problem.Usage("invalid --last %d: must not be negative", last)
		}
		return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error { return tailEvents(ctx, s, last, types) })
	}
	return cmd
}

// tailEvents shows the last events, and then each as it comes, until it is told to stop. Where nobody
// else has the ledger, none can come.
func tailEvents(ctx context.Context, s *call.Session, last int, kinds []string) error {
	after, err := startOfLast(ctx, s, last, kinds)
	if err != nil {
		return err
	}
	write := print.Listing[event]{Name: "events"}.Follow(&s.Call.Printer)
	for e, err := range s.Feed(ctx, client.EventFilter{After: after, Epoch: justRead, Types: kinds, Follow: s.Node == nil}) {
		if err != nil && ctx.Err() != nil && errors.Is(context.Cause(ctx), context.Canceled) { // to be stopped is how it ends
			return nil
		}
		if err != nil {
			return err
		}
		if err := write(eventOf(&e)); err != nil {
			return err
		}
	}
	return nil
}

// startOfLast is the position behind which the last n events are. An API tells events
// from a position on, so it is looked for in windows that double: of a log of any length
// little is read where such events are not rare.
func startOfLast(ctx context.Context, s *call.Session, n int, kinds []string) (int64, error) {
	who, err := s.Caller(ctx)
	end := who.Position
	if err != nil || n == 0 {
		return end, err
	}
	for window := int64(n); ; window *= 2 {
		after := max(end-window, 0)
		circle, seen := make([]int64, n+1), 0
		circle[0] = after
		for e, err := range s.Feed(ctx, client.EventFilter{After: after, Epoch: justRead, Types: kinds}) {
			if err != nil {
				return 0, err
			}
			seen++
			circle[seen%len(circle)] = e.Position
		}
		if seen >= n || after == 0 {
			return circle[max(seen-n, 0)%len(circle)], nil
		}
	}
}
