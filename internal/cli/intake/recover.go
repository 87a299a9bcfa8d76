package intake

import (
	"context"
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/recovery"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// RecoverCommand books what a restore lost, and resumes the ledger.
func (a *App) RecoverCommand() *cobra.Command {
	var o recovery.Request
	var columns string
	cmd := &cobra.Command{
		Use: "recover", Short: "Record the payouts that a restore lost, and resume the ledger", Args: cobra.NoArgs,
		Long: "Record the payouts that a restore lost, and resume the ledger.\n\n" +
			"A restored live ledger is in recovery mode: it serves reads, rejects payout requests and sends nothing.\n" +
			"This command downloads each rail's statements since the last surviving event, asks the rails about\n" +
			"unsubmitted payouts, books the payments that the log lost, and lists what else may be lost. It pays\n" +
			"nothing and can be repeated.\n\n" +
			"A payment belongs to the merchant named by --payouts, --events or the statement, or else to --merchant\n" +
			"or the rail's only merchant. Any other payment opens a break. AMENDS_MERCHANT does not count if the ledger\n" +
			"has several merchants. In a terminal, --payouts shows each payout with its order, and asks before it books.\n\n" +
			"If the old data directory survives, stop the service and pass it as --events: its log is appended whole.\n" +
			"A payment that no input names is only shown by the first run, and booked by the next.\n\n" +
			"--resume then ends recovery mode, and voids what may have been withdrawn, unless the old log was appended:\n" +
			"open claim links, authorized payouts, quotas, console passwords and webhook endpoints. If a\n" +
			"statement is unavailable or a payment is not booked, the exit code is 3 and the ledger stays in recovery\n" +
			"mode, unless you add --force.\n\n" +
			"After a gap, a request for an order from before the restore needs an approval until a run has read every\n" +
			"statement. The amount of a payout that was booked without its order needs one until --payouts supplies\n" +
			"the order. --checked ends both.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			switch {
			case o.Force && !o.Resume:
				return problem.Usage("--force requires --resume")
			case o.DryRun && o.Resume:
				return problem.Usage("--dry-run cannot be combined with --resume")
			case o.DryRun && o.Checked:
				return problem.Usage("--dry-run cannot be combined with --checked")
			}
			folder, err := a.HomeFolder()
			if err != nil {
				return err
			}
			if there, err := datadir.Home(folder).Exists(); err == nil && there { // else Dial reports it
				if o.Appended, err = recovery.AppendTails(cmd.Context(), datadir.Home(folder), o); err != nil {
					return err
				}
			}
			err = a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				if !s.Own {
					return problem.Usage("recover needs the rails' settings: run it in a data directory, not through a context")
				}
				service := a.recovery(s, datadir.Home(folder), o.Payouts, columns)
				if err := a.confirmOrders(ctx, service, o); err != nil {
					return err
				}
				report, err := service.Run(ctx, o)
				if report != nil {
					if err := a.showRecovery(report, o); err != nil {
						return err
					}
				}
				return a.recoveryProblem(err)
			})
			if err != nil || !o.Resume {
				return err
			}
			return a.takeOver(cmd.Context(), datadir.Home(folder))
		},
	}
	f := cmd.Flags()
	f.StringArrayVar(&o.Statements, "statement", nil, "also read a rail's statement from a file, for days that cannot be downloaded, as `RAIL=FILE`; repeatable")
	f.StringVar(&columns, "columns", "", "column `mapping` of the --statement files, as for statement import")
	f.StringVar(&o.Payouts, "payouts", "", "`file` with the columns merchant, and payout_no or idempotency_key; optional: order_no, agent, reason")
	f.StringArrayVar(&o.Events, "events", nil, "surviving events: a JSON Lines `file`, an old data directory or a newer backup; repeatable")
	answerFlags(cmd, &o.Accounts, &o.AsIs)
	f.BoolVar(&o.DryRun, "dry-run", false, "report without recording anything")
	f.BoolVar(&o.Resume, "resume", false, "end recovery mode afterwards")
	f.BoolVar(&o.Force, "force", false, "resume even if the recovery is incomplete, and assume that the restore left a gap")
	f.BoolVar(&o.Checked, "checked", false, "record that you have checked the gap's payments at the provider, so that older orders need no approval")
	return cmd
}

// confirmOrders shows every lost payout that a run with --payouts would book, and asks first.
// A script cannot be asked, and has --dry-run.
func (a *App) confirmOrders(ctx context.Context, service *recovery.Service, o recovery.Request) error {
	if o.Payouts == "" || o.DryRun || !a.CanAsk() {
		return nil
	}
	o.DryRun, o.Resume, o.Force, o.Checked = true, false, false, false
	report, err := service.Run(ctx, o)
	if err != nil {
		return a.recoveryProblem(err)
	}
	given := slices.DeleteFunc(report.Actions, func(x recovery.Action) bool { return !x.Assigns() })
	if len(given) == 0 {
		return nil
	}
	if err := a.listActions(given, true); err != nil {
		return err
	}
	for _, x := range given {
		if x.OrderIsUnknown {
			a.Note("! %s", problem.OneLine(a.Words.Say("recover.order.unknown", "payout", x.Subject, "order", x.OrderNo)))
		}
	}
	books, err := a.AskYesNo(ctx, a.Words.Say("recover.ask.orders"))
	if err == nil && !books {
		return problem.Usage("%s", a.Words.Say("recover.declined"))
	}
	return err
}

