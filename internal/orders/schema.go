package orders

import (
	"context"
	"database/sql"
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
