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

	"github.com/amends-ledger/amends/internal/app/backups"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/offsite"
	"github.com/amends-ledger/amends/internal/workflow/statementfile"
	"github.com/amends-ledger/amends/rails"
)

// readStatements reads the files of --statement, and downloads the gap's statements of the other rails.
func (r *run) readStatements(ctx context.Context) error {
	given := map[string]bool{}
	for _, flag := range r.request.Statements {
		rail, file, _ := strings.Cut(flag, "=")
		if rail == "" || file == "" {
			return inputError("invalid --statement %s: use RAIL=FILE", flag)
		}
		if len(r.rails) > 0 && r.connection(rail) == nil && r.absent[rail] == nil {
			return &UnknownRailError{rail}
		}
		given[rail] = true
		table, err := r.o.OpenTable(file, statementfile.Form)
		b := &statementfile.Statement{File: table, Rail: rail}
		r.statements = append(r.statements, b)
		if err != nil {
			return err
		}
		if err := r.readStatement(ctx, b); err != nil {
			return err
		}
	}
	if r.state.Since == nil {
		return nil
	}
	for _, rail := range slices.Sorted(maps.Keys(r.absent)) {
		if !given[rail] {
			r.unresolved("rail %s has no settings here: put them back, or pass --statement %s=FILE", rail, rail)
		}
	}
	for _, c := range r.rails {
		if !given[c.Name] {
			if err := r.download(ctx, c); err != nil {
				return err
			}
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
	if err != nil {
		r.lacksStatement(false, "rail %s: cannot download statements (%v): pass --statement %s=FILE", c.Name, err, c.Name)
		return nil
	}
	now := r.o.Now()
	zone := biller.Ready(now).Location()
	for begin := statementfile.DayOf(r.state.Since.Add(-clockMargin), zone, 0); !begin.After(now) && r.inGap(statementfile.DayOf(begin, zone, 1)); begin = statementfile.DayOf(begin, zone, 1) {
		y, m, d := begin.In(zone).Date()
		day := time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
		download, err := statementfile.Fetch(ctx, statementfile.FetchRequest{Rail: c.Name, Biller: biller, Day: day})
		// Our own bank protocol answers for the day so far. Other providers have nothing before the day's end.
		if errors.Is(err, rails.ErrNoBill) && (c.Kind == "http" || !biller.Ready(day).After(now)) {
			continue
		}
		if unavailable, ok := errors.AsType[*statementfile.UnavailableError](err); ok {
			err = unavailable.Err // the report names the rail
		}
		if err != nil {
			if !begin.After(*r.state.StartedAt) { // later days only have payments that were pending
				r.lacksStatement(biller.Ready(day).After(now), "rail %s: the statement of %s is unavailable (%v): retry later, or pass --statement %s=FILE", c.Name, day.Format(time.DateOnly), err, c.Name)
			}
			continue
		}
		b, err := r.o.OpenDownload(download)
		r.statements = append(r.statements, b)
		if err != nil {
			return err
		}
		if err := r.readStatement(ctx, b); err != nil {
			return err
		}
	}
	return nil
}

// readOrigin finds out whether the restored log has every payment that was sent.
func (r *run) readOrigin(context.Context) error {
	state, err := backups.ReadState(r.o.Home)
	if err != nil {
		r.check("the origin of the restored log is unknown, so every statement is needed: %v", err)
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
func (r *run) lacksStatement(unpublished bool, format string, args ...any) {
	switch {
	case r.uploadedFirst == offsite.Always:
	case r.uploadedFirst == offsite.UnlessOverdue && unpublished:
		r.check("the log has every payment unless the backup was overdue, so run amends recover again tomorrow: "+format, args...)
	default:
		r.unresolved(format, args...)
	}
}

// readStatement collects the lines of a file that fall into the gap.
func (r *run) readStatement(ctx context.Context, b *statementfile.Statement) error {
	name := b.File.Name
	b.Accounts, b.AsIs = r.request.Accounts, r.request.AsIs
	defer func() { b.Rows = nil }() // only the file and its totals are needed later
	if err := b.Read(); err != nil {
		return err
	}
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
	index := r.index()
	for _, row := range b.Rows {
		line := row.Parse(currency, zone)
		if !statementfile.IsReference(line.Reference) || !r.mayBeInGap(line.SettledAt, zone) {
			continue
		}
		p := r.payment(index, b.Rail, line.Reference, "statement "+filepath.Base(name))
		p.merchant = cmp.Or(p.merchant, row.Text("merchant"))
		p.ofAccount = p.ofAccount || b.IsBankStatement()
		p.add(line)
	}
	return b.File.Err("the statement has errors; nothing was recovered")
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
