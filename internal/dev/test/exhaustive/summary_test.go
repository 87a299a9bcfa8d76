package exhaustive

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	summaries "github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/feed/published"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestWhatIsSaidOfAPromise walks through each configuration at random, with any number of rare actions.
func TestWhatIsSaidOfAPromise(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, c := range configurations {
		for seed := range uint64(torture.Of(10, 200)) {
			var path *trace
			w, steps, dice := newWorld(c), c.steps(), rand.New(rand.NewPCG(seed, 0))
			for range 400 {
				s := steps[dice.IntN(len(steps))]
				next := w.after(s)
				if next == nil || next.check() != "" {
					continue
				}
				w, path = next, &trace{s, path}
				if wrong := w.checkSentences(seen); wrong != "" {
					t.Errorf("%s: %s", c.name, finding{violation(wrong), path.steps()})
					break
				}
			}
			for i := range w.count {
				w.do(clock, domain.RemindPayout{Payout: numbers[i]})
			}
			log := w.store(t)
			if wrong := w.checkFolds(log) + w.checkConsumer(t, log); wrong != "" {
				t.Errorf("%s: %s", c.name, finding{violation(wrong), path.steps()})
			}
		}
	}
	for _, want := range []string{"paid", "paid_twice", "closed", "under_way", "unpaid", "misdirected", "returned", "not_sent", "received"} {
		if !seen[want] {
			t.Errorf("no walk reaches %q while the ledger knows the truth", want)
		}
	}
}

// knowsTheTruth reports whether the ledger was told what became of a payout, and nothing else.
func (w *world) knowsTheTruth(i int) bool {
	p := w.payouts[i]
	agrees := (p.bank == pending) == w.atProvider(i) || p.bank == refused
	contradicted := w.bookedAsPaid(i) && p.bank != paid
	wronglyUpheld := w.holds(i) && w.wasUpheld(i)
	// The model takes a complaint for true at once, and the ledger when it is upheld.
	return agrees && !contradicted && !p.falseReturn && !wronglyUpheld && !w.someCaseOpen()
}

// wasUpheld reports whether a person found a complaint about a payout justified.
func (w *world) wasUpheld(i int) bool {
	for e := w.last; e != nil; e = e.previous {
		resolved, ok := e.event.(domain.DisputeResolved)
		if ok && resolved.Payout == numbers[i] && resolved.Outcome == domain.DisputeUpheld && resolved.RepaidBy != domain.SideCustomer {
			return true
		}
	}
	return false
}

// checkSentences compares the sentence about each promise with the bank and with the list of unpaid customers.
func (w *world) checkSentences(seen map[string]bool) (wrong string) {
	for first := range w.count {
		if w.record(first) == nil {
			continue
		}
		summary := w.state.PromiseOf(w.record(first)).Summary(w.now)
		sentence := summaries.Sentence(summaries.Wire(summary), summaries.Wording{})
		var holds int64
		payments, listed, known := 0, false, true
		for _, p := range summary.Payouts {
			i := indexOf(p.No)
			listed, known = listed || w.listed(i), known && w.knowsTheTruth(i)
			if w.holds(i) {
				holds, payments = holds+w.left(i), payments+1
			}
		}
		says := func(words string) bool { return strings.Contains(sentence, words) }
		saysReceived := says("the customer received CNY") || says("paid the customer CNY")
		switch {
		case says("still owed") != listed:
			return "To do contradicts: " + sentence
		case !known:
			continue
		case summary.Received.Minor != holds, holds > 0 && !saysReceived, holds > 0 && says("received none"):
			return fmt.Sprintf("the customer holds %d: %s", holds, sentence)
		case says("more than once") != (payments > 1):
			return fmt.Sprintf("the customer holds %d payments: %s", payments, sentence)
		}
		seen[string(summary.Standing)] = true
		for _, p := range summary.Payouts {
			seen[string(p.Result)] = true
		}
	}
	return ""
}

// storedLog is a world's log in an event store.
type storedLog struct {
	eventstore.Store
	events []eventstore.Recorded
}

func (w *world) store(t *testing.T) (log storedLog) {
	var entries []*entry
	for e := w.last; e != nil; e = e.previous {
		entries = append(entries, e)
	}
	write := eventstore.Write{Stream: domain.MerchantStream("m1"), Expect: eventstore.At(-1)}
	for _, e := range slices.Backward(entries) {
		stored, err := domain.Encode(e.event, e.meta, int(e.index), int(e.ofCommand))
		if err != nil {
			t.Fatal(err)
		}
		write.Events = append(write.Events, eventstore.Event{
			ID: uuid.New(), Type: stored.Type, Version: stored.Version, RecordedAt: opening, Data: stored.Data, Meta: stored.Meta,
		})
	}
	store, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err == nil {
		_, err = store.Append(t.Context(), write)
	}
	if err != nil {
		t.Fatal(err)
	}
	log.Store = store
	for rec, err := range store.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		rec.Data, rec.Meta = slices.Clone(rec.Data), slices.Clone(rec.Meta)
		log.events = append(log.events, rec)
	}
	return log
}

// checkFolds compares each promise with what its own events say, which is all that evidence has.
func (w *world) checkFolds(log storedLog) (wrong string) {
	for i := range w.count {
		if w.record(i) == nil {
			continue
		}
		want := w.state.PromiseOf(w.record(i)).Summary(w.now)
		own := slices.DeleteFunc(slices.Clone(log.events), func(rec eventstore.Recorded) bool {
			return !slices.ContainsFunc(want.Payouts, func(p domain.PromisePayout) bool { return p.No == summaries.PayoutOf(&rec) })
		})
		got, err := summaries.Fold(numbers[i], own)
		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Sprintf("the events of P%d's promise: %v (-ledger +events):\n%s", i+1, err, diff)
		}
	}
	return ""
}

// checkConsumer follows the two recipes of docs/events.md. It closes the store.
func (w *world) checkConsumer(t *testing.T, log storedLog) (wrong string) {
	defer log.Close()
	describer, standings, net := published.New(log.Store, nil), map[string]domain.Standing{}, int64(0)
	for _, rec := range log.events {
		var e struct {
			Promise, Merged, NetAmount string
			Standing                   domain.Standing
		}
		attributes, err := describer.Attributes(t.Context(), &rec)
		if err == nil {
			err = json.Unmarshal(published.Extend([]byte(`{"":0}`), attributes), &e)
		}
		if err != nil {
			t.Fatal(err)
		}
		if e.Standing != "" {
			standings[e.Promise] = e.Standing
		}
		delete(standings, e.Merged)
		amount, negative := strings.CutPrefix(e.NetAmount, "-")
		moved, _ := domain.ParseMoney(amount, "CNY") // zero if there is none
		if negative {
			moved.Minor = -moved.Minor
		}
		net += moved.Minor
	}
	if spent := funds - w.state.Wallet.Available - w.state.Wallet.Held; net != spent {
		return fmt.Sprintf("the events add up to %d, and the wallet has spent %d", net, spent)
	}
	for i := range w.count {
		if w.record(i) == nil {
			continue
		}
		want := w.state.PromiseOf(w.record(i)).Summary(w.now)
		if standings[want.No] != want.Standing {
			return fmt.Sprintf("the consumer has P%d's promise as %q, and the ledger as %s", i+1, standings[want.No], want.Standing)
		}
		if want.No != numbers[i] && standings[numbers[i]] != "" {
			return fmt.Sprintf("the consumer has P%d as a promise of its own", i+1)
		}
	}
	return ""
}
