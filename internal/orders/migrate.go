package orders

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// prepare creates the table, or migrates one of an earlier release, which stored orders as JSON. The
// migration is one transaction, so a crash leaves the old table.
func prepare(db *sql.DB) error {
	if _, err := db.Exec(schema + ";" + numbersSchema); err != nil {
		return err
	}
	var narrow bool // as earlier releases created it; it is then created again
	err := db.QueryRow(`SELECT count(*) = 2 FROM pragma_index_info('orders_by_time')`).Scan(&narrow)
	if narrow {
		_, err = db.Exec(`DROP INDEX orders_by_time`)
	}
	if err != nil {
		return err
	}
	if old, err := hasColumn(db, "facts"); err != nil || !old {
		return err
	}
	if err := migrate(db); err != nil {
		return fmt.Errorf("migrate the table: %w", err)
	}
	return nil
}

func hasColumn(db *sql.DB, name string) (has bool, err error) {
	err = db.QueryRow(`SELECT count(*) FROM pragma_table_info('orders') WHERE name = ?`, name).Scan(&has)
	return has, err
}

func migrate(db *sql.DB) error {
	tx, err := db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback() // nothing to do after the commit
	// The new table reuses the pages of the old indexes.
	if _, err := tx.Exec(`DROP INDEX IF EXISTS orders_by_time; DROP INDEX IF EXISTS orders_by_customer;
		ALTER TABLE orders RENAME TO json_orders;` + schema); err != nil {
		return err
	}
	insert, err := tx.Prepare(insertRow)
	if err != nil {
		return err
	}
	err = eachRow(context.Background(), tx, func(r *row) error {
		_, err := insert.Exec(r.fields()...)
		return err
	}, `SELECT * FROM json_orders`)
	if err != nil {
		return err
	}
	if _, err := tx.Exec(`DROP TABLE json_orders`); err != nil {
		return err
	}
	return tx.Commit()
}

// scanJSON converts a row of an earlier release; the first had no checksum. A damaged row stays so,
// and keeps its text.
func scanJSON(rows *sql.Rows, columns int) (row, error) {
	var no, merchant, text string
	var sum int64
	if err := rows.Scan([]any{&no, &merchant, &text, &sum}[:min(4, columns)]...); err != nil {
		return row{}, err
	}
	if o, err := readRow(no, merchant, text, sum); err == nil && o.ID == no {
		return newRow(merchant, o)
	}
	return row{no: no, merchant: merchant, rare: text, sum: damaged}, nil
}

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
