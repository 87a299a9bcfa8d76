package sandbox

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"iter"
	"sync/atomic"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/rails"
)

// schema of the book. A row is never deleted; only a pending one changes, once. Which number
// a reference has, references tells.
const schema = `
CREATE TABLE IF NOT EXISTS payments (
	no        INTEGER PRIMARY KEY, -- in the order of booking: new rows share a page
	reference TEXT NOT NULL,
	merchant  TEXT NOT NULL,
	amount    INTEGER NOT NULL CHECK (amount > 0), -- minor units
	currency  TEXT NOT NULL,
	payee     TEXT NOT NULL,
	note      TEXT NOT NULL,
	state     TEXT NOT NULL CHECK (state IN ('paid', 'failed', 'pending')),
	code      TEXT NOT NULL,
	why       TEXT NOT NULL
) STRICT;`

// merchantIndex orders each block of 1,024 payments by merchant. An index on the merchant alone
// would make a commit write a page for each of its merchants.
const merchantIndex = `CREATE INDEX IF NOT EXISTS payments_of_merchant ON payments (no >> 10, merchant);`

const (
	statePaid    = "paid"
	stateFailed  = "failed"
	statePending = "pending"
)

// order is a payment on its way into the book.
type order struct {
	payment          rails.Payment
	state, code, why string
	no               int64
	result           rails.Result
	err              error
	first            *order        // of the same batch, with the same reference
	done             chan struct{} // closed when result and err are final
}

// Entry is a line of the book.
type Entry struct {
	rails.Payment
	State     string // paid, failed or pending
	Code, Why string
	no        int64
}

func (e Entry) result() rails.Result {
	r := rails.Result{RailID: fmt.Sprintf("SBX-%010d", e.no), Code: e.Code, Why: e.Why}
	switch e.State {
	case statePaid:
		r.State = rails.Paid
	case stateFailed:
		r.State, r.Cause = rails.Failed, domain.UsualCause(e.Code)
	default:
		r.State = rails.Pending
		if e.Code == asked {
			r.Code, r.Why, r.Waits = "", "", e.Why
		}
	}
	return r
}

func (b *Bank) openFile(path string) error {
	return b.open(path, keyindex.Options{FS: vfs.OS, Dir: path + "-references"})
}

// memories tells books in memory apart.
var memories atomic.Int64

func (b *Bank) openMemory() error {
	return b.open(fmt.Sprintf("%s/amends-sandbox-%d", lite.Memory, memories.Add(1)), keyindex.Options{FS: vfs.NewMem(), Dir: "/", Inline: true})
}

// open connects to the database and to its references.
func (b *Bank) open(path string, o keyindex.Options) (err error) {
	// synchronous(FULL): who was told that it was paid is told so after a power
	// loss as well.
	if b.write, err = lite.OpenDB(path, lite.Create, "journal_mode(WAL)", "synchronous(FULL)"); err != nil {
		return err
	}
	if b.read, err = lite.OpenDB(path, lite.ReadOnly); err != nil {
		return err
	}
	if err = b.prepare(); err == nil {
		b.pen, err = openPen(lite.URI(path))
	}
	if err == nil {
		if b.references, err = openReferences(o, b.pen.conn, b.last); err != nil {
			err = errors.Join(err, b.pen.close())
		}
	}
	if err != nil {
		return errors.Join(err, b.read.Close(), b.write.Close())
	}
	return nil
}

const selectEntry = `SELECT no, reference, merchant, amount, currency, payee, note, state, code, why FROM payments`

func entry(row interface{ Scan(...any) error }) (e Entry, err error) {
	err = row.Scan(&e.no, &e.Reference, &e.Merchant, &e.Money.Minor, &e.Money.Currency, &e.Payee, &e.Note, &e.State, &e.Code, &e.Why)
	return e, err
}

// look finds the line of a reference with one of the book's connections.
func (b *Bank) look(ctx context.Context, with *sql.DB, reference string) (e Entry, there bool, err error) {
	no, err := b.references.number(reference)
	if no == 0 || err != nil {
		return e, false, err
	}
	e, err = entry(with.QueryRowContext(ctx, selectEntry+` WHERE no = ? AND reference = ?`, no, reference))
	if errors.Is(err, sql.ErrNoRows) {
		return e, false, nil
	}
	return e, err == nil, err
}

// decide ends a pending payment by an UPDATE whose first two arguments are the number and the
// reference. It says whether there was one.
func (b *Bank) decide(ctx context.Context, reference, update string, more ...any) (bool, error) {
	no, err := b.references.number(reference)
	if no == 0 || err != nil {
		return false, err
	}
	res, err := b.write.ExecContext(ctx, update, append([]any{no, reference}, more...)...)
	if err != nil {
		return false, err
	}
	n, err := res.RowsAffected()
	return n == 1, err
}

// Settle decides a pending payment. It says whether there was one.
func (b *Bank) Settle(ctx context.Context, reference string, paid bool) (bool, error) {
	state, code := settled(paid)
	was, err := b.decide(ctx, reference, `UPDATE payments SET state = ?3, why = CASE code WHEN '`+asked+`' THEN '' ELSE why END, code = ?4
		WHERE no = ?1 AND reference = ?2 AND state = 'pending'`, state, code)
	if err != nil {
		return false, fmt.Errorf("settle %s: %w", reference, err)
	}
	return was, nil
}

// settled is the state and the code of a pending payment that was decided.
func settled(paid bool) (state, code string) {
	if paid {
		return statePaid, ""
	}
	return stateFailed, "REJECTED"
}

// Entries yields the book in the order of booking. The iteration ends after the
// first error.
func (b *Bank) Entries(ctx context.Context) iter.Seq2[Entry, error] {
	return b.entries(ctx, selectEntry+` ORDER BY no`)
}

// EntriesOf is Entries for one merchant.
func (b *Bank) EntriesOf(ctx context.Context, merchant string) iter.Seq2[Entry, error] {
	const blocks = `WITH RECURSIVE blocks (n) AS (SELECT max(no) >> 10 FROM payments UNION ALL SELECT n - 1 FROM blocks WHERE n > 0) `
	return b.entries(ctx, blocks+selectEntry+` INDEXED BY payments_of_merchant WHERE no >> 10 IN blocks AND merchant = ? ORDER BY no >> 10, no`, merchant)
}

func (b *Bank) entries(ctx context.Context, query string, args ...any) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		rows, err := b.read.QueryContext(ctx, query, args...)
		if err != nil {
			yield(Entry{}, fmt.Errorf("read book: %w", err))
			return
		}
		defer rows.Close()
		for rows.Next() {
			e, err := entry(rows)
			if !yield(e, err) || err != nil {
				return
			}
		}
		if err := rows.Err(); err != nil {
			yield(Entry{}, fmt.Errorf("read book: %w", err))
		}
	}
}

// Total is what went out in one currency.
type Total struct {
	Payments int
	Minor    int64
}

// Totals adds up what was paid, by currency.
func (b *Bank) Totals(ctx context.Context) (map[domain.Currency]Total, error) {
	rows, err := b.read.QueryContext(ctx, `SELECT currency, count(*), sum(amount) FROM payments WHERE state = 'paid' GROUP BY currency`)
	if err != nil {
		return nil, fmt.Errorf("sum book: %w", err)
	}
	defer rows.Close()
	totals := make(map[domain.Currency]Total)
	for rows.Next() {
		var c domain.Currency
		var t Total
		if err := rows.Scan(&c, &t.Payments, &t.Minor); err != nil {
			return nil, fmt.Errorf("sum book: %w", err)
		}
		totals[c] = t
	}
	return totals, rows.Err()
}
