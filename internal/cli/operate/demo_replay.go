package operate

import (
	"cmp"
	"context"
	"fmt"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Replayer returns the summary of a payout's replay, in the words of amends audit replay.
type Replayer func(ctx context.Context, s *call.Session, merchant, payout string) ([]string, error)

// replaySettled returns no lines for the demo directory of an earlier release, which has no settled dispute.
func (a *App) replaySettled(ctx context.Context, replay Replayer, payout string) (lines []string, err error) {
	if payout == "" {
		return nil, nil
	}
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	needs := call.Needs{Views: []string{records.Name, wallet.Name}, Items: true}
	err = a.DialHome(ctx, needs, func(ctx context.Context, s *call.Session) (err error) {
		lines, err = replay(ctx, s, demo.Shop, payout)
		return err
	})
	return lines, err
}

// printTour prints the settled dispute, and the sentence about the retail year.
func (a *App) printTour(tour demoTour) {
	if len(tour.replay) > 0 {
		fmt.Fprintf(a.Out, "\n%s\n", a.Painter(a.Out).Bold(a.Words.Say("demo.replay")))
	}
	for _, line := range tour.replay {
		fmt.Fprintf(a.Out, "  %s\n", line)
	}
	fmt.Fprintf(a.Out, "\n%s\n", a.Words.Say("demo.retail", "n", tour.retailPayouts))
}

// endDemo prints commands in place of the links, if the demo is not served.
func (a *App) endDemo(tour demoTour) {
	home := " --home " + problem.Quoted(a.Home)
	fmt.Fprintln(a.Out, a.Words.Say("demo.browse", "command", program()+" demo --serve"+home))
	a.printTour(tour)
	var commands []string
	if payout := cmp.Or(tour.disputed.Settled, tour.disputed.Open); payout != "" {
		commands = []string{"audit replay " + payout + " --checks", "disputes ls --state open --merchant " + demo.Shop}
	}
	fmt.Fprintf(a.Out, "\n%s\n", a.Painter(a.Out).Bold(a.Words.Say("demo.commands")))
	for _, command := range append(commands, demoQueries...) {
		fmt.Fprintf(a.Out, "  %s %s%s\n", program(), command, home)
	}
}

var demoQueries = []string{
	"payouts ls --merchant " + demoMerchant,
	"wallet show",
	"stats --by item --limit 10 --merchant " + demoMerchant,
	"events ls --merchant " + demoMerchant + " -o jsonl",
	"export payouts --format csv -f payouts.csv",
}
