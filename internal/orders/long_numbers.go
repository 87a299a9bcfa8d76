package orders

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/internal/text/pasted"
)

// LongNumbers returns the numbers of a merchant's purchases that become this one without their # or their leading zeros.
func (f *File) LongNumbers(ctx context.Context, merchant, short string) ([]string, error) {
	if strings.HasPrefix(short, "#") { // it has no longer form
		return nil, nil
	}
	found, err := f.kept.longNumbers(ctx, merchant, short)
	if err != nil {
		return nil, fmt.Errorf("look up the spellings of order %s: %w", short, err)
	}
	return found, nil
}

const (
	anyLongNumber = `EXISTS (SELECT 1 FROM orders WHERE order_no >= '#' AND order_no < '$')
		OR EXISTS (SELECT 1 FROM orders WHERE order_no >= '0' AND order_no < '1')`
	numbersAmong = `SELECT value FROM json_each(?1) WHERE EXISTS
		(SELECT 1 FROM orders WHERE order_no = value AND (+merchant = ?2 OR +merchant = ''))`
)

func (f *sqliteTable) longNumbers(ctx context.Context, merchant, short string) ([]string, error) {
	if !f.long.Load() {
		return nil, nil
	}
	candidates, err := json.Marshal(pasted.LongNumbers(short))
	if err != nil {
		return nil, err
	}
	return readStrings(f.among.QueryContext(ctx, string(candidates), merchant))
}
