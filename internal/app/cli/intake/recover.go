package intake

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/workflow/importer"
)

const (
	// clockMargin widens the gap at its start, since a provider's clock is not ours.
	clockMargin = 10 * time.Minute
	// settleMargin widens it at its end: a lost payout may have been pending at its provider.
	settleMargin = 7 * 24 * time.Hour
)

// recoverOptions are the flags of recover.
type recoverOptions struct {
	statements, events    []string
	payouts               string
	dryRun, resume, force bool
}

// RecoverCommand books what a restore lost, and resumes the ledger.
func (a *App) RecoverCommand() *cobra.Command {
	var o recoverOptions
	cmd := &cobra.Command{
		Use: "recover", Short: "Record the payouts that a restore lost, and resume the ledger", Args: cobra.NoArgs,
		Long: "Record the payouts that a restore lost, and resume the ledger.\n\n" +
			"A restored live ledger is in recovery mode: it serves reads, rejects payout requests and sends nothing.\n" +
			"This command downloads each rail's statements since the last surviving event, asks the rails about\n" +
			"unsubmitted payouts, books the payments that the log lost, and lists what else may be lost. It pays\n" +
			"nothing and can be repeated.\n\n" +
			"A payment belongs to the merchant named by --payouts, --events or the statement, or else to --merchant\n" +
			"or the rail's only merchant. Any other payment opens a break.\n\n" +
			"Pass --payouts or --events on the first run, and preview it with --dry-run: a payout that is booked\n" +
			"without its order cannot get it later, so that order can be paid again.\n\n" +
			"--resume then ends recovery mode. If a statement is unavailable or a payment could not be booked, the\n" +
			"exit code is 3 and the ledger stays in recovery mode, unless you add --force.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			switch {
			case o.force && !o.resume:
				return problem.Usage("--force requires --resume")
			case o.dryRun && o.resume:
				return problem.Usage("--dry-run cannot be combined with --resume")
			}
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				if !s.Own {
					return problem.Usage("recover needs the rails' settings: run it in a data directory, not through a context")
				}
				return asProblem((&recovery{a: a, s: s, o: o, owners: map[string]owner{}, booked: map[string]bool{}}).run(ctx))
			})
		},
	}
	f := cmd.Flags()
	f.StringArrayVar(&o.statements, "statement", nil, "read a rail's statement from a file instead of downloading it, as `RAIL=FILE`; repeatable")
	f.StringVar(&o.payouts, "payouts", "", "`file` with the columns merchant, and payout_no or idempotency_key; optional: order_no, agent, reason")
	f.StringArrayVar(&o.events, "events", nil, "surviving events: a JSON Lines `file`, an old data directory or a newer backup; repeatable")
	f.BoolVar(&o.dryRun, "dry-run", false, "report without recording anything")
	f.BoolVar(&o.resume, "resume", false, "end recovery mode afterwards")
	f.BoolVar(&o.force, "force", false, "resume even if the recovery is incomplete")
	return cmd
}

// recovery is one run of the command.
type recovery struct {
	a *App
	s *call.Session
	o recoverOptions

	state     types.Recovery
	rails     []connection.Connection
	merchants []string
	owners    map[string]owner      // by payout number
	lost      []survivor            // events that the log lacks
	keys      map[string]commandKey // by stream, while a source of events is read
	payments  []*payment
	booked    map[string]bool // payout numbers of this run
	report    recoveryReport

	statements []*importer.Statement // open until the run ends
	tempDirs   []string              // of the downloaded ones
}

// run reads all input first, so that a bad file changes nothing.
func (r *recovery) run(ctx context.Context) (err error) {
	defer func() { err = errors.Join(err, r.closeStatements()) }()
	for _, step := range []func(context.Context) error{
		r.readLedger, r.readEvents, r.readOwners, r.readStatements, r.readBreaks,
		r.storeStatements, r.repeatEvents, r.bookPayments, r.askRails, r.repeatCancellations, r.review,
	} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	incomplete := len(r.report.Unresolved) > 0
	if r.o.resume && r.state.Active && (!incomplete || r.o.force) {
		var resumption types.Resumption
		if incomplete {
			resumption.Note = fmt.Sprintf("forced with %s", problem.Counted(int64(len(r.report.Unresolved)), "unresolved item"))
		}
		if _, err := r.s.ResumeLedger(ctx, resumption); err != nil {
			return err
		}
		r.report.Active, r.report.Resumed = false, true
	}
	if err := r.show(); err != nil {
		return err
	}
	if r.o.resume && r.report.Active {
		return &problem.Problem{
			Exit: problem.ExitRefused, Code: "RECOVERY_INCOMPLETE", Message: "the ledger stays in recovery mode: " + r.report.Unresolved[0],
			Why: "wallets may still hold money that was paid out",
			Try: "supply what is missing with --statement, --payouts or --events; or add --force and rerun amends recover when you have it",
		}
	}
	return nil
}

func (r *recovery) readLedger(ctx context.Context) (err error) {
	if r.state, err = r.s.Recovery(ctx); err != nil {
		return err
	}
	r.report = recoveryReport{Active: r.state.Active, Since: r.state.Since, DryRun: r.o.dryRun, Actions: []recoveryAction{}, Unresolved: []string{}, Check: []string{}}
	folder, err := r.a.HomeFolder()
	if err != nil {
		return err
	}
	if r.rails, err = connection.Read(node.Home(folder).Connections()); err != nil {
		return problem.Usage("%v", err)
	}
	for m, err := range r.s.Merchants(ctx, r.s.Fresh) {
		if err != nil {
			return err
		}
		r.merchants = append(r.merchants, m.Merchant)
	}
	return nil
}

// afterBackup reports whether something at t may be missing from the log.
func (r *recovery) afterBackup(t time.Time) bool {
	return r.state.Since == nil || t.IsZero() || !t.Before(r.state.Since.Add(-clockMargin))
}

// inGap reports whether a payment that was settled at t may be one that the restore lost.
func (r *recovery) inGap(t time.Time) bool {
	return r.afterBackup(t) && (r.state.StartedAt == nil || t.Before(r.state.StartedAt.Add(settleMargin)))
}

func (r *recovery) unresolved(format string, args ...any) {
	r.report.Unresolved = append(r.report.Unresolved, fmt.Sprintf(format, args...))
}

// rejection is the ledger's reason for rejecting a request; "" if err is nil or a failure, which ends the run.
func rejection(err error) string {
	if p, ok := errors.AsType[*types.Problem](err); ok && p.Status >= 400 && p.Status < 500 {
		return strings.TrimSpace(p.Code + ": " + p.Detail)
	}
	return ""
}
