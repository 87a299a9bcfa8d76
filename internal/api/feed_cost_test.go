package api

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"iter"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/published"
	"github.com/amends-ledger/amends/internal/workflow"
)

// downloads counts events as a remote store fetches them: in batches, however early its reader stops.
type downloads struct {
	eventstore.Store
	events int
}

func (d *downloads) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	const batch = 256
	for range d.Store.ReadStream(ctx, stream, from, eventstore.ReadOptions{Backwards: o.Backwards, Limit: cmp.Or(o.Limit, batch)}) {
		d.events++
	}
	return d.Store.ReadStream(ctx, stream, from, o)
}

// endings each make a payout on a new order, and return the step that ends it.
var endings = map[string]func(w *world, order string) (end func()){
	"PayoutPaid": func(w *world, order string) func() {
		no := w.submitted(order, "sandbox")
		return func() { w.process(domain.RecordPaid{Payout: no, RailID: order}, "paid "+order) }
	},
	"PayoutCancelled": func(w *world, order string) func() {
		no := w.newPayout(order, "1.00")
		return func() { w.must(asAgent, "POST", m1+"/payouts/"+no+":cancel", types.Deed{}) }
	},
	"PayoutRejected": func(w *world, order string) func() {
		no := w.newPayout(order, "250.00")
		return func() { w.must(asOwner, "POST", m1+"/payouts/"+no+":reject", node{"why": "too much"}) }
	},
	"PayoutExpired": func(w *world, order string) func() {
		no := w.newPayout(order, "1.00")
		return func() {
			w.nextDays(1)
			w.give(domain.Actor{Role: domain.RoleClock}, "expire "+order, domain.ExpirePayout{Payout: no})
		}
	},
	"PayoutFailed": func(w *world, order string) func() {
		no := w.submitted(order, "sandbox")
		return func() { w.process(domain.RecordFailed{Payout: no, Code: "ACCOUNT_CLOSED"}, "failed "+order) }
	},
	"PayoutReturned": func(w *world, order string) func() {
		no := w.paid(order)
		return func() { w.process(domain.RecordReturned{Payout: no, Code: "ACCOUNT_CLOSED"}, "returned "+order) }
	},
	"PayoutReplaced": func(w *world, order string) func() {
		no := w.failed(order)
		return func() { w.replacement(no, order, "12.30") }
	},
	"DisputeResolved": func(w *world, order string) func() {
		disputes := m1 + "/payouts/" + w.paid(order) + "/disputes"
		w.must(asPlatform, "POST", disputes, types.DisputeOpen{Kind: "wrong_payee", Side: "customer"})
		return func() {
			w.must(asPlatform, "POST", disputes+"/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "a typo"})
		}
	},
}

// Beside the feed's own reading, describing all events takes only the rest of each command. A reader of
// one type, such as a webhook, makes the describer read the events between, once.
func TestFeedReadsTheLogAboutOnce(t *testing.T) {
	t.Parallel()
	const rounds, atOnce = 5, 2
	for ending, begin := range endings {
		t.Run(ending, func(t *testing.T) {
			t.Parallel()
			w := unpaidWorld(t)
			for round := range rounds {
				var ends []func()
				for i := range atOnce {
					ends = append(ends, begin(w, fmt.Sprint("o", round, "-", i)))
				}
				for _, end := range ends {
					end()
				}
			}
			var log []eventstore.Recorded
			for rec, err := range w.store.ReadStream(t.Context(), domain.MerchantStream("m1"), 0, eventstore.ReadOptions{}) {
				if err != nil {
					t.Fatal(err)
				}
				rec.Data, rec.Meta = bytes.Clone(rec.Data), bytes.Clone(rec.Meta)
				log = append(log, rec)
			}
			views := workflow.Reader{Store: w.store, Runner: w.runner}
			if err := views.WaitForTail(workflow.WithUnlimitedWait(t.Context())); err != nil {
				t.Fatal(err)
			}
			ended := slices.DeleteFunc(slices.Clone(log), func(e eventstore.Recorded) bool { return e.Type != ending })
			if len(ended) != rounds*atOnce {
				t.Fatalf("%d payouts ended in this way", len(ended))
			}

			all, read := w.describe(log)
			if read > len(log)/3 {
				t.Errorf("describing all %d events read %d more", len(log), read)
			}
			some, read := w.describe(ended)
			if read > len(log) {
				t.Errorf("describing %d of %d events read %d more", len(ended), len(log), read)
			}
			for revision, got := range some {
				if want := all[revision]; !bytes.Equal(got, want) || !bytes.Contains(got, []byte(`"standing":`)) {
					t.Errorf("revision %d has %s alone, and %s among all events", revision, got, want)
				}
			}
		})
	}
}

// describe returns the attributes by revision from a node that has just started, and how many events it
// read after the first one with attributes, for which it looks up the merchant.
func (w *world) describe(events []eventstore.Recorded) (attributes map[int64][]byte, read int) {
	w.t.Helper()
	store := &downloads{Store: w.store}
	describer, attributes, start := published.New(store, w.views), map[int64][]byte{}, 0
	for _, rec := range events {
		got, err := describer.Attributes(w.t.Context(), &rec)
		if err != nil {
			w.t.Fatal(err)
		}
		if attributes[rec.Revision] = got; bytes.Contains(got, []byte(`"amount":`)) {
			start = cmp.Or(start, store.events)
		}
	}
	return attributes, store.events - start
}