// takeOver shuts out the server that the ledger was restored from.
func (a *App) takeOver(ctx context.Context, h datadir.Home) error {
	err := backup.TakeOver(ctx, h, a.Now())
	if err != nil && problem.Of(err).Exit != problem.ExitConflict {
		a.Note("! %s", a.Words.Say("recover.not_shut_out", "why", err))
		return nil
	}
	return err
}

func (a *App) recovery(s *call.Session, h datadir.Home, payoutsFile, columns string) *recovery.Service {
	return recovery.New(recovery.Options{
		Ledger: s.Client, Importer: *s.Importer(), OnlyIsDefault: a.Settings.Source["merchant"] != "flag",
		Home: h, Now: a.Now, Language: a.ReportLanguage(), Biller: a.biller, OpenDownload: a.openDownload,
		OpenTable: func(name string, form importer.Form) (*importer.Table, error) {
			if name == payoutsFile {
				return a.take(name, form, tableFlags{})
			}
			return a.take(name, form, tableFlags{columns: columns})
		},
	})
}

// recoveryProblem gives the errors of a recovery their exit codes and advice.
func (a *App) recoveryProblem(err error) error {
	if e, ok := errors.AsType[*recovery.InputError](err); ok {
		return problem.Usage("%v", e)
	}
	if e, ok := errors.AsType[*recovery.UnknownRailError](err); ok {
		return problem.NotFound(e.Error(), a.Hint("rails ls"))
	}
	if e, ok := errors.AsType[*recovery.OtherLedgerError](err); ok {
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: "OTHER_LEDGER", Message: e.Error(),
			Why: "its events differ from those that survived in this log", Try: "pass this ledger's own data directory, backup or export",
		}
	}
	if e, ok := errors.AsType[*recovery.IncompleteError](err); ok {
		return &problem.Problem{
			Exit: problem.ExitRefused, Code: "RECOVERY_INCOMPLETE", Message: e.Error(),
			Why: "wallets may still hold money that was paid out",
			Try: "supply what is missing with --statement, --payouts or --events; or add --force and rerun amends recover when you have it",
		}
	}
	return asProblem(err)
}

func (a *App) showRecovery(report *recovery.Report, request recovery.Request) error {
	if a.Format == print.AsJSON || a.Format == print.AsJSONL {
		return a.Object(report)
	}
	if report.Since != nil {
		a.Note("%s", a.Words.Say("recover.since", "time", print.Moment(*report.Since)))
	}
	if report.Appended > 0 && report.DryRun {
		a.Note("%s", a.Words.Say("recover.appends", "n", report.Appended))
	} else if report.Appended > 0 {
		a.Note("%s", a.Words.Say("recover.appended", "n", report.Appended))
	}
	err := a.listActions(report.Actions, report.DryRun && request.Payouts != "")
	if report.WithoutOrder > 0 && report.DryRun {
		a.Note("! %s", a.Words.Say("recover.books_without_order", "n", report.WithoutOrder))
	} else if report.WithoutOrder > 0 {
		a.Note("! %s", a.Words.Say("recover.booked_without_order", "n", report.WithoutOrder))
	}
	for _, what := range report.Unresolved {
		a.Note("! %s", problem.OneLine(what))
	}
	if len(report.Check) > 0 {
		a.Note("%s", a.Words.Say("recover.check"))
	}
	for _, what := range report.Check {
		a.Note("  - %s", problem.OneLine(what))
	}
	if report.GapChecked && request.Checked {
		a.Note("%s", a.Words.Say("recover.gap.checked"))
	} else if report.GapChecked {
		a.Note("%s", a.Words.Say("recover.gap.read"))
	}
	switch {
	case report.DryRun:
		a.Note("%s", a.Words.Say("recover.dry_run"))
	case report.Resumed:
		a.Note("%s", a.Words.Say("recover.resumed"))
	case !report.Active:
		a.Note("%s", a.Words.Say("recover.inactive"))
	case !request.Resume:
		a.Note("%s", a.Words.Say("recover.next", "command", a.Hint("recover --resume")))
	}
	return err
}

// listActions adds to a table, if compares is set, what a person needs to check the orders of lost payouts.
func (a *App) listActions(actions []recovery.Action, compares bool) error {
	columns := []print.Column[recovery.Action]{
		{Key: "action", Title: "action", Value: a.actionName},
		{Key: "merchant", Title: "merchant", Value: func(x recovery.Action) string { return x.Merchant }},
		{Key: "subject", Title: "reference", Value: func(x recovery.Action) string { return x.Subject }},
		{Key: "money", Title: "amount", Right: true, Value: func(x recovery.Action) string { return x.Money }},
		{Key: "order_no", Title: "order", Value: func(x recovery.Action) string { return x.OrderNo }},
	}
	if compares && a.Format == print.AsTable {
		columns = append(columns,
			print.Column[recovery.Action]{Key: "order_payee", Title: "payee of the order", Value: func(x recovery.Action) string { return x.OrderPayee }},
			print.Column[recovery.Action]{Key: "rail_id", Title: "transaction", Value: func(x recovery.Action) string { return x.RailID }},
		)
		columns[0], columns[2] = columns[2], columns[0] // a table that is split repeats its first column
		for i := range columns {                        // a narrow terminal must not hide what the person vouches for
			columns[i].Main = true
		}
	}
	return print.Listing[recovery.Action]{Name: "recovery", Rows: print.Each(actions), Empty: a.Words.Say("recover.nothing"), Columns: columns}.Show(&a.Printer)
}

// actionName is an action's code in English, and otherwise its translation.
func (a *App) actionName(x recovery.Action) string {
	return texts.In(a.ReportLanguage()).Say("recover.action." + x.Action)
}
