package orders

import (
	"context"
	"database/sql"
	"fmt"
)

// schema is the table of a file. A fact that is not known is an empty string.
const schema = `CREATE TABLE IF NOT EXISTS orders (
	order_no        TEXT NOT NULL,
	merchant        TEXT NOT NULL, -- '' is anybody's
	customer        TEXT NOT NULL,
	payee           TEXT NOT NULL,
	state           TEXT NOT NULL,
	version         TEXT NOT NULL,
	item            TEXT NOT NULL,
	currency        TEXT NOT NULL,
	total           INTEGER NOT NULL, -- minor units
	refund_currency TEXT NOT NULL,
	refunded        INTEGER NOT NULL,
	placed          INTEGER NOT NULL, -- Unix microseconds: a short sort key for the indexes
	placed_at       TEXT NOT NULL,    -- RFC 3339, as the next three: events get offset and precision unchanged
	completed_at    TEXT NOT NULL,
	changed_at      TEXT NOT NULL,
	fetched_at      TEXT NOT NULL,
	rare            TEXT NOT NULL,    -- JSON
	sum             INTEGER NOT NULL,
	PRIMARY KEY (order_no, merchant)
) WITHOUT ROWID, STRICT`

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

type querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

// eachRow runs a query for all columns of a file's table, of any release.
func eachRow(ctx context.Context, db querier, visit func(*row) error, query string, args ...any) error {
	rows, err := db.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	for err == nil && rows.Next() {
		var r row
		if len(columns) == rowColumns {
			err = rows.Scan(r.fields()...)
		} else {
			r, err = scanJSON(rows, len(columns))
		}
		if err == nil {
			err = visit(&r)
		}
	}
	if err != nil {
		return err
	}
	return rows.Err()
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
