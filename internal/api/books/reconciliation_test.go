package books

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func TestBookMonths(t *testing.T) {
	zone := time.FixedZone("", 8*60*60)
	day := func(month time.Month, d int) time.Time { return time.Date(2026, month, d, 1, 0, 0, 0, zone) } // the day before in UTC
	for _, test := range []struct {
		sealed domain.Seal
		want   string
	}{
		{domain.Seal{Since: day(1, 5).UTC()}, "running due due"},
		{domain.Seal{Day: "2026-01-31", Since: day(2, 1).UTC()}, "running due closed"},
		{domain.Seal{Day: "2026-01-20"}, "running due due"}, // nothing has happened since
		{domain.Seal{Day: "2026-02-27", Since: day(3, 1).UTC()}, "running due closed"},
		{domain.Seal{Day: "2026-02-28", Since: day(2, 28).UTC()}, "running closed closed"}, // closed early
	} {
		var states, ends []string
		for _, m := range bookMonths(day(1, 5), day(3, 31), test.sealed) {
			states, ends = append(states, m.State), append(ends, m.LastDay)
		}
		if got := strings.Join(states, " "); got != test.want || !slices.Equal(ends, []string{"2026-03-31", "2026-02-28", "2026-01-31"}) {
			t.Errorf("%+v: %s for %v, want %s", test.sealed, got, ends, test.want)
		}
	}
}
