package localday

import (
	"testing"
	"time"
)

// When a day begins, where clocks are changed: each answer is worked out by hand
// from the zone's rules.
func TestStart(t *testing.T) {
	for _, tc := range []struct {
		zone, date, want string
	}{
		{"UTC", "2024-02-29", "2024-02-29T00:00:00Z"},
		{"Asia/Shanghai", "2024-03-01", "2024-02-29T16:00:00Z"},
		{"Europe/London", "2011-03-27", "2011-03-27T00:00:00Z"},     // changes at 01:00
		{"Europe/London", "2011-03-28", "2011-03-27T23:00:00Z"},     // the day after
		{"Europe/London", "2011-10-30", "2011-10-29T23:00:00Z"},     // changes at 02:00
		{"Asia/Beirut", "2022-03-27", "2022-03-26T22:00:00Z"},       // 00:00 does not exist: 01:00 is the first
		{"America/Sao_Paulo", "2018-11-04", "2018-11-04T03:00:00Z"}, // likewise
		{"America/Havana", "2022-11-06", "2022-11-06T04:00:00Z"},    // 00:00 comes, then 01:00 turns back to 00:00
		{"America/Sao_Paulo", "2018-02-18", "2018-02-18T03:00:00Z"}, // 24:00 turns back to 23:00: only then it begins
		{"Pacific/Apia", "2011-12-31", "2011-12-30T10:00:00Z"},      // the 30th was left out
	} {
		zone, err := time.LoadLocation(tc.zone)
		if err != nil {
			t.Fatal(err)
		}
		start, _, err := Bounds(tc.date, zone)
		if got := start.UTC().Format(time.RFC3339); got != tc.want || err != nil {
			t.Errorf("%s in %s begins at %s, want %s: %v", tc.date, tc.zone, got, tc.want, err)
		}
		before := start.Add(-time.Second).Format(time.DateOnly)
		if _, end, _ := Bounds(before, zone); !end.Equal(start) {
			t.Errorf("%s in %s ends at %s, want %s", before, tc.zone, end, start)
		}
	}
}
