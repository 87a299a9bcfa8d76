package operate

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backfill"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/cli/story"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/demo/dataset"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/records"
)

// demoMerchant is whose payouts the demo tells about: enough of them, and few
// enough to read.
const demoMerchant = "France"

// DemoCommand fills a ledger with real data and lets people try it.
func (a *App) DemoCommand(replay Replayer) *cobra.Command {
	var serve, tables bool
	cmd := &cobra.Command{
		Use: "demo", Short: "Create a demo ledger with a sample shop and serve it", Args: cobra.NoArgs,
		Long: "Create a demo ledger in the directory " + demo.Home + " (or --home), with a sample shop and a year of a UK\n" +
			"retailer's real orders and credits. The data is built in. In a terminal, the command then serves the\n" +
			"ledger locally, and prints links that log in to the console. Otherwise it prints commands to try.\n" +
			"Rerunning it changes nothing. Payouts use the sandbox rail, so no real money moves.",
	}
	cmd.Flags().BoolVar(&serve, "serve", false, "serve the ledger afterwards (default true in a terminal)")
	cmd.Flags().BoolVar(&tables, "tables", false, "also print the retail year's outcomes, wallets and the histories of two requests")
	cmd.Flags().String("listen", demoListen, "`address` to listen on; if the port is in use, the next free port is used")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if !cmd.Flags().Changed("serve") {
			serve = a.Format == print.AsTable && print.IsTerminal(a.In) && print.IsTerminal(a.Out)
		}
		tour, err := a.demo(cmd.Context(), tables)
		if err != nil {
			return demoOpen(err)
		}
		if !serve && a.Format != print.AsTable {
			return nil
		}
		if tour.replay, err = a.replaySettled(cmd.Context(), replay, tour.disputed.Settled); err != nil {
			return err
		}
		if serve {
			return a.openDemo(cmd.Context(), a.Settings.Text("serve.listen"), tour)
		}
		a.endDemo(tour)
		return nil
	}
	return cmd
}

// demoListen is where the demo serves: what serve's default is, so that one can be
// tried for the other.
const demoListen = "127.0.0.1:8787"

// demoTour is what the demo points out in its ledger.
type demoTour struct {
	disputed      demo.Disputed
	replay        []string // of the settled dispute
	retailPayouts int
}

// demo fills the ledger, and prints the retail year's figures if they were asked for.
func (a *App) demo(ctx context.Context, tables bool) (tour demoTour, err error) {
	if a.Home == "" {
		a.Home = demo.Home
	}
	in, err := a.load(backfill.Files{Open: openCarried, Plan: dataset.DemoPlan})
	if err != nil {
		return tour, err
	}
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	var tell demoReport
	result, err := a.run(ctx, in, a.demoOpener(in), func(ctx context.Context, m *node.Node) (err error) {
		h := datadir.Home(a.Home)
		if tables {
			if err := a.DialNode(ctx, m, h, nil, func(ctx context.Context, s *call.Session) error {
				tell, err = gatherReport(ctx, s)
				return err
			}); err != nil {
				return err
			}
		}
		if err := demo.StoreRetailOrders(ctx, h, m, in); err != nil {
			return err
		}
		if err := demo.StockWithHistory(ctx, h, m, a.Lang()); err != nil {
			return err
		}
		tour.disputed, err = demo.DisputedPayouts(ctx, m)
		return err
	})
	if err != nil {
		return tour, err
	}
	tour.retailPayouts = result.Outcomes[backfill.Accepted].Count
	switch {
	case a.Format != print.AsTable:
		return tour, a.printResult(in, result)
	case tables:
		return tour, a.printDemoTables(a.Out, in, result, tell)
	}
	return tour, nil
}

// demoOpener opens the demo's ledger. It refuses one that another plan has filled, whose payouts would be made twice.
func (a *App) demoOpener(in *backfill.Input) node.Opener {
	return func(ctx context.Context) (*node.Node, error) {
		m, err := a.Open(ctx)
		if err != nil {
			return nil, err
		}
		filled := false
		err = m.Ledger.View(ctx, demoMerchant, func(shop *domain.Merchant) { filled = shop.Registered })
		if _, samePlan := m.Ledger.Policy(in.Digest.Policy()); filled && !samePlan {
			err = problem.Usage("the ledger in %s was filled by another plan or an earlier demo: choose a new directory with --home", a.Home)
		}
		if err != nil {
			return nil, errors.Join(err, m.Close())
		}
		return m, nil
	}
}

// openCarried opens a file that the program carries.
func openCarried(name string) (io.ReadCloser, error) {
	return dataset.Demo.Open(path.Clean(filepath.ToSlash(name)))
}

// demoReport is what the views say for the report.
type demoReport struct {
	paid, refused *story.Story
}

