// Package recovery books what a restore lost, and resumes the ledger. It compares the log with the
// rails' statements and with events that survived elsewhere. Apart from AppendTails, it changes the ledger
// only through the API. It pays nothing, and a run can be repeated.
package recovery

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/rails"
)

const (
	// clockMargin widens the gap at its start, since a provider's clock is not ours.
	clockMargin = 10 * time.Minute
	// settleMargin widens it at its end: a lost payout may have been pending at its provider.
	settleMargin = 7 * 24 * time.Hour
)

// Options are the dependencies of a Service. All are required.
type Options struct {
	Ledger Ledger
	// Importer imports statement lines into the same ledger. Its Only is the default owner of lost payouts.
	Importer statementfile.Session
	// OnlyIsDefault says that Importer.Only comes from a setting, and not from this command. Among several
	// merchants it then names no owner.
	OnlyIsDefault bool
	Home          datadir.Home // has the rails' settings
	Now           func() time.Time
	Language      string // of the report; "" is English
	// OpenTable opens an input file. The table is closed even if there is an error.
	OpenTable func(name string, form importer.Form) (*importer.Table, error)
	// OpenDownload opens a fetched statement. Its file is closed even if there is an error.
	OpenDownload func(*statementfile.Download) (*statementfile.Statement, error)
	// Biller opens the rail with this name for downloading statements.
	Biller func(rail string) (rails.Biller, error)
}

// Request is the input of one run.
type Request struct {
	Statements []string // RAIL=FILE, read in addition to what the rail provides
	Events     []string // JSON Lines files, data directories or backups
	Payouts    string   // a table of payouts and their owners
	Appended   Appended // of Events, by AppendTails
	Accounts   []string // see statementfile.Statement
	AsIs       bool     // likewise
	DryRun     bool
	Resume     bool // end recovery mode if nothing is unresolved
	Force      bool // with Resume: end it in any case, and assume a gap
	Checked    bool // the operator has checked the gap's payments at the provider

	// KeepAccess says that nobody has left or lost a password. Without a gap, logins, quotas and webhooks then stay.
	KeepAccess bool
	// Brief leaves out the advice that holds for any restore, names flags, or is part of the guided restore's question.
	Brief bool
}

// Service recovers one ledger.
type Service struct{ o Options }

// New returns a Service.
func New(o Options) *Service { return &Service{o} }

// run is the state of one call of Run.
type run struct {
	wentLive time.Time // when the log replaced a sandbox's, if it did

	o       Options
	request Request
	session statementfile.Session // its Fresh advances with the run's changes

	state     types.Recovery
	rails     []connection.Connection
	absent    map[string][]string // whom each live rail without settings pays for; "" is everybody
	merchants []string
	owners    map[string]owner      // by payout number
	typed     map[string]owner      // the rows of --payouts alone
	lost      []survivor            // events that the log lacks
	keys      map[string]commandKey // by stream, while a source of events is read
	payments  []*payment
	booked    map[string]bool // payout numbers of this run
	progress  progress
	report    Report

	awaitsStatement bool // one of the gap could not be read
	lacksLater      bool // so could one of the days after the restore, in which a lost transfer may have settled

	uploadedFirst continuous.Guarantee // of the restored log

	failed   map[string]domain.Money // payouts that ended unpaid according to surviving events, until they are reported
	endedAt  map[string]int64        // the revision of the last surviving event that listed its customer
	replaces map[string]string       // the payout that each surviving request replaced

	given  map[*statementfile.Statement]period // the files of --statement
	repaid map[caseID]domain.Money             // the recovered amount of each surviving outcome that has one

	maybeSent map[string]string // the merchant of each payout that --payouts lists or a surviving event requests

	statements []*statementfile.Statement // open until the run ends
}

// Run reads all input first, so that a bad file changes nothing. A run that reaches its end returns
// a report, even with an error such as an *IncompleteError. Invalid tables give the importer's errors.
func (s *Service) Run(ctx context.Context, request Request) (_ *Report, err error) {
	r := &run{
		o: s.o, request: request, session: s.o.Importer, owners: map[string]owner{}, booked: map[string]bool{},
		failed: map[string]domain.Money{}, endedAt: map[string]int64{}, replaces: map[string]string{}, repaid: map[caseID]domain.Money{},
	}
	defer func() { err = errors.Join(err, r.closeStatements()) }()
	for _, step := range []func(context.Context) error{
		r.readLedger, r.readAbsentRails, r.readOrigin, r.loadProgress, r.readEvents, r.readOwners, r.compareWithBooked, r.readStatements, r.readBreaks,
		r.storeStatements, r.repeatEvents, r.closeBeforeOutcomes, r.bookPayments, r.reportSurvivingFailures, r.nameOrders, r.askRails, r.findUnsettled,
		r.reportSurvivingReturns, r.repeatCancellations, r.repeatCases, r.voidPayouts, r.closeAfterOutcomes, r.reportLostReplacements,
		r.repeatSuspensions, r.reportLostStops, r.reportGap, r.voidAccess, r.review, r.saveProgress, r.resume, r.checkGap,
	} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	if request.Resume && r.report.Active {
		return &r.report, &IncompleteError{r.report.Unresolved[0]}
	}
	return &r.report, nil
}

func (r *run) readLedger(ctx context.Context) (err error) {
	if r.state, err = r.o.Ledger.Recovery(ctx); err != nil {
		return err
	}
	if r.request.Checked && r.state.Active && !r.request.Resume {
		return inputError("--checked requires --resume while the ledger is in recovery mode")
	}
	r.report = Report{Active: r.state.Active, Since: r.state.Since, DryRun: r.request.DryRun, Actions: []Action{}, Unresolved: []string{}, Check: []string{}}
	if r.rails, err = connection.Read(r.o.Home.Connections()); err != nil {
		return inputError("%v", err)
	}
	for m, err := range r.o.Ledger.Merchants(ctx, r.session.Fresh) {
		if err != nil {
			return err
		}
		r.merchants = append(r.merchants, m.Merchant)
	}
	if r.o.OnlyIsDefault && len(r.merchants) > 1 {
		r.session.Only = ""
	}
	return nil
}

// resumes reports whether the run ends recovery mode, as far as it has come.
func (r *run) resumes() bool {
	return r.request.Resume && r.state.Active && (len(r.report.Unresolved) == 0 || r.request.Force)
}

func (r *run) resume(ctx context.Context) error {
	unresolved := int64(len(r.report.Unresolved))
	if !r.resumes() {
		return nil
	}
	resumption := types.Resumption{VoidAccess: r.voidsAccess(), Complete: !r.report.Gap}
	if unresolved > 0 {
		resumption.Note = "forced with " + problem.Counted(unresolved, "unresolved item")
	}
	if _, err := r.o.Ledger.ResumeLedger(ctx, resumption); err != nil {
		return err
	}
	r.report.Active, r.report.Resumed = false, true
	return nil
}

// afterBackup reports whether something at t may be missing from the log.
func (r *run) afterBackup(t time.Time) bool {
	return r.state.Since == nil || t.IsZero() || !t.Before(r.state.Since.Add(-clockMargin))
}

// inGap reports whether a payment that was settled at t may be one that the restore lost.
func (r *run) inGap(t time.Time) bool {
	return r.afterBackup(t) && (r.state.StartedAt == nil || t.Before(r.state.StartedAt.Add(settleMargin)))
}
