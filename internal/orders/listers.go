package orders

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// MerchantsWith returns up to 40 merchants that have an order with a number, as its main, other or
// tracking number. "" stands for the orders that all merchants share.
func (f *File) MerchantsWith(ctx context.Context, number string) (all []string, err error) {
	statement := func(prefix string) string {
		return `SELECT merchant FROM ` + prefix + `orders WHERE order_no = $1
			UNION SELECT merchant FROM ` + prefix + `order_numbers WHERE number = $2 ORDER BY 1 LIMIT 40`
	}
	switch t := f.kept.(type) {
	case *sqliteTable:
		all, err = readStrings(t.db.QueryContext(ctx, statement(""), number, numberKey(number)))
	case *shared:
		err = t.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			all = nil // the function is called again after a lost connection
			var merchant string
			return l.Each(ctx, []any{&merchant}, func() error {
				all = append(all, merchant)
				return nil
			}, statement("~"), number, numberKey(number))
		})
	}
	if err != nil {
		return nil, fmt.Errorf("look up the merchants with an order number: %w", err)
	}
	return all, nil
}

func readStrings(rows *sql.Rows, err error) (all []string, _ error) {
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var text string
		if err := rows.Scan(&text); err != nil {
			return nil, err
		}
		all = append(all, text)
	}
	return all, rows.Err()
}
