package statementfile

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/rails"
)

// ErrReconciled reports that a day was not fetched, because imported statements cover it.
var ErrReconciled = errors.New("the day is reconciled already")

// UnavailableError reports that a provider could not deliver a statement. It may do so later.
type UnavailableError struct {
	Rail string
	Err  error
}

func (e *UnavailableError) Error() string { return e.Rail + ": " + e.Err.Error() }

func (e *UnavailableError) Unwrap() error { return e.Err }

// LateError reports that the provider has no statement of a day on which the ledger paid.
type LateError struct {
	Payouts int
	// Daily is set if the rail had a statement of a single day within a month of this one.
	Daily bool
}

func (e *LateError) Error() string {
	return fmt.Sprintf("the statement is late: the provider has none, but the ledger paid that day (payouts: %d)", e.Payouts)
}

// FetchRequest names one day of a rail's account. That concerns all merchants.
type FetchRequest struct {
	Rail   string
	Biller rails.Biller
	Day    time.Time // midnight UTC of the provider's date

	// Ledger calls fn with a session. It is used only when needed, so that no ledger is held open during
	// a download. With nil, the provider is believed when it says that nothing happened.
	Ledger         func(fn func(*Session) error) error
	SkipReconciled bool // needs Ledger
	// Now, if set, lets the ledger note a finished day without transactions. It needs Ledger.
	Now time.Time
}

// Download is a statement as its provider delivered it.
type Download struct {
	Name    string
	Content []byte

	rail, day  string
	begin, end time.Time
}

// Fetch downloads a day's statement. Its error is rails.ErrNoBill for a day without transactions,
// ErrReconciled, an *UnavailableError, or the ledger's.
func Fetch(ctx context.Context, r FetchRequest) (*Download, error) {
	year, month, day := r.Day.Date()
	zone := r.Biller.Ready(r.Day).Location()
	begin, end := localday.Start(year, month, day, zone), localday.Start(year, month, day+1, zone)
	d := &Download{rail: r.Rail, day: r.Day.Format(time.DateOnly), begin: begin.UTC(), end: end.UTC()}
	var known railDay
	ask := func(s *Session) (err error) {
		known, err = readRailDay(ctx, s, d)
		return err
	}
	if r.SkipReconciled {
		if err := r.Ledger(ask); err != nil {
			return nil, err
		}
		if known.reconciled() {
			return nil, ErrReconciled
		}
	}
	name, content, err := r.Biller.Bill(ctx, r.Day)
	if errors.Is(err, rails.ErrNoBill) {
		if r.Ledger != nil {
			if err := r.Ledger(ask); err != nil {
				return nil, err
			}
		}
		if known.unmatched == 0 && r.Now.Before(r.Biller.Ready(r.Day)) {
			return nil, err
		}
		if known.unmatched == 0 {
			noted := r.Ledger(func(s *Session) error { return noteQuietDay(ctx, s, d.rail, d.day) })
			return nil, cmp.Or(noted, err)
		}
		err = &LateError{Payouts: known.unmatched, Daily: known.daily}
	}
	if err != nil {
		return nil, &UnavailableError{r.Rail, err}
	}
	d.Name, d.Content = filepath.Base(name), content
	return d, nil
}

// Open returns the statement for Import. Close its File even after an error.
func (d *Download) Open(o importer.Options) (*Statement, error) {
	o.Name = d.Name
	o.CodePage = func() (string, error) { return "gb18030", nil } // of the providers' bills, only Alipay's is not UTF-8
	file, err := importer.Open(bytes.NewReader(d.Content), Form, o)
	return &Statement{File: file, Rail: d.rail, Begin: d.begin, End: d.end, day: d.day}, err
}

// fetchedName begins with the rail and the day, by which the bank reconciliation knows a fetched file.
func fetchedName(rail, day, name string) string {
	if prefix := rail + "-" + day + "."; !strings.HasPrefix(name, prefix) {
		return prefix + name
	}
	return name
}

