package orders

import (
	"context"
	"database/sql"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/pgsql"
)

const (
	// salesColumns copies what reports need out of the JSON, which takes too long to parse for each
	// report. A trigger does it, so that the copy also follows what a node of an earlier release
	// stores or erases. Generated columns would stop all payouts while the table is rewritten.
	salesColumns = `ALTER TABLE ~orders
	ADD IF NOT EXISTS placed   bigint, -- Unix microseconds
	ADD IF NOT EXISTS total    bigint, -- minor units
	ADD IF NOT EXISTS fetched  boolean,
	ADD IF NOT EXISTS currency text COLLATE "C",
	ADD IF NOT EXISTS state    text COLLATE "C",
	ADD IF NOT EXISTS item     text COLLATE "C";
CREATE OR REPLACE FUNCTION ~orders_copy_sale() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
	o jsonb;
BEGIN
	o := replace(replace(NEW.facts, E'\\\\', E'\\u005c'), E'\\u0000', E'\\n'); -- text cannot hold a NUL
	NEW.placed := extract(epoch FROM (o ->> 'placed_at')::timestamptz) * 1000000;
	NEW.total := replace(o -> 'total' ->> 'amount', '.', '');
	NEW.fetched := o -> 'fetched_at' IS NOT NULL;
	NEW.currency := o -> 'total' ->> 'currency';
	NEW.state := coalesce(o ->> 'state', '');
	NEW.item := coalesce(o ->> 'item', '');
	RETURN NEW;
EXCEPTION WHEN data_exception THEN -- a damaged row is no sale
	NEW.placed := NULL;
	NEW.item := NULL;
	RETURN NEW;
END $$;
CREATE OR REPLACE TRIGGER copy_sale BEFORE INSERT OR UPDATE ON ~orders FOR EACH ROW EXECUTE FUNCTION ~orders_copy_sale()`

	// salesIndex is created last, so its presence shows that every row has its copy.
	salesIndex = "orders_by_placed"
)

// prepareSales adds the columns of sales to the table, and fills them for the orders that an
// earlier release stored. Other nodes keep working meanwhile, and a crash loses only one batch.
func (s *shared) prepareSales(ctx context.Context) error {
	done := false
	err := s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
		done, err = l.Has(ctx, salesIndex)
		return err
	})
	if err != nil || done {
		return err
	}
	err = s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		if err := l.Lock(ctx, "schema"); err != nil {
			return err
		}
		_, err := l.Exec(ctx, salesColumns)
		return err
	})
	for after := (sql.NullString{Valid: true}); err == nil && after.Valid; {
		after, err = s.copySales(ctx, after.String)
	}
	if err != nil {
		return err
	}
	return s.db.MakeIndexes(ctx, salesIndex, `CREATE INDEX IF NOT EXISTS `+salesIndex+` ON ~orders (merchant, placed) INCLUDE (total, fetched, currency, state)`)
}

// copySales fires the trigger for a batch of orders after a number. It returns the last one's, if there was any.
func (s *shared) copySales(ctx context.Context, after string) (last sql.NullString, err error) {
	err = s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&last}, `SELECT max(order_no) FROM (SELECT order_no FROM ~orders WHERE order_no > $1 ORDER BY order_no LIMIT $2) AS batch`, after, takenAtOnce)
		if err != nil {
			return err
		}
		_, err = l.Exec(ctx, `UPDATE ~orders SET item = '' WHERE order_no > $1 AND order_no <= $2 AND item IS NULL`, after, last)
		return err
	})
	return last, err
}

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
		at = time.Date(year, month, day+1, 0, 0, 0, 0, at.Location())
		for at.Day() == day { // the clocks skip that midnight
			at = at.Add(time.Hour)
		}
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
