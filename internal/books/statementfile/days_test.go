package statementfile

import (
	"testing"
	"time"
)

func TestDayWithoutMidnight(t *testing.T) {
	t.Parallel()
	zone, err := time.LoadLocation("America/Sao_Paulo")
	if err != nil {
		t.Fatal(err)
	}
	want := time.Date(2018, 11, 4, 3, 0, 0, 0, time.UTC) // 01:00 there
	read, err := timeIn("2018-11-04", zone)
	if err != nil {
		t.Fatal(err)
	}
	row := datedRow{wall: time.Date(2018, 11, 4, 0, 0, 0, 0, time.UTC)}
	for name, got := range map[string]time.Time{"a period": read, "a row": row.in(zone), "the next day": DayOf(want.Add(-time.Hour), zone, 1)} {
		if !got.Equal(want) {
			t.Errorf("%s starts at %s, want %s", name, got.UTC(), want)
		}
	}
}
