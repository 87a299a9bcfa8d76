package orders

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// The table order_numbers says which orders have a number. It is only an index: the order's row,
// which has a checksum, decides. An order without other numbers has no entry and costs no write.

const numbersSchema = `CREATE TABLE IF NOT EXISTS order_numbers (
	number   TEXT NOT NULL, -- see numberKey
	merchant TEXT NOT NULL,
	order_no TEXT NOT NULL,
	PRIMARY KEY (number, merchant, order_no)
) WITHOUT ROWID, STRICT`

const sharedNumbers = `CREATE TABLE IF NOT EXISTS ~order_numbers (
	number   text COLLATE "C", -- see numberKey
	merchant text COLLATE "C",
	order_no text COLLATE "C",
	PRIMARY KEY (number, merchant, order_no)
)`

// maxListing limits the orders that are read for one number, which may be a placeholder that
// thousands have.
const maxListing = 20

// HasOtherNumbers reports whether any order may have other or tracking numbers.
func (f *File) HasOtherNumbers(ctx context.Context) (bool, error) { return f.kept.hasNumbers(ctx) }

// TrackingNumbers returns those of a merchant's orders, by main number. An unknown or damaged order has none.
func (f *File) TrackingNumbers(ctx context.Context, merchant string, numbers []string) (map[string][]string, error) {
	var known map[string][]entry
	numbered, err := f.kept.hasNumbers(ctx)
	if numbered {
		known, err = f.kept.entries(ctx, numbers)
	}
	if err != nil {
		return nil, fmt.Errorf("look up the tracking numbers of orders: %w", err)
	}
	found := map[string][]string{}
	for no, entries := range known {
		i := slices.IndexFunc(entries, func(e entry) bool { return e.merchant == merchant })
		if i < 0 {
			i = slices.IndexFunc(entries, func(e entry) bool { return e.merchant == "" })
		}
		if i >= 0 && entries[i].facts != nil {
			found[no] = entries[i].facts.Numbers.Tracking
		}
	}
	return found, nil
}

func (f *sqliteTable) hasNumbers(context.Context) (bool, error) { return f.numbered.Load(), nil }

func (s *shared) hasNumbers(ctx context.Context) (some bool, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&some}, `SELECT EXISTS (SELECT 1 FROM ~order_numbers)`)
		return err
	})
	return some, err
}

func (f *sqliteTable) listing(ctx context.Context, merchant, key string) (all []string, err error) {
	if !f.numbered.Load() {
		return nil, nil
	}
	rows, err := f.list.QueryContext(ctx, key, merchant)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var no string
		if err := rows.Scan(&no); err != nil {
			return nil, err
		}
		all = append(all, no)
	}
	return all, rows.Err()
}

// indexEntry is a row of order_numbers, without the order's number.
type indexEntry struct{ number, merchant string }

func indexEntries(known []entry) (all []indexEntry) {
	for _, e := range known {
		for _, number := range e.facts.keys() {
			all = append(all, indexEntry{number, e.merchant})
		}
		for _, number := range e.facts.takenKeys() {
			all = append(all, indexEntry{number, ""})
		}
	}
	return all
}

// reindex replaces the entries of a main number.
func (w *writer) reindex(orderNo string, before, after []indexEntry) error {
	for _, e := range before {
		if slices.Contains(after, e) {
			continue
		}
		if _, err := w.unlist.Exec(e.number, e.merchant, orderNo); err != nil {
			return err
		}
	}
	for _, e := range after {
		if slices.Contains(before, e) {
			continue
		}
		w.numbered.Store(true) // before anybody is told that it is stored
		if _, err := w.enlist.Exec(e.number, e.merchant, orderNo); err != nil {
			return err
		}
	}
	return nil
}

// indexRows are the columns of order_numbers, as a statement takes them.
type indexRows struct{ numbers, merchants, orders []string }

// add appends the entries of a main number that are not among except.
func (r *indexRows) add(orderNo string, entries, except []indexEntry) {
	for _, e := range entries {
		if !slices.Contains(except, e) {
			r.numbers = append(r.numbers, e.number)
			r.merchants = append(r.merchants, e.merchant)
			r.orders = append(r.orders, orderNo)
		}
	}
}

const (
	indexColumns = `SELECT * FROM unnest($1::text[], $2::text[], $3::text[])`
	unlistShared = `DELETE FROM ~order_numbers WHERE (number, merchant, order_no) IN (` + indexColumns + `)`
	enlistShared = `INSERT INTO ~order_numbers (number, merchant, order_no) ` + indexColumns + ` ON CONFLICT DO NOTHING`
)

func (r *indexRows) exec(ctx context.Context, l pgsql.Look, statement string) error {
	if len(r.numbers) == 0 {
		return nil
	}
	_, err := l.Exec(ctx, statement, r.numbers, r.merchants, r.orders)
	return err
}

// remember notes the entries of a main number before its first change.
func (c *changes) remember(orderNo string) {
	if _, noted := c.indexed[orderNo]; !noted {
		c.indexed[orderNo] = indexEntries(c.known[orderNo])
	}
}

func (c *changes) reindex(ctx context.Context, l pgsql.Look) error {
	var gone, added indexRows
	for no, before := range c.indexed {
		after := indexEntries(c.known[no])
		gone.add(no, before, after)
		added.add(no, after, before)
	}
	if err := gone.exec(ctx, l, unlistShared); err != nil {
		return err
	}
	return added.exec(ctx, l, enlistShared)
}