func gatherReport(ctx context.Context, s *call.Session) (r demoReport, err error) {
	if r.paid, err = pickStory(ctx, s, records.Filter{Merchant: demoMerchant, Statuses: []string{string(domain.Paid)}},
		func(rec records.Record) bool { return rec.ConfirmMethod == domain.ConfirmBySMS }); err != nil {
		return r, err
	}
	r.refused, err = pickStory(ctx, s, records.Filter{FailureCodes: []string{string(domain.RuleAmountAboveMax)}},
		func(rec records.Record) bool { return len(failuresOf(rec)) > 1 })
	return r, err
}

func failuresOf(rec records.Record) []domain.Failure {
	var failures []domain.Failure
	if json.Unmarshal([]byte(rec.Failures), &failures) != nil {
		return nil
	}
	return failures
}

// pickStory tells the story of the first record that fits; nil if there is none.
func pickStory(ctx context.Context, s *call.Session, f records.Filter, fits func(records.Record) bool) (*story.Story, error) {
	var found records.Record
	if _, err := records.Each(ctx, s.Node.DB, f, func(rec records.Record) error {
		if found.Payout == "" && rec.Merchant != demo.Shop && fits(rec) {
			found = rec
		}
		return nil
	}); err != nil || found.Payout == "" {
		return nil, err
	}
	one, err := s.Merchant(found.Merchant).Payout(ctx, found.Payout)
	if err != nil {
		return nil, err
	}
	told, err := story.Of(ctx, s, &one)
	return &told, err
}

// demoLines is how many lines a list of the report shows.
const demoLines = 8

func (a *App) printDemoTables(w io.Writer, in *backfill.Input, r *backfill.Result, d demoReport) error {
	paint := a.Painter(w)
	title := func(s string) { fmt.Fprintf(w, "\n%s\n\n", paint.Bold(s)) }
	fmt.Fprintln(w, paint.Bold(a.Words.Say("demo.title")))
	fmt.Fprintln(w, a.Words.Say("demo.requests", "n", len(in.Rows), "merchants", len(in.Merchants),
		"from", in.Rows[0].At.Format(time.DateOnly), "to", in.Rows[len(in.Rows)-1].At.Format(time.DateOnly)))
	fmt.Fprintln(w, a.Words.Say("demo.refused.why"))
	title(a.Words.Say("demo.outcomes"))
	a.reportOutcomes(w, r)
	title(a.Words.Say("demo.wallets"))
	a.reportWallets(w, in, r)
	if d.paid != nil {
		title(a.Words.Say("demo.history.paid"))
		if err := story.Tell(a.Call, w, *d.paid); err != nil {
			return err
		}
	}
	if d.refused != nil {
		title(a.Words.Say("demo.history.refused"))
		if err := story.Tell(a.Call, w, *d.refused); err != nil {
			return err
		}
	}
	fmt.Fprintln(w)
	return nil
}

// reportWallets shows the wallets that paid most.
func (a *App) reportWallets(w io.Writer, in *backfill.Input, r *backfill.Result) {
	credited := in.Initial.Minor + in.TopUp.Minor*int64(len(in.TopUps))
	type line struct {
		merchant        string
		paid, available domain.Money
	}
	var all []line
	for _, m := range in.Merchants {
		available, err := domain.ParseMoney(r.Balances[m], in.Currency)
		if err != nil {
			panic("amends: invalid balance in a backfill result: " + err.Error())
		}
		all = append(all, line{m, domain.Money{Minor: credited - available.Minor, Currency: in.Currency}, available})
	}
	slices.SortStableFunc(all, func(a, b line) int { return cmp.Compare(b.paid.Minor, a.paid.Minor) })
	t := print.NewTable(a.Painter(w))
	t.AppendHeader(table.Row{"merchant", "credited", "paid", "available", ""})
	t.SetColumnConfigs(rightColumns(2, 3, 4))
	for _, l := range all[:min(demoLines, len(all))] {
		t.AppendRow(table.Row{
			l.merchant, domain.Money{Minor: credited, Currency: in.Currency}.Amount(), l.paid.Amount(), l.available.Amount(),
			bar(int(l.paid.Minor), int(all[0].paid.Minor)),
		})
	}
	fmt.Fprintln(w, t.Render())
	if more := len(all) - demoLines; more > 0 {
		fmt.Fprintf(w, "… and %d more\n", more)
	}
}

// program is what to type to run this program again: its name where the shell
// finds it by that, else the path that it was started by.
func program() string {
	started := os.Args[0]
	if found, err := exec.LookPath("amends"); err == nil && sameFile(found, started) {
		return "amends"
	}
	return started
}

func sameFile(a, b string) bool {
	if !strings.ContainsRune(b, os.PathSeparator) { // found by its name
		return filepath.Base(a) == b
	}
	one, err := os.Stat(a)
	if err != nil {
		return false
	}
	other, err := os.Stat(b)
	return err == nil && os.SameFile(one, other)
}
