package period

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/projections"
)

func TestOf(t *testing.T) {
	shanghai := time.FixedZone("", 8*60*60)
	for text, want := range map[projections.SpanText]Days{
		{}:                                     {},
		{Month: "2026-11"}:                     {"2026-11-01", "2026-11-30"},
		{From: "2026-11-01", To: "2026-11-30"}: {"2026-11-01", "2026-11-29"},
		{To: "2026-11-30T09:00"}:               {Last: "2026-11-30"},
		{From: "2026-10-31T16:00:00Z"}:         {First: "2026-11-01"},
	} {
		span, err := text.Read()
		if got := Of(span, shanghai); err != nil || got != want {
			t.Errorf("%+v: got %+v, %v; want %+v", text, got, err, want)
		}
	}
}

func TestOmitsMonthEnd(t *testing.T) {
	for to, want := range map[string]bool{
		"2026-11-30": true, "2026/2/28": true, "2028-02-28": false, "2026-12-01": false, "2026-11-30T23:59": false, "": false,
	} {
		if OmitsMonthEnd(to) != want {
			t.Errorf("%q: want %t", to, want)
		}
	}
}
