package statementfile

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/importer"
)

// datedRow is a row with the time that it shows. Its instant depends on the merchant's time zone.
type datedRow struct {
	wall  time.Time
	exact time.Time // zero unless the row has an offset
}

func (d datedRow) day() string {
	if d.wall.IsZero() {
		return ""
	}
	return d.wall.Format(time.DateOnly)
}

func (d datedRow) in(zone *time.Location) time.Time {
	if d.exact.IsZero() {
		return localday.FirstInstant(d.wall, zone).In(zone)
	}
	return d.exact
}

// noZone has an offset that no file states.
var noZone = time.FixedZone("", 1)

// date makes a row's day the current one, and with extend a part of the period. It returns the time
// that the row shows, or zero.
func (t *totals) date(r Row, extend bool) time.Time {
	at, wall, err := r.Time("settled_at", noZone)
	if err != nil {
		if r.Text("settled_at") != "" {
			t.day = ""
		}
		return time.Time{}
	}
	d := datedRow{wall: wall}
	if t.day = d.day(); !d.in(noZone).Equal(at) {
		d.exact = at
	}
	if extend && (t.first.wall.IsZero() || wall.Before(t.first.wall)) {
		t.first = d
	}
	if extend && wall.After(t.last.wall) {
		t.last = d
	}
	return wall
}

// Days returns the days of the earliest and the latest row of an account statement, or none.
func (b *Statement) Days() []string {
	if b.totals == nil || b.totals.first.wall.IsZero() {
		return nil
	}
	return []string{b.totals.first.day(), b.totals.last.day()}
}

// span returns the times of the earliest and the latest row of an account statement, or none.
func (b *Statement) span(merchant *time.Location) []time.Time {
	if b.totals == nil || b.totals.first.wall.IsZero() || b.IsTradeBill() {
		return nil
	}
	zone, err := b.File.Zone(merchant)
	if err != nil { // reported with the lines
		return nil
	}
	return []time.Time{b.totals.first.in(zone), b.totals.last.in(zone)}
}

// findNeighbours notes the last day of the stored file before this one and the first day of the next,
// where the balances connect. Nothing was paid in between, so those days belong to the period.
func (b *Statement) findNeighbours(ctx context.Context, s *Session) error {
	own := b.coverage("")
	if own == nil || b.From != "" || b.fetched() {
		return nil
	}
	stored, err := b.storedFiles(ctx, s)
	var before, next *types.StatementPeriod
	for _, p := range stored {
		if p.FirstDay < own.FirstDay && (before == nil || p.LastDay > before.LastDay) {
			before = p
		}
		if p.LastDay > own.LastDay && (next == nil || p.FirstDay < next.FirstDay) {
			next = p
		}
	}
	if connected(before, own) {
		b.after = before.LastDay
	} else if before != nil && b.departsFrom(before, own) {
		b.gapAfter = before.LastDay
	}
	if connected(own, next) {
		b.until = next.FirstDay
	}
	return err
}

// departsFrom reports whether the file fails to continue an earlier one that it is not connected to.
func (b *Statement) departsFrom(before, own *types.StatementPeriod) bool {
	switch {
	case before.LastDay < own.FirstDay:
		return true
	case before.LastDay >= own.LastDay: // the earlier file may end after this one
		return false
	}
	for _, balance := range before.Balances {
		for _, a := range b.totals.accounts {
			if a.hadBalance(balance.Closing, before.LastDay) {
				return false
			}
		}
	}
	return true
}

// hadBalance accepts any time of the day, since a file may end within one.
func (a *account) hadBalance(amount, day string) bool {
	if a.closing == nil {
		return false
	}
	balance := *a.closing
	var changes []units // of that day, the latest first
	for _, s := range slices.Backward(a.rows) {
		change := s.change + a.feeFactor*s.fee
		switch {
		case !s.moved || s.detail == nil:
		case s.detail.day > day:
			balance -= change
		case s.detail.day == day:
			changes = append(changes, change)
		}
	}
	balances := []string{balance.text(0)}
	for _, change := range changes {
		balance -= change
		balances = append(balances, balance.text(0))
	}
	return slices.ContainsFunc(balances, func(had string) bool { return importer.ShortAmount(had) == importer.ShortAmount(amount) })
}

// storedFiles returns the periods of the rail's files that count, newest first.
func (b *Statement) storedFiles(ctx context.Context, s *Session) (periods []*types.StatementPeriod, err error) {
	stored, err := s.StatementFiles(ctx)
	if hasStatus(err, http.StatusForbidden, http.StatusNotFound) {
		return nil, nil
	}
	for _, f := range stored.Files {
		if f.Period != nil && !f.Withdrawn && f.Rail == b.Rail {
			periods = append(periods, f.Period)
		}
	}
	return periods, err
}

func connected(a, b *types.StatementPeriod) bool {
	return a != nil && b != nil && a.LastDay < b.FirstDay &&
		slices.EqualFunc(a.Balances, b.Balances, func(x, y types.StatementBalance) bool {
			return importer.ShortAmount(x.Closing) == importer.ShortAmount(y.Opening)
		})
}

// within reports whether all times are in the period [from, to).
func within(times []time.Time, from, to time.Time) bool {
	return !slices.ContainsFunc(times, func(t time.Time) bool { return t.Before(from) || !t.Before(to) })
}