// noteQuietDay stores the provider's word that nothing moved, as a period without balances.
func noteQuietDay(ctx context.Context, s *Session, rail, day string) error {
	if s.Only != "" { // the payouts of the other merchants were not checked
		return nil
	}
	about := types.StatementFileInfo{
		Name: fetchedName(rail, day, "txt"), Rail: rail,
		Period: &types.StatementPeriod{FirstDay: day, LastDay: day, WholeDays: true, Balances: []types.StatementBalance{}},
	}
	_, err := s.StoreStatementFile(ctx, about, strings.NewReader("The provider reported no transactions.\n"), s.As...)
	if rejectsMovements(err) || hasStatus(err, http.StatusForbidden, http.StatusNotFound) { // as for a file
		return nil
	}
	return err
}

// railDay is what the ledger knows about one day of a rail, whatever the provider says.
type railDay struct {
	// unmatched counts payouts paid that day that no statement lists and no break covers. A payout
	// recorded just after midnight can be in the previous day's statement, and is matched.
	unmatched int
	// covered is true if a statement whose period includes the day was imported after it ended.
	covered bool
	daily   bool // as in LateError
}

// reconciled reports whether importing the day's statement is unnecessary.
func (d railDay) reconciled() bool { return d.covered && d.unmatched == 0 }

// paidOn returns the payouts that the rail paid on a day. It reads only that day's part of the log.
func paidOn(ctx context.Context, s *Session, d *Download) (map[string]bool, error) {
	var positions []int64
	err := s.EachPaid(ctx, s.Only, d.rail, d.begin, d.end, func(e *types.Entry) { positions = append(positions, e.Position) })
	if err != nil || len(positions) == 0 {
		return nil, err
	}
	paid, last := map[string]bool{}, slices.Max(positions)
	for of, err := range s.events(ctx, client.EventFilter{Types: eventtypes.Of(domain.PayoutPaid{}), After: slices.Min(positions) - 1, Epoch: "current"}) {
		if err != nil {
			return nil, err
		}
		e, err := domain.Decode(of.Type, of.Version, of.Data)
		if err != nil {
			return nil, err
		}
		// A lost payout is booked later than the day on which it was paid.
		if p, ok := e.(domain.PayoutPaid); ok && p.Rail == d.rail && p.After != domain.Requested && within([]time.Time{effectiveAt(&of)}, d.begin, d.end) {
			paid[p.Payout] = true
		}
		if of.Position >= last {
			break
		}
	}
	return paid, nil
}

func readRailDay(ctx context.Context, s *Session, d *Download) (day railDay, err error) {
	paid, err := paidOn(ctx, s, d)
	if err != nil {
		return day, err
	}
	// All statements count, because one can list a payout before it is paid.
	err = s.EachEvent(ctx, func(_ string, e domain.Event, of *types.Event) error {
		switch e := e.(type) {
		case domain.StatementImported:
			for _, no := range e.Payouts {
				delete(paid, no)
			}
			if e.Rail == d.rail && !e.From.After(d.begin) && !e.To.Before(d.end) && !effectiveAt(of).Before(d.end) {
				day.covered = true
			}
			day.daily = day.daily || d.isNeighbour(&e)
		case domain.BreakOpened:
			if e.Statement != "" {
				delete(paid, e.Payout)
			}
		}
		return nil
	}, domain.StatementImported{}, domain.BreakOpened{})
	day.unmatched = len(paid)
	return day, err
}

// isNeighbour reports whether a statement is the provider's own of another day, within a month of this one.
func (d *Download) isNeighbour(e *domain.StatementImported) bool {
	const day = 24 * time.Hour
	apart := e.From.Sub(d.begin).Abs()
	return e.Rail == d.rail && e.To.Sub(e.From) == day && apart%day == 0 && apart <= 31*day
}

func effectiveAt(e *types.Event) time.Time { return *cmp.Or(e.EffectiveAt, &time.Time{}) }
