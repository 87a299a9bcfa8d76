package reconcile

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/storage/archive"
)

func dayOf(opening int64, minors ...int64) accountDay {
	d := accountDay{opening: opening, closing: opening}
	for _, minor := range minors {
		d.items = append(d.items, item{minor: minor})
		d.closing += minor
	}
	return d
}

// describe writes an account as "DAY: OPENING +MOVEMENT … = CLOSING; …", without the month.
func describe(a account) string {
	var days []string
	for _, day := range a.days() {
		text := fmt.Sprintf("%s: %d", strings.TrimPrefix(day, "2026-03-"), a[day].opening)
		for _, it := range a[day].items {
			text += fmt.Sprintf(" %+d", it.minor)
		}
		days = append(days, fmt.Sprintf("%s = %d", text, a[day].closing))
	}
	return strings.Join(days, "; ")
}

func TestRecordWithoutMovementChunks(t *testing.T) {
	dir := archive.Dir(t.TempDir()).Encrypted(nil)
	var r FileRecord
	if err := r.storeMovements(dir); err != nil || r.MovementChunks != nil {
		t.Errorf("no movements were stored as %v, %v", r.MovementChunks, err)
	}
	r.Movements = []types.StatementMovement{{Day: "2026-03-02", Amount: "1"}}
	if err := r.loadMovements(dir); err != nil || len(r.Movements) != 1 {
		t.Errorf("the record's own movement became %v, %v", r.Movements, err)
	}
}

func TestPeriodIsDerivedFromMovements(t *testing.T) {
	var r FileRecord
	r.Totals = []types.StatementTotals{{Currency: "CNY", ClosingBalance: "9"}, {Currency: "USD"}}
	if diff := cmp.Diff(types.StatementPeriod{}, r.period()); diff != "" {
		t.Errorf("without movements:\n%s", diff)
	}
	r.Movements = []types.StatementMovement{{Day: "2026-03-05"}, {Day: "2026-03-02"}}
	want := types.StatementPeriod{FirstDay: "2026-03-02", LastDay: "2026-03-05", Balances: []types.StatementBalance{{Currency: "CNY", Closing: "9"}}}
	if diff := cmp.Diff(want, r.period()); diff != "" {
		t.Error(diff)
	}
}

func TestAccountsOfAFile(t *testing.T) {
	type (
		balances  = []types.StatementBalance
		movements = []types.StatementMovement
	)
	const day = "2026-03-02"
	one, debit := balances{{Closing: "1"}}, types.StatementMovement{Day: day, Amount: "-0.05"}
	for name, c := range map[string]struct {
		balances  balances
		movements movements
		stated    bool
		want      string
	}{
		"no currency named":           {one, movements{debit}, true, "[02: 105 -5 = 100]"},
		"two currencies":              {balances{{Currency: "CNY", Closing: "1"}, {Currency: "USD", Closing: "7"}}, movements{debit, {Day: day, Amount: "3", Currency: "USD"}}, true, "[02: 105 -5 = 100]"},
		"two accounts":                {balances{{Account: "1", Closing: "1"}, {Account: "2", Closing: "2"}}, movements{{Account: "2", Day: day, Amount: "1"}}, true, "1[01: 100 = 100]2[02: 100 +100 = 200]"},
		"an account without balance":  {one, movements{debit, {Account: "2", Day: day, Amount: "1"}}, true, "[02: 105 -5 = 100]"},
		"overdrawn, with more digits": {balances{{Closing: "-10.000"}}, movements{{Day: day, Amount: "-20"}}, true, "[02: 1000 -2000 = -1000]"},
		"an unreadable balance":       {balances{{Closing: "much"}}, movements{debit}, true, ""},
		"an unreadable amount":        {one, movements{{Day: day, Amount: "much"}}, true, ""},
		"an unreadable day":           {one, movements{{Day: "March", Amount: "1"}}, true, ""},
		"a quiet period":              {one, nil, true, "[01: 100 = 100]"},
		"a derived period":            {one, movements{debit}, false, "[02: 105 -5 = 100]"},
		"derived from other money":    {one, movements{{Day: day, Amount: "3", Currency: "USD"}}, false, ""},
	} {
		var r FileRecord
		r.Movements = c.movements
		period := types.StatementPeriod{FirstDay: "2026-03-01", LastDay: "2026-03-31", Balances: c.balances}
		if c.stated {
			r.Period = &period
		}
		all, got := r.accounts(period, "CNY"), ""
		for _, number := range slices.Sorted(maps.Keys(all)) {
			got += number + "[" + describe(all[number]) + "]"
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyADayThatNetsToZeroFollowsTheDayBefore(t *testing.T) {
	passed := map[int64]bool{95: true, 100: true}
	for name, c := range map[string]struct {
		day      accountDay
		possible map[int64]bool
		want     string
	}{
		"it nets to zero":        {dayOf(95, 5, -5), passed, "100 +5 -5 = 100"},
		"it was continued":       {dayOf(95, 5, -5, -1), passed, "95 +5 -5 -1 = 94"},
		"its balance is certain": {dayOf(95, 5, -5), nil, "95 +5 -5 = 95"},
	} {
		c.day.possible = c.possible
		got := describe(account{"01": dayOf(101, -1), "02": c.day}.connected())
		if want := "01: 101 -1 = 100; 02: " + c.want; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestFileOfSeveralAccounts(t *testing.T) {
	s, payouts := newSides(), map[string]bool{}
	var r FileRecord
	r.Period = &types.StatementPeriod{FirstDay: "2026-03-01", LastDay: "2026-03-31", WholeDays: true, Balances: []types.StatementBalance{{Account: "1", Closing: "1"}}}
	r.Movements = []types.StatementMovement{
		{Account: "1", Day: "2026-03-02", Amount: "-1", Reference: "A"},
		{Account: "1", Day: "2026-03-02", Amount: "1", Reference: "A"},
		{Account: "1", Day: "2026-03-02", Amount: "1", Reference: "B"},
	}
	if s.addFile("bank", &r, march(32), "CNY", payouts) {
		t.Error("the first file overlaps")
	}
	if diff := cmp.Diff(map[string]bool{"A": true, "B": false}, payouts); diff != "" {
		t.Errorf("debited payouts:\n%s", diff)
	}
	r.Period.Balances = append(r.Period.Balances, types.StatementBalance{Account: "2", Closing: "2"})
	if !s.addFile("bank", &r, march(32), "CNY", payouts) {
		t.Error("the first account's days do not overlap")
	}
	first, second := describe(s.accounts[accountKey{"bank", ""}]), describe(s.accounts[accountKey{"bank", "2"}])
	if first != "02: 0 -100 +100 +100 = 100" || second != "01: 200 = 200" {
		t.Errorf("the accounts are %q and %q", first, second)
	}
}
