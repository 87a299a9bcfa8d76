package operate

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/health/fsck"
	"github.com/amends-ledger/amends/internal/problem"
)

// barThrottle is how often a bar is drawn at most.
const barThrottle = 100 * time.Millisecond

// FsckCommand checks everything that is stored.
func (a *App) FsckCommand() *cobra.Command {
	var o fsck.Options
	cmd := &cobra.Command{
		Use: "fsck", Short: "Verify the integrity of all stored data", Args: cobra.NoArgs,
		Long: "Verify the integrity of all stored data without changing it. fsck checks:\n\n" +
			"  - every byte of the log and its indexes, and that no event is missing\n" +
			"  - the Merkle root against the signed checkpoint\n" +
			"  - the ledger's invariants, with an independent evaluator\n" +
			"  - the key index, snapshots, views and personal data against the log\n" +
			"  - the sandbox rail's records, orders, keys and second factors\n\n" +
			"If a server is running, fsck checks the ledger as it was when fsck started, without the derived key\n" +
			"index, snapshots and cached hashes. A log in an external event store is downloaded first; check its\n" +
			"views with amends projections verify. Exit code 8 means that data is corrupt; the report says where.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			folder, err := a.HomeFolder()
			if err != nil {
				return err
			}
			there, err := datadir.Home(folder).Exists()
			if err == nil && !there { // its log may be what is gone
				_, err = os.Stat(datadir.Home(folder).SecretsFile())
				if there = err == nil; errors.Is(err, fs.ErrNotExist) {
					err = nil
				}
			}
			if err != nil || !there {
				return errors.Join(err, problem.NotFound("no ledger found in "+folder, "set the data directory with --home"))
			}
			o.Views, o.Progress = a.Views, a.eventProgress
			return a.fsck(ctx, datadir.Home(folder), o)
		},
	}
	cmd.Flags().BoolVar(&o.Quick, "quick", false, "skip comparing the views, which holds all their rows in memory")
	cmd.Flags().StringVar(&o.Checkpoint, "checkpoint", "", "also verify the log against the checkpoint in this `file`")
	return cmd
}

// fsck looks at a ledger, or at a copy: if it is served meanwhile, or its log is on servers.
func (a *App) fsck(ctx context.Context, h datadir.Home, o fsck.Options) (err error) {
	elsewhere, err := h.LogElsewhere()
	if err != nil {
		return err
	}
	streams, err := fsck.KurrentStreams(ctx, h)
	if err != nil {
		return err
	}
	still, err := a.frozen(ctx, h, !o.Quick && !elsewhere)
	if err == nil && still == "" && elsewhere {
		still, err = a.fetched(ctx, h)
	}
	if err != nil && !streams.OK { // they explain why the log cannot be fetched
		a.Note("! cannot download the log, so nothing else was checked: %s", problem.OneLine(err.Error()))
		return a.endReport(streams)
	}
	if err != nil {
		return err
	}
	read := h
	if still != "" {
		defer func() { err = errors.Join(err, os.RemoveAll(string(still))) }()
		read = still
	}
	report, err := fsck.Inspect(ctx, read, h, o)
	if err != nil {
		return err
	}
	report.Checks, report.OK = append(report.Checks, streams.Checks...), report.OK && streams.OK
	return a.endReport(report)
}

// endReport shows a report, and is an error if it has damage.
func (a *App) endReport(report *fsck.Report) error {
	if err := a.showReport(report); err != nil {
		return err
	}
	if report.OK {
		return nil
	}
	return &problem.Problem{Exit: problem.ExitIntegrity, Code: "NOT_SOUND", Message: "stored data is corrupt; see the report above"}
}

func (a *App) showReport(r *fsck.Report) error {
	if a.Format == print.AsJSON || a.Format == print.AsJSONL {
		return a.Object(r)
	}
	if a.Format == print.AsCSV {
		return print.Listing[fsck.Check]{
			Rows: print.Each(r.Checks),
			Columns: []print.Column[fsck.Check]{
				{Key: "check", Value: func(i fsck.Check) string { return i.Check }},
				{Key: "state", Value: func(i fsck.Check) string { return string(i.State) }},
				{Key: "where", Value: func(i fsck.Check) string { return i.Where }},
				{Key: "what", Value: func(i fsck.Check) string { return i.What }},
				{Key: "try", Value: func(i fsck.Check) string { return i.Try }},
			},
		}.Show(&a.Printer)
	}
	paint := a.Painter(a.Out)
	for _, c := range r.Checks {
		mark := map[fsck.Condition]string{fsck.Sound: paint.Good("✓"), fsck.Noted: "!", fsck.Damaged: paint.Bad("✗"), fsck.Spoilt: paint.Bad("✗")}[c.State]
		fmt.Fprintf(a.Out, "%s %-12s %s\n", mark, c.Check, problem.OneLine(c.What))
		if c.Where != "" && c.State != fsck.Sound {
			fmt.Fprintf(a.Out, "  %-12s where: %s\n", "", c.Where)
		}
		if c.State == fsck.Spoilt {
			fmt.Fprintf(a.Out, "  %-12s derived from the log; no data is lost\n", "")
		}
		if c.Try != "" && c.State != fsck.Sound {
			fmt.Fprintf(a.Out, "  %-12s try: %s\n", "", c.Try)
		}
	}
	if r.Events > 0 {
		fmt.Fprintf(a.Out, "\n%s, %s, %s; the log took %.1f s, %d events per second\nroot %s\n",
			problem.Counted(r.Events, "event"), problem.Counted(r.Merchants, "merchant"), problem.Counted(r.Payouts, "payout"), r.Seconds, r.EventsPerSecond, r.Root)
	}
	return nil
}

// tellFindings writes what was looked at, and ends with a problem if anything is
// damaged.
func (a *App) tellFindings(all []finding, code, message string) error {
	good := true
	for _, f := range all {
		good = good && f.OK
	}
	if a.Format != print.AsTable {
		if err := (print.Listing[finding]{Rows: print.Each(all)}.Show(&a.Printer)); err != nil {
			return err
		}
	} else {
		paint := a.Painter(a.Out)
		for _, f := range all {
			mark := paint.Good("✓")
			if !f.OK {
				mark = paint.Bad("✗")
			}
			fmt.Fprintf(a.Out, "%s %s  %s\n", mark, f.Check, problem.OneLine(f.What))
		}
	}
	if good {
		return nil
	}
	return &problem.Problem{Exit: problem.ExitIntegrity, Code: code, Message: message}
}

// eventProgress is a bar on a terminal, and nothing elsewhere.
func (a *App) eventProgress(total int64) (told func(more int64), over func()) {
	if !print.IsTerminal(a.Err) {
		return func(int64) {}, func() {}
	}
	bar := progressbar.NewOptions64(max(total, 1),
		progressbar.OptionSetWriter(a.Err), progressbar.OptionThrottle(barThrottle),
		progressbar.OptionShowCount(), progressbar.OptionShowIts(), progressbar.OptionSetItsString("events"),
		progressbar.OptionSetPredictTime(true), progressbar.OptionClearOnFinish(), progressbar.OptionSetWidth(barWidth),
	)
	return func(more int64) { bar.Add64(more) }, func() { bar.Finish() }
}
