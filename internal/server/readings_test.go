package server

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/node"
)

// migrateToKurrent fills a ledger, stops it and copies its log to a fake. The log is long enough
// for an idle node's look-ups not to matter, and for a new node to load the merchant in advance.
func (w *watched) migrateToKurrent() (events int64) {
	ctx := w.t.Context()
	w.openShop()
	for i := range 5200 {
		valueOf(w.m1.Credit(ctx, types.Movement{Money: yuan("1.00"), Reference: fmt.Sprint("credit-", i)}))
		if i%520 == 0 {
			w.pay()
		}
	}
	w.stop()
	onKurrent(w)
	from, to := valueOf(w.home.OpenLog(ctx)), valueOf(datadir.OpenEngine(ctx, w.options.Open.Store, false))
	defer from.Close()
	defer to.Close()
	return valueOf(logcopy.Copy(ctx, from, to, func(int64) {}))
}

// startAndCatchUp returns when the node has loaded the merchant, and its readers have seen a new payout.
func (w *watched) startAndCatchUp() {
	ctx := w.t.Context()
	w.start()
	s := w.service
	w.must(s.Runner.WaitFor(ctx, valueOf(s.Store.Tail(ctx))))
	w.pay()
	tail := valueOf(s.Store.Tail(ctx))
	for _, f := range s.Followers {
		poll.Until(w.t, f.Name+" to catch up", func() bool { return !s.AtWork(f) || f.Stats().Position >= tail })
	}
	for _, err := range s.Index.ReadAll(ctx, 0, eventstore.Filter{Types: eventtypes.Rare()}, 0) {
		w.must(err)
	}
	s.conditions.Round(ctx)
}

func TestReadingsOfARemoteLog(t *testing.T) {
	if testing.Short() {
		t.Skip("long: a log of thousands of events")
	}
	ctx, w := t.Context(), newWatched(t)
	events := w.migrateToKurrent()
	atMost := func(limit float64, name string, work func()) {
		before := w.kurrent.Counts().EventsSent
		work()
		readings := float64(w.kurrent.Counts().EventsSent-before) / float64(events)
		t.Logf("%s: %.2f readings", name, readings)
		if readings > limit {
			t.Errorf("%s reads the log %.2f times, want at most %v", name, readings, limit)
		}
	}
	var views []string
	for _, v := range node.Views() {
		views = append(views, v.Name)
	}
	atMost(3, "the first start", w.startAndCatchUp)

	w.stop() // a restart discards the download
	atMost(2, "a rebuild", func() {
		w.start()
		w.must(w.service.Runner.WaitFor(ctx, valueOf(w.service.Store.Tail(ctx))))
		valueOf(w.api.AwaitJob(ctx, valueOf(w.api.RebuildProjection(ctx, strings.Join(views, ","))), nil))
	})

	w.stop()
	atMost(2, "verify", func() {
		w.start()
		for _, view := range views {
			job := valueOf(w.api.AwaitJob(ctx, valueOf(w.api.VerifyProjection(ctx, view)), nil))
			if !job.Verified.Good {
				t.Errorf("the rebuilt view differs: %+v", job.Verified)
			}
		}
	})

	w.stop()
	w.options.Open.Views = projtest.PostgresURL(t)
	atMost(3, "the first node of a cluster", w.startAndCatchUp)
	second := w.node(t, w.env)
	second.options = w.options
	second.write("secrets.json", w.read("secrets.json"))
	atMost(3, "a new node", second.startAndCatchUp)
}
