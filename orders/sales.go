package orders

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/pgsql"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// Sale is what a report needs of an order.
type Sale struct {
	Merchant string // "" if all merchants share the order
	PlacedAt time.Time
	Total    domain.Money
	State    string
	Fetched  bool // from an order source, which is asked only for the orders that staff look up
}

// Sales visits the orders that some merchants have for the period [from, to). The merchant ""
// selects the shared orders whose number no merchant has itself.
func (f *File) Sales(ctx context.Context, merchants []string, from, to time.Time, visit func(Sale)) error {
	if err := f.kept.sales(ctx, merchants, from, to, visit); err != nil {
		return fmt.Errorf("read sales: %w", err)
	}
	return nil
}

// notHidden keeps an order that staff have edited from counting twice. own is true for a
// merchant's own order.
func (d dialect) notHidden(own string) string {
	return `(` + own + ` OR coalesce((SELECT false FROM ` + d.table + ` own WHERE own.order_no = o.order_no AND own.merchant > '' LIMIT 1), true))`
}

func (f *sqliteTable) sales(ctx context.Context, merchants []string, from, to time.Time, visit func(Sale)) error {
	return f.scan(`SELECT placed, total, currency, state, fetched_at FROM orders o
		WHERE merchant = ?1 AND placed >= ?2 AND placed < ?3 AND `+sqlite.notHidden("?1 <> ''"), func(s *lite.Stmt) error {
		for _, merchant := range merchants {
			sale := Sale{Merchant: merchant}
			err := eachStep(ctx, s, func() {
				sale.PlacedAt, sale.Total.Minor, sale.Fetched = time.UnixMicro(s.Int(0)), s.Int(1), len(s.Bytes(4)) > 0
				if currency, state := s.Bytes(2), s.Bytes(3); string(currency) != string(sale.Total.Currency) || string(state) != sale.State {
					sale.Total.Currency, sale.State = domain.Currency(currency), string(state)
				}
				visit(sale)
			}, merchant, from.UnixMicro(), to.UnixMicro())
			if err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *shared) sales(ctx context.Context, merchants []string, from, to time.Time, visit func(Sale)) error {
	// The index has times as they were given, with any offset.
	first, end := from.UTC().AddDate(0, 0, -1).Format(time.DateOnly), to.UTC().AddDate(0, 0, 2).Format(time.DateOnly)
	visited := false
	return s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		if visited { // a second attempt would count orders twice
			return errors.New("the connection to the database was lost; try again")
		}
		var no, merchant, text string
		var sum int64
		return l.Each(ctx, []any{&no, &merchant, &text, &sum}, func() error {
			if o, err := readRow(no, merchant, text, sum); err == nil && !o.PlacedAt.Before(from) && o.PlacedAt.Before(to) {
				visited = true
				visit(Sale{merchant, o.PlacedAt, o.Total, o.State, !o.FetchedAt.IsZero()})
			}
			return nil
		}, `SELECT order_no, merchant, facts, sum FROM ~orders o
			WHERE merchant = ANY ($1) AND `+postgresKey+` BETWEEN $2 AND $3 AND `+postgres.notHidden("merchant <> ''"), merchants, first, end)
	})
}
