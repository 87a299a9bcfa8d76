package reconcile

import (
	"maps"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestNewerFileReplacesItsPeriod(t *testing.T) {
	week := account{"01": dayOf(1), "02": dayOf(2), "03": dayOf(3), "04": dayOf(4), "05": dayOf(5)}
	for name, c := range map[string]struct {
		old, newer      account
		whole, overlaps bool
		want            string
	}{
		"whole days":                 {week, account{"03": dayOf(9)}, true, true, "01: 1 = 1; 03: 9 = 9; 05: 5 = 5"},
		"partial days":               {week, account{"03": dayOf(9)}, false, true, "01: 1 = 1; 02: 2 = 2; 03: 9 = 9; 04: 4 = 4; 05: 5 = 5"},
		"a day that it lacks":        {account{"03": dayOf(3)}, account{"02": dayOf(9)}, false, true, "02: 9 = 9"},
		"other days":                 {account{"01": dayOf(1), "05": dayOf(5)}, account{"03": dayOf(9)}, true, false, "01: 1 = 1; 03: 9 = 9; 05: 5 = 5"},
		"its first day continues":    {account{"02": dayOf(100, -5, -6)}, account{"02": dayOf(95, -6, -7)}, false, true, "02: 100 -5 -6 -7 = 82"},
		"a whole day does not":       {account{"02": dayOf(100, -5, -6)}, account{"02": dayOf(95, -6, -7)}, true, true, "02: 95 -6 -7 = 82"},
		"nor its last day":           {account{"04": dayOf(100, -5, -6)}, account{"04": dayOf(95, -6, -7)}, false, true, "04: 95 -6 -7 = 82"},
		"it passes the old opening":  {account{"02": dayOf(100, -5)}, account{"02": dayOf(95, 5, -1)}, false, true, "02: 100 -5 +5 -1 = 99"},
		"its last day is continued":  {account{"04": dayOf(100, -5, -6)}, account{"04": dayOf(100, -5)}, false, true, "04: 100 -5 -6 = 89"},
		"its first day is not":       {account{"02": dayOf(100, -5, -6)}, account{"02": dayOf(100, -5), "04": dayOf(95, -1)}, false, true, "02: 100 -5 = 95; 04: 95 -1 = 94"},
		"it passes the old closing":  {account{"04": dayOf(100, -5, -6)}, account{"04": dayOf(100, -11, 6)}, false, true, "04: 100 -11 +6 = 95"},
		"a sale is refunded later":   {account{"04": dayOf(100, -5, 9, -9)}, account{"04": dayOf(100, -5, 9)}, false, true, "04: 100 -5 +9 -9 = 95"},
		"a shorter one is sorted":    {account{"04": dayOf(100, -5, 9, -9)}, account{"04": dayOf(100, 9, -5)}, false, true, "04: 100 -5 +9 -9 = 95"},
		"a longer one is sorted":     {account{"02": dayOf(100, 9, -9)}, account{"02": dayOf(100, -5, 9, -9)}, false, true, "02: 100 -5 +9 -9 = 95"},
		"its period is overstated":   {account{"03": dayOf(100, -5, -6), "04": dayOf(89, -1)}, account{"03": dayOf(100, -5)}, true, true, "03: 100 -5 -6 = 89; 04: 89 -1 = 88"},
		"it states fees apart":       {account{"04": dayOf(100, -5, -6)}, account{"04": dayOf(100, -1, -4)}, false, true, "04: 100 -1 -4 -6 = 89"},
		"so does a later one":        {account{"02": dayOf(100, -5, -6)}, account{"02": dayOf(95, -2, -4, -7)}, false, true, "02: 100 -5 -2 -4 -7 = 82"},
		"and one that nets to zero":  {account{"02": dayOf(0, 5, -5)}, account{"02": dayOf(0, 5, -1, -4)}, false, true, "02: 0 +5 -1 -4 = 0"},
		"balances that do not match": {account{"02": dayOf(100, -5), "04": dayOf(95, -5)}, account{"02": dayOf(50, -1), "04": dayOf(49, -1)}, false, true, "02: 50 -1 = 49; 04: 49 -1 = 48"},
	} {
		a := maps.Clone(c.old)
		overlaps := a.replace(c.newer, types.StatementPeriod{FirstDay: "02", LastDay: "04", WholeDays: c.whole})
		if got := describe(a); got != c.want || overlaps != c.overlaps {
			t.Errorf("%s: got %q, %t, want %q, %t", name, got, overlaps, c.want, c.overlaps)
		}
	}
}

// Two exports of one day give all their rows once, in either order, although its balances recur.
func TestOverlappingExportsOfADay(t *testing.T) {
	rows := []int64{1000, -20, 59, -59, 7, 13, -8, -12, 3}
	export := func(from, to int) account {
		return account{"02": dayOf(dayOf(0, rows[:from]...).closing, rows[from:to]...)}
	}
	for end := 1; end <= len(rows); end++ {
		for from := 0; from <= end; from++ {
			for to := from + 1; to <= len(rows); to++ {
				want := describe(export(0, max(end, to)))
				for _, files := range [][2]account{{export(0, end), export(from, to)}, {export(from, to), export(0, end)}} {
					old, newer := describe(files[0]), describe(files[1])
					files[0].replace(files[1], types.StatementPeriod{FirstDay: "02", LastDay: "02"})
					if got := describe(files[0]); got != want {
						t.Errorf("%s, then %s: got %s", old, newer, got)
					}
				}
			}
		}
	}
}
