package records

import (
	"context"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/projections"
)

// endingsSearched is how many of a merchant's newest records OrdersEnding reads: no index has the
// ends of their numbers.
const endingsSearched = 10_000

// OrdersEnding returns the order numbers of a merchant's newest records that end with a text, in any
// letter case, newest first.
func OrdersEnding(ctx context.Context, db *projections.DB, merchant, ending string, limit int) (numbers []string, err error) {
	query := fmt.Sprintf("SELECT order_no FROM (SELECT order_no, requested_at FROM %s WHERE merchant = ? ORDER BY requested_at DESC LIMIT %d) newest"+
		" WHERE upper(substr(order_no, length(order_no) - %d)) = ? GROUP BY order_no ORDER BY max(requested_at) DESC, order_no LIMIT %d",
		payouts.Name, endingsSearched, utf8.RuneCountInString(ending)-1, limit)
	err = db.Read(ctx, Name, func(r *projections.Reader) (err error) {
		fields := func(no *string) []any { return []any{no} }
		numbers, err = projections.Collect(projections.Select(r, fields, query, merchant, strings.ToUpper(ending)))
		return err
	})
	return numbers, err
}
