package operate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backfill"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/server/tune"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// BackfillCommand sends the payouts of the past through the ledger.
func (a *App) BackfillCommand() *cobra.Command {
	var data, encoding string
	var example bool
	cmd := &cobra.Command{
		Use: "backfill PLAN", Short: "Import historical payouts from a plan",
		Long: "Import historical payouts from a plan and its data files. Each row goes through request, SMS\n" +
			"confirmation and payment at its original time, on the sandbox rail, so no real money moves. All\n" +
			"input is validated before anything is written. An interrupted run resumes when you rerun it;\n" +
			"rerunning a finished one changes nothing and prints the same result.\n\n" +
			"Such a ledger cannot go live. To keep past payouts from being paid again, upload them to the real\n" +
			"one: see docs/operating/history.md.",
		Args: call.ExampleOr(&example, 1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if example {
				return a.WriteExample(backfillExample)
			}
			tune.FavorThroughput()
			return a.backfill(cmd.Context(), a.planFiles(args[0], data, encoding))
		},
	}
	planFlags(cmd, &data, &encoding)
	cmd.Flags().BoolVar(&example, "example", false, "write an example plan and data files to the current directory")
	return cmd
}

// SimulateCommand tells what BackfillCommand would do.
func (a *App) SimulateCommand() *cobra.Command {
	var data, encoding string
	cmd := &cobra.Command{
		Use: "simulate PLAN", Short: "Simulate a backfill without writing anything",
		Long: "Simulate a backfill in memory, using the same components. Nothing is written and --home is ignored.",
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := a.load(a.planFiles(args[0], data, encoding))
			if err != nil {
				return err
			}
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			result, err := a.run(ctx, in, node.OpenMemory, nil)
			if err != nil {
				return err
			}
			return a.printResult(in, result)
		},
	}
	planFlags(cmd, &data, &encoding)
	return cmd
}

// planFlags are those of verbs that read a plan.
func planFlags(cmd *cobra.Command, data, encoding *string) {
	f := cmd.Flags()
	f.StringVar(data, "data", "", "base `directory` for the plan's file names (default the plan's directory)")
	f.StringVar(encoding, "encoding", "", "character `encoding` of the data files if they are not UTF-8, such as "+strings.Join(codepage.Names(), ", "))
}

func (a *App) planFiles(plan, data, encoding string) backfill.Files {
	return backfill.Files{Open: openFile, Plan: plan, Data: data, Encoding: encoding, Lang: string(a.Lang())}
}

func openFile(name string) (io.ReadCloser, error) { return namedfile.Open(name) }

// backfill sends a plan through the ledger, by the process that serves it if there is one.
func (a *App) backfill(ctx context.Context, files backfill.Files) error {
	var read []string
	files.Open = func(name string) (io.ReadCloser, error) {
		if !slices.Contains(read, name) {
			read = append(read, name)
		}
		return openFile(name)
	}
	in, err := a.load(files)
	if err != nil {
		return err
	}
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	remote, _ := datadir.Home(folder).LogElsewhere() // opening the ledger reports an unreadable file
	if address := a.Engine().Address; address != datadir.OwnFolder && (remote || address != "") {
		a.Note("! a backfill is several times slower on a remote event store: for a new ledger, run it with --store folder in a new data directory, then run amends store copy --to URL")
	}
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	var result *backfill.Result
	served, err := a.DialServed(ctx, datadir.Home(folder), func(ctx context.Context, s *call.Session) (err error) {
		result, err = backfillServed(ctx, s, datadir.Home(folder), files, read, in.Currency)
		return err
	})
	if !served && err == nil {
		result, err = a.run(ctx, in, a.Open, func(ctx context.Context, m *node.Node) error { return m.LimitImport(ctx, in) })
	}
	if err != nil {
		return err
	}
	return a.printResult(in, result)
}

// backfillServed hands a plan to the service. It may not see the files, which may be larger than a
// request: both see the ledger's folder, so they are copied there.
func backfillServed(ctx context.Context, s *call.Session, h datadir.Home, files backfill.Files, read []string, currency domain.Currency) (result *backfill.Result, err error) {
	dir, err := h.NewCopies()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	for i, name := range read {
		if err := copyFile(filepath.Join(dir, strconv.Itoa(i)), name); err != nil {
			return nil, err
		}
	}
	j, err := s.Backfill(ctx, types.Backfill{
		Folder: filepath.Base(dir), Files: read, Plan: files.Plan, Data: files.Data, Encoding: files.Encoding, Language: files.Lang,
	})
	if err == nil {
		j, err = awaitJob(ctx, s, j, "rows")
	}
	if err != nil {
		return nil, err
	}
	return backfill.ReadResult(j.Backfilled, currency)
}

func copyFile(to, from string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close())
}

// load reads the input, and tells its warnings beside the output.
func (a *App) load(files backfill.Files) (*backfill.Input, error) {
	in, err := backfill.Load(files)
	if err != nil {
		return nil, err
	}
	for _, w := range in.Warnings {
		a.Note("! %s", w)
	}
	return in, nil
}

// run opens a ledger, fills it, lets then look at it, and closes it.
func (a *App) run(ctx context.Context, in *backfill.Input, open node.Opener, then func(context.Context, *node.Node) error) (result *backfill.Result, err error) {
	began := time.Now()
	a.Pours = true
	m, err := open(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, m.Close()) }()
	progress, done := a.Progress(len(in.Rows), "rows")
	result, err = m.Fill(ctx, in, progress)
	done()
	if err != nil {
		return nil, err
	}
	result.Events, result.Seconds = m.Ledger.Appended(), time.Since(began).Seconds() // what was left half done included
	if then != nil {
		err = then(ctx, m)
	}
	return result, err
}

// printResult writes a result: its JSON is a contract, the rest is for people.
func (a *App) printResult(in *backfill.Input, r *backfill.Result) error {
	switch a.Format {
	case print.AsJSON, print.AsJSONL:
		return a.Object(r)
	case print.AsCSV:
		return print.Listing[figure]{Rows: print.Each(figures(r))}.Show(&a.Printer)
	}
	a.reportOutcomes(a.Out, r)
	_, err := fmt.Fprintf(a.Out, "\n%s: %s\n", in.Name,
		a.Words.Say("backfill.appended", "n", print.Number(r.Events), "seconds", fmt.Sprintf("%.1f", r.Seconds)))
	return err
}

var backfillExample = []call.Example{
	{Name: "plan.yaml", Text: `# Historical payouts to import. Try it with: amends simulate plan.yaml
orders: {file: past-orders.csv, id: order_no, placed_at: placed_at, customer: customer, total: total}
payouts:
  file: past-payouts.csv # oldest first
  id: id
  requested_at: requested_at
  order: order_no
  customer: customer
  amount: amount
  currency: {value: CNY}
  reason: reason
merchant: {id: my-shop}
timezone: Asia/Shanghai
wallet: {initial: "1000000.00"} # must cover all payouts
`},
	{Name: "past-orders.csv", Text: "order_no,customer,total,placed_at\n10001,anna@example.com,128.00,2026-11-01 09:30\n10002,小红,1288.50,2026-11-02 10:00\n"},
	{Name: "past-payouts.csv", Text: `id,requested_at,order_no,customer,amount,reason
1,2026-11-05 10:00,10001,anna@example.com,5.00,shipping
2,2026-11-06 11:00,10002,小红,12.30,price_difference
`},
}
