package projections

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
)

// bulkRows is how many rows of a table Bulk writes in a transaction.
const bulkRows = 10_000

// ErrNotEmpty says that Bulk was given a database that has views already.
var ErrNotEmpty = errors.New("database already contains views")

// Bulk makes the tables of views in an empty database, with their indexes, and writes
// rows straight into them: values are in the order of the schema's columns, rows of a
// table follow each other. There are no events behind them, so it is only for
// testing queries on large tables. No Runner must run on it.
func Bulk(ctx context.Context, db *DB, views []*View, rows iter.Seq2[*Schema, []any]) (written int, err error) {
	tables := map[*Schema]int64{}
	err = db.write(ctx, func(tx *Tx) error {
		all, err := tx.generations(db.dialect)
		if err != nil {
			return err
		}
		if len(all) > 0 {
			return ErrNotEmpty
		}
		for _, v := range views {
			g, err := tx.begin(v, 1, db.dialect)
			if err != nil {
				return err
			}
			if err := tx.index(v, g.number, db.dialect); err != nil {
				return err
			}
			if err := tx.publish(v, g.number, db.dialect, false); err != nil {
				return err
			}
			for _, s := range v.Tables {
				tables[s] = g.number
			}
		}
		return nil
	})
	if err != nil {
		return 0, fmt.Errorf("create tables: %w", err)
	}
	var of *Schema
	var batch [][]any
	flush := func() error {
		if len(batch) == 0 {
			return nil
		}
		err := db.write(ctx, func(tx *Tx) error { return tx.of(tables[of]).insert(of.stored(), batch) })
		written += len(batch)
		batch = batch[:0]
		return err
	}
	for s, values := range rows {
		if s != of || len(batch) == bulkRows {
			if err := flush(); err != nil {
				return written, err
			}
			of = s
		}
		batch = append(batch, append(slices.Clip(values), make([]any, len(s.Private))...))
	}
	return written, flush()
}
