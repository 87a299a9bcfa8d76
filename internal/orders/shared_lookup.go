package orders

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// lookups are the reads of a payout request, which concurrent requests share.
type lookups struct {
	orders   pgsql.Lookup[sharedRow] // the merchant's own, or else anybody's
	listings pgsql.Lookup[string]
}

type sharedRow struct {
	key
	facts string
	sum   int64
}

func newLookups(db *pgsql.Shared) lookups {
	return lookups{
		orders: pgsql.NewLookup(db, `SELECT order_no, merchant, facts, sum FROM ~orders
			WHERE order_no = asked.key AND merchant IN ('', asked.merchant) ORDER BY merchant DESC LIMIT 1`,
			func(r *sharedRow) []any { return []any{&r.no, &r.merchant, &r.facts, &r.sum} }),
		listings: pgsql.NewLookup(db, `SELECT DISTINCT order_no FROM ~order_numbers
			WHERE number = asked.key AND merchant IN ('', asked.merchant) ORDER BY order_no LIMIT `+strconv.Itoa(maxListing),
			func(no *string) []any { return []any{no} }),
	}
}

func (l lookups) order(ctx context.Context, merchant, orderNo string) (*record, error) {
	found, err := l.orders.Rows(ctx, merchant, orderNo)
	if err != nil {
		return nil, fmt.Errorf("look up order %s: %w", orderNo, err)
	}
	if len(found) == 0 {
		return nil, nil
	}
	facts, err := readRow(orderNo, found[0].merchant, found[0].facts, found[0].sum)
	if err != nil {
		return nil, fmt.Errorf("read order %s: %w", orderNo, err)
	}
	return facts, nil
}

func (l lookups) listing(ctx context.Context, merchant, key string) ([]string, error) {
	all, err := l.listings.Rows(ctx, merchant, key)
	slices.Sort(all)
	return all, err
}

func (l lookups) longNumbers(ctx context.Context, merchant, short string) (all []string, _ error) {
	found, err := l.orders.Rows(ctx, merchant, pasted.LongNumbers(short)...)
	for _, r := range found {
		all = append(all, r.no)
	}
	slices.Sort(all)
	return all, err
}
