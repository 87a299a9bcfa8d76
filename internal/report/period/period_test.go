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

func TestEndSaysWhetherItsDayIsIncluded(t *testing.T) {
	const refused = "refused"
	for end, want := range map[End]string{
		{}:                                   "",
		{To: "2026-11-30"}:                   refused,
		{To: " 2026/2/28 "}:                  refused,
		{To: "2026-11-30T23:59"}:             "2026-11-30T23:59",
		{Through: "2026-12-31"}:              "2027-01-01T00:00:00",
		{Through: "2028/2/28"}:               "2028-02-29T00:00:00",
		{Through: "2026-12-31T09:00"}:        refused,
		{Before: "2026-11-30"}:               "2026-11-30T00:00:00",
		{Before: "2026-11-30T09:00:00Z"}:     "2026-11-30T09:00:00Z",
		{Through: "2026-01-02", Before: "x"}: refused,
	} {
		got, err := end.Exclusive("")
		if err != nil {
			got = refused
		}
		if got != want {
			t.Errorf("%+v: got %q, %v; want %q", end, got, err, want)
		}
	}
}
