package server

import (
	"maps"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

func TestUnpaidMetricsEqualTheState(t *testing.T) {
	log, db := projtest.NewLog(), projtest.SQLite(t)(t, projections.Options{})
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	g := &gauges{m: &node.Node{Time: clock.NewManual(now)}}
	reader := workflow.Reader{Store: log, Views: db}
	check := func(when string, want map[*prometheus.Desc]float64) {
		t.Helper()
		got := map[*prometheus.Desc]float64{}
		ctx := workflow.WithWaitLimit(t.Context(), time.Millisecond) // no view advances meanwhile
		g.unpaid(ctx, reader, func(d *prometheus.Desc, v float64, _ ...string) { got[d] = v })
		if !maps.Equal(got, want) {
			t.Errorf("%s, the metrics are %v, want %v", when, got, want)
		}
	}
	check("without a view", nil)

	story, err := projtest.NewStory(8, log, 3)
	if err != nil {
		t.Fatal(err)
	}
	catchUp := func() {
		var stop func()
		reader.Runner, stop = projtest.Start(t, log, db, []*projections.View{records.View()}, projections.RunnerOptions{})
		defer stop()
		if err := reader.WaitForTail(workflow.WithUnlimitedWait(t.Context())); err != nil {
			t.Fatal(err)
		}
	}
	catchUp()
	check("without payouts", map[*prometheus.Desc]float64{unpaidPayouts: 0, unpaidAge: 0})

	if err := story.Play(300); err != nil {
		t.Fatal(err)
	}
	check("while the view is behind", nil)
	catchUp()
	var count, age float64
	for _, m := range story.Merchants() {
		for _, p := range m.Payouts {
			if p.IsUnpaid(now) {
				count++
				age = max(age, now.Sub(p.UnpaidAt).Seconds())
			}
		}
	}
	if count == 0 {
		t.Fatal("the story leaves no customer unpaid")
	}
	check("with unpaid payouts", map[*prometheus.Desc]float64{unpaidPayouts: count, unpaidAge: age})
}
