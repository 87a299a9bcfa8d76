package sandbox

import (
	"context"
	"fmt"
	"iter"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/rails"
)

const sharedTable = `CREATE TABLE IF NOT EXISTS ~demo_rail (
	no        bigserial,
	reference text COLLATE "C" PRIMARY KEY,
	merchant  text NOT NULL,
	amount    bigint NOT NULL CHECK (amount > 0), -- minor units
	currency  text NOT NULL,
	payee     text NOT NULL,
	note      text NOT NULL,
	state     text NOT NULL,
	code      text NOT NULL,
	why       text NOT NULL
)`

// sharedPart is what the database calls the book.
const sharedPart = "demo rail"

// Shared is the sandbox rail of a ledger that has several nodes: one book for all of them, in a
// database. So are its standing orders.
type Shared struct {
	db       *pgsql.Shared
	bookings *pgsql.Gatherer[booking, *Entry]
}

var _ rails.Rail = (*Shared)(nil)

// OpenShared opens the book, or begins it. from is the file of a Bank whose book is taken over
// first, once; "" is none.
func OpenShared(ctx context.Context, db *pgsql.Shared, from string) (*Shared, error) {
	s := &Shared{db: db}
	s.bookings = pgsql.Gather(s.book)
	err := db.Make(ctx, sharedTable)
	if err == nil {
		err = db.Make(ctx, sharedFaultTables)
	}
	if err == nil {
		err = db.MakeIndexes(ctx, "demo_rail_merchant", `CREATE INDEX IF NOT EXISTS demo_rail_merchant ON ~demo_rail (merchant)`)
	}
	if err == nil && from != "" {
		err = s.take(ctx, from)
	}
	if err != nil {
		return nil, fmt.Errorf("open sandbox book in the database: %w", err)
	}
	return s, nil
}

// Name implements rails.Rail.
func (s *Shared) Name() string { return Name }

// Query implements rails.Rail.
func (s *Shared) Query(ctx context.Context, reference string) (rails.Result, error) {
	var e Entry
	var there bool
	err := s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
		silent, err := l.One(ctx, []any{new(int)}, `SELECT 1 FROM ~demo_rail_silent WHERE reference = $1`, reference)
		if err != nil {
			return err
		}
		if silent {
			return ErrTimeout
		}
		there, err = find(ctx, l, reference, &e)
		return err
	})
	if err != nil {
		return rails.Result{}, fmt.Errorf("query %s: %w", reference, err)
	}
	if !there {
		return rails.Result{State: rails.NotFound}, nil
	}
	return e.result(), nil
}

const (
	entryColumns  = `no, reference, merchant, amount, currency, payee, note, state, code, why`
	sharedColumns = `SELECT ` + entryColumns + ` FROM ~demo_rail`
)

func (e *Entry) fields() []any {
	return []any{&e.no, &e.Reference, &e.Merchant, &e.Money.Minor, &e.Money.Currency, &e.Payee, &e.Note, &e.State, &e.Code, &e.Why}
}

func find(ctx context.Context, l pgsql.Look, reference string, e *Entry) (bool, error) {
	return l.One(ctx, e.fields(), sharedColumns+` WHERE reference = $1`, reference)
}

// Entries yields the book in the order of booking. The iteration ends after the first error.
func (s *Shared) Entries(ctx context.Context) iter.Seq2[Entry, error] {
	return s.entries(ctx, "")
}

// EntriesOf is Entries for one merchant.
func (s *Shared) EntriesOf(ctx context.Context, merchant string) iter.Seq2[Entry, error] {
	return s.entries(ctx, ` WHERE merchant = $1`, merchant)
}

func (s *Shared) entries(ctx context.Context, where string, args ...any) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		var all []Entry // a query that breaks off begins anew
		err := s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			var e Entry
			all = all[:0]
			return l.Each(ctx, e.fields(), func() error { all = append(all, e); return nil }, sharedColumns+where+` ORDER BY no`, args...)
		})
		if err != nil {
			yield(Entry{}, fmt.Errorf("read book: %w", err))
			return
		}
		for _, e := range all {
			if !yield(e, nil) {
				return
			}
		}
	}
}

// Totals adds up what was paid, by currency.
func (s *Shared) Totals(ctx context.Context) (map[domain.Currency]Total, error) {
	totals := map[domain.Currency]Total{}
	err := s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		clear(totals)
		var c domain.Currency
		var t Total
		return l.Each(ctx, []any{&c, &t.Payments, &t.Minor}, func() error { totals[c] = t; return nil },
			`SELECT currency, count(*), sum(amount)::bigint FROM ~demo_rail WHERE state = 'paid' GROUP BY currency`)
	})
	if err != nil {
		return nil, fmt.Errorf("sum book: %w", err)
	}
	return totals, nil
}
