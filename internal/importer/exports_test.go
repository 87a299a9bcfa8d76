package importer

import (
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestExportsOfOthers: an export of each marketplace and payment service goes in without a
// flag: its orders can be stored.
func TestExportsOfOthers(t *testing.T) {
	names, err := filepath.Glob(filepath.Join("..", "sheet", "testdata", "*.csv"))
	if err != nil || len(names) < 14 {
		t.Fatal(names, err)
	}
	for _, name := range names {
		if strings.HasPrefix(filepath.Base(name), "statement") {
			continue
		}
		t.Run(strings.TrimSuffix(filepath.Base(name), ".csv"), func(t *testing.T) {
			in, err := openFile(name, OrderForm)
			t.Cleanup(func() {
				if err := in.Close(); err != nil {
					t.Error(err)
				}
			})
			if err != nil {
				t.Fatal(err)
			}
			r, stored := &Orders{in: in, Zone: time.UTC, Currency: "CNY", apart: map[string]int{}}, 0
			if err := r.check(); err != nil {
				t.Fatal(err)
			}
			if err := r.each(r.in.EachUntil, func(o fileOrder) error {
				if stored++; o.ID == "" || o.Total.Minor <= 0 || o.PlacedAt.IsZero() || o.State == "" {
					t.Errorf("%+v lacks what the export says", o)
				}
				return nil
			}); err != nil || stored == 0 {
				t.Errorf("%d orders, %v", stored, err)
			}
		})
	}
}
