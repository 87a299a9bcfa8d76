package print

import (
	"testing"
	"time"
)

func TestTableShowsTheDayThatARowCountsOn(t *testing.T) {
	at := time.Date(2027, 1, 5, 15, 0, 0, 0, time.UTC) // already the 6th in Kiritimati
	zones := NewZones(func() string { return "m1" }, func(string) (string, error) { return "Pacific/Kiritimati", nil })
	table, script := &Printer{Format: AsTable, Zones: zones}, &Printer{Format: AsCSV, Zones: zones}
	for _, c := range [][2]string{
		{table.Time("m1", table.MomentOn("m1", &at, "2027-01-05")), "2027-01-05"},
		{table.Time("m1", table.MomentOn("m1", &at, "2027-01-06")), "2027-01-06T05:00:00+14:00"},
		{script.MomentOn("m1", &at, "2027-01-05"), "2027-01-05T15:00:00Z"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %s, want %s", c[0], c[1])
		}
	}
}
