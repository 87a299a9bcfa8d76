package projections_test

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/projections"
)

func TestSpanText(t *testing.T) {
	instant := time.Date(2026, 12, 19, 1, 41, 0, 0, time.UTC)
	for _, x := range []struct {
		text projections.SpanText
		want projections.Span
	}{
		{projections.SpanText{}, projections.Span{}},
		{projections.SpanText{Month: "2026-12"}, projections.Span{LocalFrom: "2026-12-01T00:00:00", LocalTo: "2027-01-01T00:00:00"}},
		{projections.SpanText{Month: "2024-02"}, projections.Span{LocalFrom: "2024-02-01T00:00:00", LocalTo: "2024-03-01T00:00:00"}},
		{projections.SpanText{Day: "2026-12-31"}, projections.Span{LocalFrom: "2026-12-31T00:00:00", LocalTo: "2027-01-01T00:00:00"}},
		{projections.SpanText{From: "2026-12-19", To: " 2026/12/20 "}, projections.Span{LocalFrom: "2026-12-19T00:00:00", LocalTo: "2026-12-20T00:00:00"}},
		{projections.SpanText{From: "2026-12-19 09:41", To: "2026-12-19T10:00:30"}, projections.Span{LocalFrom: "2026-12-19T09:41:00", LocalTo: "2026-12-19T10:00:30"}},
		{projections.SpanText{From: "2026-12-19T09:41:00+08:00", To: "2026-12-20"}, projections.Span{From: instant, LocalTo: "2026-12-20T00:00:00"}},
	} {
		got, err := x.text.Read()
		if diff := cmp.Diff(x.want, got); diff != "" || err != nil {
			t.Errorf("%+v: %v\n%s", x.text, err, diff)
		}
		if got.IsEmpty() {
			t.Errorf("%+v is empty", x.text)
		}
	}
	for _, bad := range []projections.SpanText{
		{Month: "2026-13"},
		{Month: "2026-12-19"},
		{Day: "2026-12"},
		{Day: "2026-02-29"},
		{Month: "2026-12", Day: "2026-12-19"},
		{Month: "2026-12", From: "2026-12-01"},
		{From: "yesterday"},
		{To: "19.12.2026"},
	} {
		if got, err := bad.Read(); !errors.Is(err, projections.ErrSpan) {
			t.Errorf("%+v is %+v, %v", bad, got, err)
		}
	}
	for _, none := range []projections.SpanText{{From: "2026-12-19", To: "2026-12-19"}, {From: "2026-12-19T00:00:00Z", To: "2026-12-18T00:00:00Z"}} {
		if got, err := none.Read(); err != nil || !got.IsEmpty() {
			t.Errorf("%+v is %+v, %v: there is no time in it", none, got, err)
		}
	}
}

func TestSpanOfADayWithoutMidnight(t *testing.T) {
	zone, err := time.LoadLocation("America/Sao_Paulo") // on 4 November 2018, 23:59 was followed by 01:00
	if err != nil {
		t.Fatal(err)
	}
	from, to := projections.Span{LocalFrom: "2018-11-04T00:00:00", LocalTo: "2018-11-05T00:00:00"}.In(zone)
	if got := from.Format(time.RFC3339); got != "2018-11-04T01:00:00-02:00" || to.Sub(from) != 23*time.Hour {
		t.Errorf("the day is from %s to %s", got, to)
	}
}
