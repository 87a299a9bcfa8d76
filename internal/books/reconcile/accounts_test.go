package reconcile

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

func TestCoveredThrough(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		last         string
		stated       bool
		stored, want string
	}{
		{"2026-02-10", true, "2026-04-02T00:00:00Z", "2026-02-10"},
		{"2026-02-10", false, "2026-04-02T00:00:00Z", "2026-02-28"},
		{"2026-12-31", false, "2027-02-02T00:00:00Z", "2026-12-31"},
		{"2026-02-10", false, "2026-02-12T00:00:00Z", "2026-02-11"},
		{"2026-02-10", false, "2026-02-12T17:00:00Z", "2026-02-12"}, // the next morning in China
		{"2026-02-10", false, "2026-02-10T00:00:00Z", "2026-02-09"},
	} {
		stored, err := time.Parse(time.RFC3339, c.stored)
		if got := new(FileRecord).span(types.StatementPeriod{LastDay: c.last, WholeDays: c.stated}, stored).last; err != nil || got != c.want {
			t.Errorf("%+v: got %s, %v", c, got, err)
		}
	}
}

func TestStatementsMustReachTheDay(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		taken int64 // of the 495.00 in the account
		day   string
		today int // of March
		ends  string
	}{
		"its month":        {1_00, "2026-03-31", 70, ""},
		"the next month":   {1_00, "2026-04-30", 33, "2026-03-31"},
		"the day after it": {1_00, "2026-04-30", 32, ""},
		"an empty one":     {495_00, "2026-04-30", 70, ""},
	} {
		s := openShop(t, bankRow{2, "bank", -5_00})
		s.upload("bank", 500_00, s.paid[0], bankRow{3, "取现", -c.taken})
		s.must(s.decide("explain", s.open(-c.taken)...))
		s.Clock.Advance(march(c.today).Sub(s.Clock.Now()))
		got, err := s.books.ReconcileBank(s.ctx, s.files, BankQuery{Day: c.day, Currency: "CNY"})
		if err != nil || got.StatementsEnd != c.ends || got.Reconciled != (c.ends == "") {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}
