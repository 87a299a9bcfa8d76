package orders

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/internal/pgsql"
)

// LongNumbers returns the numbers of a merchant's purchases that become one of these without their # or their leading zeros.
func (f *File) LongNumbers(ctx context.Context, merchant string, short ...string) ([]string, error) {
	found, err := f.kept.longNumbers(ctx, merchant, short)
	if err != nil {
		return nil, fmt.Errorf("look up the spellings of order numbers: %w", err)
	}
	return found, nil
}

func possibleLongNumbers(short []string) (all []string) {
	for _, no := range short {
		all = append(all, pasted.LongNumbers(no)...)
	}
	return all
}

const (
	anyLongNumber = `EXISTS (SELECT 1 FROM orders WHERE order_no >= '#' AND order_no < '$')
		OR EXISTS (SELECT 1 FROM orders WHERE order_no >= '0' AND order_no < '1')`
	numbersAmong = `SELECT value FROM json_each(?1) WHERE EXISTS
		(SELECT 1 FROM orders WHERE order_no = value AND (+merchant = ?2 OR +merchant = ''))`
)

func (f *sqliteTable) longNumbers(ctx context.Context, merchant string, short []string) ([]string, error) {
	if !f.long.Load() {
		return nil, nil
	}
	possible := possibleLongNumbers(short)
	if possible == nil {
		return nil, nil
	}
	candidates, err := json.Marshal(possible)
	if err != nil {
		return nil, err
	}
	return readStrings(f.among.QueryContext(ctx, string(candidates), merchant))
}

func (s *shared) longNumbers(ctx context.Context, merchant string, short []string) (all []string, err error) {
	possible := possibleLongNumbers(short)
	if possible == nil {
		return nil, nil
	}
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		all = nil // the function is called again after a lost connection
		var no string
		return l.Each(ctx, []any{&no}, func() error {
			all = append(all, no)
			return nil
		}, `SELECT DISTINCT order_no FROM ~orders WHERE order_no = ANY ($1) AND merchant || '' IN ('', $2) ORDER BY 1`, possible, merchant)
	})
	return all, err
}
