package importer

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// TestExportsOfOthers: an export of each marketplace and payment service goes in without a
// flag: its orders can be stored, and the payout in its bill is found.
func TestExportsOfOthers(t *testing.T) {
	const payout = "P0123456789ABCDEFGHJK" // in each bill
	names, err := filepath.Glob(filepath.Join("..", "..", "format", "sheet", "testdata", "*.csv"))
	if err != nil || len(names) < 14 {
		t.Fatal(names, err)
	}
	for _, name := range names {
		t.Run(strings.TrimSuffix(filepath.Base(name), ".csv"), func(t *testing.T) {
			wanted := OrderForm
			if strings.HasPrefix(filepath.Base(name), "statement") {
				wanted = StatementForm
			}
			in, err := openFile(name, wanted)
			t.Cleanup(func() {
				if err := in.Close(); err != nil {
					t.Error(err)
				}
			})
			if err != nil {
				t.Fatal(err)
			}
			if wanted.About == StatementForm.About {
				b := &Statement{Rail: "sandbox", File: in}
				if err := b.Read(); err != nil || len(b.Rows) != 1 || b.Rows[0].reference != payout || b.Rows[0].outcome != domain.LinePaid {
					t.Errorf("%d rows about payouts, %v", len(b.Rows), err)
				}
				return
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
