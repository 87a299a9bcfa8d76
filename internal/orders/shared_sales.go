package orders

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func (s *shared) sales(ctx context.Context, q salesQuery, visit func(Sale)) error {
	var found []Sale
	err := s.db.Scan(ctx, func(ctx context.Context, l pgsql.Look) error {
		found = nil // of an earlier attempt
		query, args, err := salesStatement(ctx, l, q)
		if err != nil {
			return err
		}
		sale, placed := Sale{Merchant: q.merchant}, int64(0)
		fields := []any{&placed, &sale.Item, &sale.Total.Currency, &sale.State, &sale.Fetched, &sale.Orders, &sale.Total.Minor}
		return l.Each(ctx, fields, func() error {
			if q.by != byItem {
				sale.PlacedAt = time.UnixMicro(placed)
			}
			found = append(found, sale)
			return nil
		}, query, args...)
	})
	if err != nil {
		return err
	}
	for _, sale := range found {
		visit(sale)
	}
	return nil
}

func salesStatement(ctx context.Context, l pgsql.Look, q salesQuery) (query string, args []any, err error) {
	const inPeriod = ` FROM ~orders o WHERE merchant = $1 AND placed >= $2 AND placed < $3`
	counted := postgres.notHidden(q.merchant)
	period := []any{q.merchant, q.from.UnixMicro(), q.to.UnixMicro()}
	args = period
	if len(q.parts) > 0 { // otherwise the index has all columns
		counted += ` AND order_no NOT IN (SELECT unnest($4::text[]))`
		args = append(slices.Clone(period), q.parts)
	}
	switch q.by {
	case byOrder:
		return `SELECT placed, '', currency, state, fetched, 1, total` + inPeriod + counted, args, nil
	case byItem:
		return `SELECT 0, item, currency, state, fetched, count(*), 0` + inPeriod + counted + ` GROUP BY 2, 3, 4, 5`, args, nil
	}
	var first, last int64 // a period may be open at both ends
	if _, err := l.One(ctx, []any{&first, &last}, `SELECT coalesce(min(placed), 0), coalesce(max(placed), -1)`+inPeriod, period...); err != nil {
		return "", nil, err
	}
	starts := dayStarts(time.UnixMicro(first).In(q.from.Location()), time.UnixMicro(last+1))
	args[1], args[2] = starts[:len(starts)-1], starts[1:]
	return `SELECT since, '', sums.* FROM unnest($2::bigint[], $3::bigint[]) AS day (since, until), LATERAL (
		SELECT currency, state, fetched, count(*), sum(total)::bigint FROM ~orders o
		WHERE merchant = $1 AND placed >= since AND placed < until` + counted + ` GROUP BY 1, 2, 3
	) AS sums`, args, nil
}

// dayStarts divides [from, to) into the days of from's time zone. Its last element is to.
func dayStarts(from, to time.Time) (micros []int64) {
	for at := from; at.Before(to); {
		micros = append(micros, at.UnixMicro())
		year, month, day := at.Date()
		at = localday.Start(year, month, day+1, at.Location())
	}
	return append(micros, to.UnixMicro())
}

func (s *shared) salesOf(ctx context.Context, merchant string, numbers []string, into []Sale) error {
	for indexes := range slices.Chunk(sortedIndexes(numbers), takenAtOnce) { // in the index's order, each page is read once
		wanted := make([]string, len(indexes))
		for n, i := range indexes {
			wanted[n] = numbers[i]
		}
		found := make(map[string]Sale, len(wanted))
		err := s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			var no, state, item string
			var own bool
			var placed int64
			return l.Each(ctx, []any{&no, &own, &placed, &state, &item}, func() error {
				if _, seen := found[no]; own || !seen {
					found[no] = Sale{Orders: 1, PlacedAt: time.UnixMicro(placed), State: state, Item: item}
				}
				return nil
			}, `SELECT order_no, merchant <> '', coalesce(placed, $3), coalesce(state, ''), coalesce(item, '') FROM ~orders
				WHERE order_no = ANY ($1) AND merchant || '' IN ('', $2) AND `+postgres.isOrder, wanted, merchant, time.Time{}.UnixMicro())
		})
		if err != nil {
			return err
		}
		for _, i := range indexes {
			into[i] = found[numbers[i]]
		}
	}
	return nil
}
