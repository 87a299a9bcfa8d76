package orders

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// Sale is what a report needs of an order, or of several that are alike.
type Sale struct {
	Merchant string // "" if all merchants share the order
	PlacedAt time.Time
	Total    domain.Money
	State    string
	Fetched  bool   // from an order source, which is asked only for the orders that staff look up
	Orders   int64  // how many it stands for
	Item     string // only from SalesByItem and SalesOf
}

// salesQuery selects one merchant's orders of the period [from, to).
type salesQuery struct {
	merchant string
	from, to time.Time
	by       salesGrouping
	parts    []string // sorted numbers of the orders to leave out
}

type salesGrouping int

const (
	byOrder salesGrouping = iota
	byDay
	byItem
)

// Sales visits the orders that some merchants have for the period [from, to). The merchant ""
// selects the shared orders whose number no merchant has itself. A purchase counts once, as its
// main order.
func (f *File) Sales(ctx context.Context, merchants []string, from, to time.Time, visit func(Sale)) error {
	return f.sales(ctx, merchants, salesQuery{from: from, to: to, by: byOrder}, visit)
}

// SalesByDay is Sales that may add up the orders of a day in the time zone of from.
func (f *File) SalesByDay(ctx context.Context, merchants []string, from, to time.Time, visit func(Sale)) error {
	return f.sales(ctx, merchants, salesQuery{from: from, to: to, by: byDay}, visit)
}

// SalesByItem is Sales that may count the orders of an item together. Its sales have no time or amount.
func (f *File) SalesByItem(ctx context.Context, merchants []string, from, to time.Time, visit func(Sale)) error {
	return f.sales(ctx, merchants, salesQuery{from: from, to: to, by: byItem}, visit)
}

func (f *File) sales(ctx context.Context, merchants []string, q salesQuery, visit func(Sale)) error {
	numbered, err := f.kept.hasNumbers(ctx)
	if err != nil {
		return fmt.Errorf("read sales: %w", err)
	}
	for _, q.merchant = range merchants {
		if numbered {
			q.parts, err = f.storedParts(ctx, q)
		}
		if err != nil {
			return fmt.Errorf("read the parts of purchases: %w", err)
		}
		if err := f.kept.sales(ctx, q, visit); err != nil {
			return fmt.Errorf("read sales: %w", err)
		}
	}
	return nil
}

// notHidden keeps a shared order that staff have edited from counting twice.
func (d dialect) notHidden(merchant string) string {
	if merchant != "" {
		return ""
	}
	return ` AND NOT EXISTS (SELECT 1 FROM ` + d.table + ` own WHERE own.order_no = o.order_no AND own.merchant > '' AND ` + d.isOrder + `)`
}

// longPeriod is from when reading all of a file's orders is faster than seeking each of the
// period's for its item, which the index by time lacks.
const longPeriod = 100 * 24 * time.Hour

// sales groups nothing: SQLite runs in this process, and would sort all rows in order to group them.
func (f *sqliteTable) sales(ctx context.Context, q salesQuery, visit func(Sale)) error {
	columns := "placed, total"
	if q.by == byItem {
		columns = "item"
	}
	where := "merchant = ? AND placed >= ? AND placed < ?"
	if q.by == byItem && q.to.Sub(q.from) > longPeriod {
		where = "+merchant = ? AND +placed >= ? AND +placed < ?" // the signs keep the index out
	}
	query := `SELECT currency, state, fetched_at, order_no, ` + columns + ` FROM orders o WHERE ` + where + sqlite.notHidden(q.merchant)
	return f.scan(query, func(s *lite.Stmt) error {
		sale := Sale{Merchant: q.merchant, Orders: 1}
		return eachStep(ctx, s, func() {
			if len(q.parts) > 0 && q.isPart(string(s.Bytes(3))) {
				return
			}
			if q.by == byItem {
				sale.Item = string(s.Bytes(4))
			} else {
				sale.PlacedAt, sale.Total.Minor = time.UnixMicro(s.Int(4)), s.Int(5)
			}
			sale.Fetched = len(s.Bytes(2)) > 0
			if currency, state := s.Bytes(0), s.Bytes(1); string(currency) != string(sale.Total.Currency) || string(state) != sale.State {
				sale.Total.Currency, sale.State = domain.Currency(currency), string(state)
			}
			visit(sale)
		}, q.merchant, q.from.UnixMicro(), q.to.UnixMicro())
	})
}
