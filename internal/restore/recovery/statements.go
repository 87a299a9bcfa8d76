package recovery

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/bank"
)

// readStatements reads the files of --statement, and downloads the gap's statements too: a file may have
// only some of its days.
func (r *run) readStatements(ctx context.Context) error {
	r.given = map[*statementfile.Statement]period{}
	for _, flag := range r.request.Statements {
		rail, file, _ := strings.Cut(flag, "=")
		if rail == "" || file == "" {
			return inputError("invalid --statement %s: use RAIL=FILE", flag)
		}
		if len(r.rails) > 0 && r.connection(rail) == nil && r.absent[rail] == nil {
			return &UnknownRailError{rail}
		}
		table, err := r.o.OpenTable(file, statementfile.Form)
		b := &statementfile.Statement{File: table, Rail: rail}
		r.statements = append(r.statements, b)
		if err == nil {
			err = r.readRows(b)
		}
		if err != nil {
			return err
		}
		r.given[b] = period{}.with(b.Days()...)
		if err := r.readStatement(ctx, b); err != nil {
			return err
		}
	}
	if r.state.Since == nil {
		return nil
	}
	for _, rail := range slices.Sorted(maps.Keys(r.absent)) {
		if !r.hasFile(rail) {
			r.unresolved(r.say("recover.rail.absent", "rail", rail))
			continue
		}
		r.checkFilesReachRestore(rail)
	}
	for _, p := range r.payments {
		p.fromFiles = len(p.lines)
	}
	for _, c := range r.rails {
		if err := r.download(ctx, c); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) connection(rail string) *connection.Connection {
	if i := slices.IndexFunc(r.rails, func(c connection.Connection) bool { return c.Name == rail }); i >= 0 {
		return &r.rails[i]
	}
	return nil
}

// download reads a rail's statement of each day of the gap. One that is unavailable leaves the recovery incomplete.
func (r *run) download(ctx context.Context, c connection.Connection) error {
	biller, err := r.o.Biller(c.Name)
	if err != nil && r.hasFile(c.Name) {
		r.checkFilesReachRestore(c.Name)
		return nil
	}
	if err != nil {
		r.lacksStatement(false, r.say("recover.rail.download", "rail", c.Name, "why", err))
		return nil
	}
	now := r.o.Now()
	zone := biller.Ready(now).Location()
	ledger := func(fn func(*statementfile.Session) error) error { return fn(&r.session) }
	var quiet []string
	for begin := statementfile.DayOf(r.state.Since.Add(-clockMargin), zone, 0); !begin.After(now) && r.inGap(statementfile.DayOf(begin, zone, 1)); begin = statementfile.DayOf(begin, zone, 1) {
		y, m, d := begin.In(zone).Date()
		day := time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
		published := !biller.Ready(day).After(now)
		b, err := r.fetch(ctx, statementfile.FetchRequest{Rail: c.Name, Biller: biller, Day: day, Ledger: ledger})
		onlyMargin := !statementfile.DayOf(begin, zone, 1).After(*r.state.Since)
		if errors.Is(err, rails.ErrNoBill) && !published && onlyMargin { // a provider that has the next day's has finished this one
			_, _, next := biller.Bill(ctx, day.AddDate(0, 0, 1))
			published = next == nil
		}
		if errors.Is(err, rails.ErrNoBill) && published {
			quiet = append(quiet, day.Format(time.DateOnly))
			continue
		}
		if err == nil {
			err = r.readDownload(ctx, b)
		}
		if err != nil {
			r.reportUnavailable(c.Name, day, published, begin.After(*r.state.StartedAt), err)
		}
	}
	if quiet != nil && !r.state.Complete { // a bank that has no statements at all gives the same answer
		r.check(r.say("recover.rail.quiet", "rail", c.Name, "days", strings.Join(quiet, ", ")))
		hasStatements := slices.ContainsFunc(r.statements, func(b *statementfile.Statement) bool { return b.Rail == c.Name })
		if c.Kind == bank.Name && !hasStatements {
			r.awaitsStatement = true
		}
	}
	return nil
}

// readDownload takes a downloaded statement whole or not at all.
func (r *run) readDownload(ctx context.Context, b *statementfile.Statement) error {
	if err := r.readStatement(ctx, b); err != nil {
		return errors.Join(err, b.File.Close())
	}
	r.statements = append(r.statements, b)
	return nil
}

// fetch downloads and reads a day's statement. A list of payouts without a row proves no more than no list.
func (r *run) fetch(ctx context.Context, request statementfile.FetchRequest) (*statementfile.Statement, error) {
	download, err := statementfile.Fetch(ctx, request)
	if err != nil {
		return nil, err
	}
	b, err := r.o.OpenDownload(download)
	if err == nil {
		err = r.readRows(b)
	}
	if err == nil && len(b.Rows) == 0 && !b.IsBankStatement() {
		request.Biller = withoutBills{request.Biller}
		_, err = statementfile.Fetch(ctx, request)
	}
	if err != nil {
		return nil, errors.Join(err, b.File.Close())
	}
	return b, nil
}

// withoutBills says of every day that it had no transactions.
type withoutBills struct{ rails.Biller }

func (withoutBills) Bill(context.Context, time.Time) (string, []byte, error) {
	return "", nil, rails.ErrNoBill
}

func (r *run) readRows(b *statementfile.Statement) error {
	b.Accounts, b.AsIs = r.request.Accounts, r.request.AsIs
	return b.Read()
}

// reportUnavailable names a day without its statement. One after the restore only has payments that were
// pending, and does not keep the ledger from resuming.
func (r *run) reportUnavailable(rail string, day time.Time, published, afterRestore bool, err error) {
	if unavailable, ok := errors.AsType[*statementfile.UnavailableError](err); ok {
		err = unavailable.Err // the report names the rail
	}
	if errors.Is(err, rails.ErrNoBill) {
		err = errors.New(r.say("recover.statement.none"))
	}
	text := r.say("recover.statement.missing", "rail", rail, "day", day.Format(time.DateOnly), "why", err)
	switch {
	case r.fileMayCover(rail, day):
		r.check(r.say("recover.file.day", "rail", rail, "day", day.Format(time.DateOnly)))
	case !afterRestore:
		r.lacksStatement(!published, text)
	case published:
		r.lacksLater = r.lacksLater || day.Before(r.settledAt())
		r.check(text)
	}
}

// readOrigin finds out whether the restored log has every payment that was sent.
func (r *run) readOrigin(context.Context) error {
	state, err := backup.ReadState(r.o.Home)
	if err != nil {
		r.check(r.say("recover.origin", "why", err))
		return nil
	}
	// A later loss in the same directory is not covered. Restore points have whole milliseconds.
	if from := state.Restored; from != nil && r.state.Since != nil && !r.state.Since.Truncate(time.Millisecond).After(from.LastActive) {
		r.uploadedFirst = from.UploadedFirst
	}
	return nil
}

// lacksStatement leaves the recovery incomplete, unless payments were uploaded first. Without
// backup.strict that is likely but not proven, so only a statement that cannot exist yet is waived.
func (r *run) lacksStatement(unpublished bool, text string) {
	r.awaitsStatement = true
	hasOldLog := r.state.Active && !r.voids()
	switch {
	case r.state.Complete, hasOldLog && unpublished, r.uploadedFirst == continuous.Always:
		r.advise(r.say("recover.statement.proves", "what", text))
	case r.uploadedFirst == continuous.UnlessOverdue && unpublished:
		r.check(r.say("recover.statement.tomorrow", "what", text))
	default:
		r.unresolved(text)
	}
}

// readStatement collects the lines of a file that fall into the gap.
func (r *run) readStatement(ctx context.Context, b *statementfile.Statement) error {
	name := b.File.Name
	defer func() { b.Rows = nil }() // only the file and its totals are needed later
	if b.IsTradeBill() {
		return inputError("%s is a trade bill, which lists no transfers: use the account's statement of funds", name)
	}
	if err := b.Examine(ctx, &r.session); err != nil {
		return err
	}
	for _, note := range b.SkippedPayouts() {
		r.report.Check = append(r.report.Check, filepath.Base(name)+": "+note)
	}
	if len(b.Rows) == 0 {
		return nil
	}
	merchant := r.session.Only
	if c := r.connection(b.Rail); c != nil && len(c.Merchants) > 0 && slices.Contains(r.merchants, c.Merchants[0]) {
		merchant = c.Merchants[0]
	}
	currency, zone, err := b.RowDefaults(ctx, &r.session, merchant)
	if err != nil {
		return err
	}
	lines := make([]domain.StatementLine, len(b.Rows))
	for i, row := range b.Rows {
		lines[i] = row.Parse(currency, zone)
	}
	if err := b.File.Err("the statement has errors; nothing was recovered"); err != nil {
		return err
	}
	r.notePeriod(b, lines, zone)
	index := r.index()
	for i, line := range lines {
		if !statementfile.IsReference(line.Reference) || !r.mayBeInGap(line.SettledAt, zone) {
			continue
		}
		p := r.payment(index, b.Rail, line.Reference, "statement "+filepath.Base(name))
		if p.fileShows(line.Outcome) {
			continue
		}
		p.merchant = cmp.Or(p.merchant, b.Rows[i].Text("merchant"))
		p.ofAccount = p.ofAccount || b.IsBankStatement()
		p.add(line)
	}
	return nil
}

// mayBeInGap is inGap for a line. One at midnight may have only a date, and so be of any time of that day.
func (r *run) mayBeInGap(at time.Time, zone *time.Location) bool {
	onlyDate := !at.IsZero() && at.Equal(statementfile.DayOf(at, zone, 0))
	if onlyDate && !r.afterBackup(at) {
		return r.afterBackup(statementfile.DayOf(at, zone, 1).Add(-time.Second))
	}
	return r.inGap(at)
}

// storeStatements stores the originals before anything is booked, so that no booking lacks its evidence.
func (r *run) storeStatements(ctx context.Context) error {
	if r.request.DryRun {
		return nil
	}
	for _, b := range r.statements {
		if err := b.StoreOriginal(ctx, &r.session, nil); err != nil {
			return err
		}
	}
	return nil
}

// closeStatements closes the files.
func (r *run) closeStatements() (err error) {
	for _, b := range r.statements {
		err = errors.Join(err, b.File.Close())
	}
	return err
}
