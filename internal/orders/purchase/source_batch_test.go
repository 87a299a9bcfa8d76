package purchase_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func TestBatchFetchesEachOrderOnce(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller()
	s.connect(responses{"A": order("A"), "DOWN": errOutage})
	batch := s.Prefetch(w.ctx, s.merchant, []string{"A", "A", "DOWN", "UNKNOWN"})
	for no, want := range map[string]string{"A": "A", "DOWN": "unavailable", "UNKNOWN": ""} {
		facts, err := s.LookUp(batch, s.merchant, no)
		expect(t, no, outcome(facts, err), want)
		if facts != nil {
			expect(t, no+", source", facts.Source, sourceHost)
		}
	}
	slices.Sort(s.asked)
	expect(t, "calls", s.calls(), "A DOWN UNKNOWN")
}

func TestBatchStopsAskingASlowSource(t *testing.T) {
	t.Parallel()
	file := open(t).file()
	synctest.Test(t, func(t *testing.T) {
		slow := func(context.Context, string, string) (*types.OrderPut, error) {
			<-time.After(3 * time.Second)
			return nil, nil
		}
		registry := purchase.Registry{
			Finder: purchase.Finder{Orders: file}, Clock: clock.NewManual(today),
			SourceOf: func(string) (purchase.Source, error) { return purchase.Source{Order: slow}, nil },
		}
		var numbers []string
		for i := range 100 {
			numbers = append(numbers, fmt.Sprint(i))
		}
		batch := registry.Prefetch(t.Context(), "m1", numbers)
		expect(t, "the first row", outcome(registry.LookUp(batch, "m1", "0")), "")
		expect(t, "the last row", outcome(registry.LookUp(batch, "m1", "99")), "unavailable")
	})
}
