package journal

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/wallet"
)

func TestOneCodeNamesOneAccount(t *testing.T) {
	var entries []wallet.Entry
	for _, category := range slices.Concat(categories, domain.AdjustmentCategories) {
		entries = append(entries, entry("2026-11-02", "a", category, 1, 1, "r"), entry("2026-11-02", "b", category, 1, 1, "r"))
	}
	for _, chart := range []string{"books: merchant", "books: platform"} {
		for what, column := range map[string]int{Journal: 4, TrialBalance: 0} {
			names, rows := map[string]string{}, readCSV(t, write(t, what, "csv", chart, "zh-Hans", november, entries))
			for _, row := range rows[:len(rows)-1] { // the last may be a total
				code, name := row[column], row[column+1]
				for other := range names {
					if (strings.HasPrefix(other, code) || strings.HasPrefix(code, other)) != (names[other] == name) {
						t.Errorf("%s, %s: %q is %s, and %q is %s", chart, what, code, name, other, names[other])
					}
				}
				names[code] = name
			}
		}
	}
}

func TestDailyVouchers(t *testing.T) {
	entries := []wallet.Entry{
		entry("2026-11-02", "a", wallet.CategoryPaid, 1_00, 0, ""),
		entry("2026-11-03", "b", wallet.CategoryPaid, 2_00, 0, ""),
		entry("2026-11-02", "a", wallet.CategoryReturned, 4_00, 0, ""),
		entry("2026-11-02", "a", wallet.CategoryPaid, 8_00, 0, ""),
		entry("2026-12-01", "a", wallet.CategoryPaid, 16_00, 0, ""),
	}
	for i := range entries {
		entries[i].Position = int64(i + 1)
	}
	var got [][]string
	for rows := range slices.Chunk(readCSV(t, write(t, Journal, dailyCSV, "", "en", Filter{}, entries)), 2) {
		got = append(got, []string{rows[0][0], rows[0][1], rows[0][5], rows[0][6], rows[1][7]})
	}
	if diff := cmp.Diff([][]string{
		{"2026-11-02", "1", "expenses:goodwill:paid", "9.00", "9.00"},
		{"2026-11-02", "2", "assets:wallet:a", "4.00", "4.00"},
		{"2026-11-03", "3", "expenses:goodwill:paid", "2.00", "2.00"},
		{"2026-12-01", "1", "expenses:goodwill:paid", "16.00", "16.00"},
	}, got); diff != "" {
		t.Error(diff)
	}
}
