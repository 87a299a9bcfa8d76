package operate

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Replayer prints a payout's replay, as amends audit replay does.
type Replayer func(ctx context.Context, s *call.Session, payout string) error

// endDemo takes the place of the links if the demo is not served. The demo directory of an
// earlier release may have no dispute to replay.
func (a *App) endDemo(ctx context.Context, replay Replayer, dispute string) error {
	title := func(key string) { fmt.Fprintf(a.Out, "\n%s\n\n", a.Painter(a.Out).Bold(a.Words.Say(key))) }
	var commands []string
	if payout := domain.PayoutOfDispute(dispute); payout != "" {
		title("demo.replay")
		a.Merchant = demo.Shop
		ctx, cancel := a.Bounded(ctx)
		defer cancel()
		needs := call.Needs{Views: []string{records.Name, wallet.Name}, Items: true}
		if err := a.DialHome(ctx, needs, func(ctx context.Context, s *call.Session) error { return replay(ctx, s, payout) }); err != nil {
			return err
		}
		commands = []string{"audit replay " + payout + " --checks", "payouts show " + payout}
	}
	title("demo.commands")
	home := " --home " + problem.Quoted(a.Home)
	for _, command := range append(commands, demoQueries...) {
		fmt.Fprintf(a.Out, "  %s %s%s\n", program(), command, home)
	}
	fmt.Fprintf(a.Out, "\n%s\n", a.Words.Say("demo.browse", "command", program()+" demo --serve"+home))
	return nil
}

var demoQueries = []string{
	"payouts ls --merchant " + demoMerchant,
	"wallet show",
	"stats --by item --limit 10 --merchant " + demoMerchant,
	"events ls --merchant " + demoMerchant + " -o jsonl",
	"export payouts --format csv -f payouts.csv",
}
