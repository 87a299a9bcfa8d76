package orders

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// CountShared returns the number of orders that all merchants share.
func (f *File) CountShared(ctx context.Context) (n int, err error) {
	switch t := f.kept.(type) {
	case *sqliteTable:
		err = t.db.QueryRowContext(ctx, `SELECT count(*) FROM orders WHERE merchant = ''`).Scan(&n)
	case *shared:
		err = t.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			_, err := l.One(ctx, []any{&n}, `SELECT count(*) FROM ~orders WHERE merchant = ''`)
			return err
		})
	}
	if err != nil {
		return 0, fmt.Errorf("count shared orders: %w", err)
	}
	return n, nil
}

// GiveShared makes the shared orders a merchant's own, with the schedule of their import, and returns how many it
// gave. It can be repeated, also after a crash. policy is the merchant's, and may be nil.
//
// The merchant's own order of the same sale gains the shared one's refund, stop and numbers. A shared order stays
// so if the merchant has another sale under its number, or if either row is damaged: one would overwrite the other.
func (f *File) GiveShared(ctx context.Context, merchant string, policy *domain.Policy) (given int, err error) {
	if merchant == "" {
		return 0, &domain.Invalid{Field: "merchant", Why: "is missing"}
	}
	g := gift{Origin{Policy: policy}, merchant}
	for after := ""; ; {
		numbers, err := f.kept.numbersOfShared(ctx, after)
		if err == nil && len(numbers) == 0 {
			break
		}
		n := 0
		if err == nil {
			n, err = f.kept.give(ctx, &g, numbers)
		}
		if err != nil {
			return given, fmt.Errorf("give shared orders to merchant %s: %w", merchant, err)
		}
		given, after = given+n, numbers[len(numbers)-1]
	}
	return given, f.giveSchedule(ctx, merchant)
}

// giveSchedule moves the shared orders' schedule, which no import for the merchant would meet.
func (f *File) giveSchedule(ctx context.Context, merchant string) error {
	const move = `order_schedules SELECT $1, imported_at, due_at FROM %sorder_schedules WHERE merchant = '' ON CONFLICT (merchant) DO NOTHING`
	all, err := f.LateImports(ctx, time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC))
	if err != nil || len(all) == 0 || all[0].Merchant != "" {
		return err
	}
	switch t := f.kept.(type) {
	case *sqliteTable:
		err = t.changeSchedule(ctx, "INSERT INTO "+fmt.Sprintf(move, ""), []any{merchant})
	case *shared:
		err = t.changeSchedule(ctx, "INSERT INTO ~"+fmt.Sprintf(move, "~"), []any{merchant})
	}
	if err != nil {
		return fmt.Errorf("give the schedule of shared orders to merchant %s: %w", merchant, err)
	}
	return f.ExpectImport(ctx, "", time.Time{}, 0)
}

func (f *sqliteTable) numbersOfShared(ctx context.Context, after string) ([]string, error) {
	// The sign keeps out the indexes by merchant, whose rows would be sorted again for each batch.
	return readStrings(f.db.QueryContext(ctx, `SELECT order_no FROM orders WHERE order_no > ? AND +merchant = '' ORDER BY order_no LIMIT ?`, after, takenAtOnce))
}

func (s *shared) numbersOfShared(ctx context.Context, after string) (all []string, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		all = nil // the function is called again after a lost connection
		var no string
		return l.Each(ctx, []any{&no}, func() error {
			all = append(all, no)
			return nil
		}, `SELECT order_no FROM ~orders WHERE order_no > $1 AND merchant = '' ORDER BY order_no LIMIT $2`, after, takenAtOnce)
	})
	return all, err
}

func (f *sqliteTable) give(_ context.Context, g *gift, numbers []string) (given int, err error) {
	err = f.writer.inTransaction(func() error {
		for i, no := range numbers {
			if i%settleEvery == settleEvery-1 {
				f.writer.conn.Settle()
			}
			done, err := f.writer.give(g, no)
			if err != nil {
				return err
			}
			if done {
				given++
			}
		}
		return nil
	})
	return given, err
}

func (w *writer) give(g *gift, no string) (bool, error) {
	_, known, err := w.known(no)
	out := g.outcome(known)
	if err != nil || out.next.facts == nil {
		return false, err
	}
	r, err := newRow(g.merchant, out.next.facts)
	if err != nil {
		return false, err
	}
	for _, merchant := range [...]string{"", g.merchant} {
		if _, err := w.remove.Exec(no, merchant); err != nil {
			return false, err
		}
	}
	if _, err := w.store.Exec(r.fields()...); err != nil {
		return false, err
	}
	indexed := indexEntries(known)
	return true, w.reindex(no, indexed, indexEntries(out.into(known)))
}

func (s *shared) give(ctx context.Context, g *gift, numbers []string) (given int, err error) {
	err = s.changeLocked(ctx, numbers, func(c *changes, known map[string][]entry) error {
		for _, no := range numbers {
			out := g.outcome(known[no])
			if out.next.facts == nil {
				continue
			}
			text, err := json.Marshal(out.next.facts)
			if err != nil {
				return err
			}
			c.remember(no)
			c.remove(key{no, ""})
			c.now[key{no, g.merchant}], c.known[no] = string(text), out.into(known[no])
		}
		given = len(c.now)
		return nil
	})
	return given, err
}
