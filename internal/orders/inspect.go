package orders

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// Inspect reads every order of the table at path and changes nothing: the file must
// not have a write-ahead log beside it, and nobody else may write. It returns how
// many there are.
func Inspect(ctx context.Context, path string) (n int, err error) {
	db, err := lite.OpenChecked(ctx, path)
	if err == nil {
		defer db.Close()
		err = eachRow(ctx, db, func(r *row) error {
			if _, err := r.record(); err != nil {
				return fmt.Errorf("order %s: %w", r.no, err)
			}
			n++
			return nil
		}, `SELECT * FROM orders`)
	}
	if err != nil {
		return n, fmt.Errorf("inspect orders %s: %w", path, err)
	}
	return n, nil
}
