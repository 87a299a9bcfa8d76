package webhooks

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// Inspect reads the webhooks in the file at path and changes nothing: the file must not have a
// write-ahead log beside it, and nobody else may write. It returns how many there are.
func Inspect(ctx context.Context, path string) (n int, err error) {
	db, err := lite.OpenChecked(ctx, path)
	if err != nil {
		return 0, fmt.Errorf("inspect webhooks %s: %w", path, err)
	}
	defer db.Close()
	all, err := (&table{db}).all(ctx, "")
	if err != nil {
		return 0, fmt.Errorf("inspect webhooks %s: %w", path, err)
	}
	return len(slices.DeleteFunc(all, (*hook).isLane)), nil
}

// Begin makes a file without webhooks.
func Begin(ctx context.Context, path string) error {
	t, err := openTable(ctx, path)
	if err != nil {
		return fmt.Errorf("initialize webhooks %s: %w", path, err)
	}
	return t.close()
}
