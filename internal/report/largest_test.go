package report

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/projections/statistics"
)

func TestLargestGroupsStillAddUp(t *testing.T) {
	t.Parallel()
	row := func(name, currency string, payouts, paid, refused int64) Group {
		return Group{Name: name, Day: statistics.Day{
			Currency: currency, BookedPaid: statistics.Tally{Count: payouts, Amount: paid}, Refused: statistics.Tally{Count: refused},
		}}
	}
	rows := []Group{row("amy", "CNY", 1, 100, 7), row("bob", "CNY", 9, 200, 0), row("cai", "CNY", 2, 900, 1), row("dan", "USD", 1, 50, 0)}
	for _, tc := range []struct {
		sort  string
		limit int
		want  []string // name, currency, other groups, net
	}{
		{SortNet, 4, []string{"amy CNY 0 100", "bob CNY 0 200", "cai CNY 0 900", "dan USD 0 50"}},
		{SortNet, 1, []string{"cai CNY 0 900", " CNY 2 300", " USD 1 50"}},
		{SortPayouts, 1, []string{"bob CNY 0 200", " CNY 2 1000", " USD 1 50"}},
		{SortRefused, 2, []string{"amy CNY 0 100", "cai CNY 0 900", " CNY 1 200", " USD 1 50"}},
	} {
		var got []string
		for _, g := range Largest(rows, tc.sort, tc.limit) {
			got = append(got, fmt.Sprintf("%s %s %d %d", g.Name, g.Currency, g.Others, g.BookedNet()))
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%d by %s (-want +got):\n%s", tc.limit, tc.sort, diff)
		}
	}
}
