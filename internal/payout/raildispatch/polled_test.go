package raildispatch_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
)

func TestTransfersThatWaitAtTheProviderArePolled(t *testing.T) {
	t.Parallel()
	pending := answer{result: rails.Result{State: rails.Pending}}
	confirming := answer{result: rails.Result{State: rails.Pending, Confirming: true}}
	for name, c := range map[string]struct {
		pay, query answer
		polled     int
	}{
		"for the customer":                   {confirming, confirming, 1},
		"for the customer, during an outage": {confirming, lost, 1},
		"for a slow bank":                    {pending, pending, 1},
		"not with an unknown outcome":        {lost, lost, 0},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.merchant("m")
			rail := &calls{Rail: &payer{name: "own", pays: []answer{c.pay}, asks: []answer{c.pay, c.query}}}
			o := w.options()
			o.Rail = rail
			d, _ := w.dispatch(o)
			w.Request("m", "a", 500)
			w.Eventually(func() string { return "ten calls, and the count" }, func() bool {
				return len(rail.all()) >= 10 && d.Stats().Polled == c.polled
			})
		})
	}
}

func TestOtherNodesLearnOfAWaitingCustomerFromTheLog(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.merchant("m")
	confirming := []answer{{result: rails.Result{State: rails.Pending, Confirming: true}}}
	owner, other := w.options(), w.options()
	owner.Rail, owner.AskMax = &payer{name: "own", pays: confirming, asks: confirming}, time.Minute
	other.Mine = func(string) bool { return false }
	w.dispatch(owner)
	d, _ := w.dispatch(other)
	w.Request("m", "a", 500)
	w.Eventually(func() string { return "the count" }, func() bool { return d.Stats().Polled == 1 })
}

// watchedQueries is a rail that calls before at each query.
type watchedQueries struct {
	rails.Rail
	before func()
}

func (r watchedQueries) Query(ctx context.Context, reference string) (rails.Result, error) {
	r.before()
	return r.Rail.Query(ctx, reference)
}

func TestTransferIsPolledOnlyAfterSeveralQueries(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.merchant("m")
	var dispatcher atomic.Pointer[raildispatch.Dispatcher]
	var before atomic.Int64
	pending := []answer{{result: rails.Result{State: rails.Pending}}}
	o := w.options()
	o.Rail = watchedQueries{&payer{name: "own", pays: pending, asks: pending}, func() {
		if dispatcher.Load().Stats().Polled == 0 {
			before.Add(1)
		}
	}}
	d, _ := w.dispatch(o)
	dispatcher.Store(d)
	w.Request("m", "a", 500)
	w.Eventually(func() string { return "the count" }, func() bool { return d.Stats().Polled == 1 })
	if n := before.Load(); n < 6 {
		t.Errorf("the transfer is polled after %d queries, want at least 6", n)
	}
}
