package domain

import (
	"errors"
	"slices"
	"testing"
)

// evictAll leaves only open records in the memory of w.cold.
func (w *world) evictAll() {
	for w.cold.Idle() > 0 {
		w.cold.Retire(100)
	}
}

// The other payout of the order is named by no hint, and its customer never got the money.
func TestLateProofAfterARestart(t *testing.T) {
	w := newChainWorld(t, Policy{})
	failed := w.payoutIn("failed")
	misdirected := w.payoutIn("paid", ofAmount(6), forReason(ReasonQuality))
	w.do(OpenDispute{Payout: misdirected, Kind: DisputeWrongPayee}, byPlatform)
	w.do(ResolveDispute{Payout: misdirected, Dispute: DisputeID(misdirected, 1), Outcome: DisputeUpheld}, byPlatform)
	w.evictAll()

	w.do(RecordPaid{Payout: failed, Evidence: "a letter from the bank"}, byPlatform)

	for _, b := range w.cold.Breaks {
		if b.Kind != BreakPaidAfterFailed {
			t.Errorf("break %s is open", b.Kind)
		}
	}
}

func TestWithRecords(t *testing.T) {
	setUp := func(t *testing.T) (*world, string) {
		w := newWorld(t)
		w.open(Policy{}, "100.00")
		no, _ := w.request("p1", byOwner, w.terms("5.00"))
		w.pay(no)
		w.evictAll()
		return w, no
	}

	t.Run("loads each key once, also behind a panic", func(t *testing.T) {
		w, no := setUp(t)
		var loaded []ColdKey
		load := func(k ColdKey) error {
			loaded = append(loaded, k)
			return w.load(k)
		}
		count := 0
		err := w.cold.WithRecords(nil, load, func() {
			w.cold.findBooking("none")
			count = w.cold.findOrder(w.cold.findPayout(no).Order).Count
		})
		want := []ColdKey{{ColdBooking, "none"}, {ColdPayout, no}, {ColdOrder, "O1"}}
		if err != nil || count != 1 || !slices.Equal(loaded, want) {
			t.Errorf("error %v, count %d, loaded %v", err, count, loaded)
		}
	})

	t.Run("a hint saves attempts", func(t *testing.T) {
		w, no := setUp(t)
		c, attempts := OpenDispute{Payout: no}, 0
		err := w.cold.WithRecords(c, w.load, func() {
			attempts++
			w.cold.findOrder(w.cold.findPayout(no).Order)
		})
		if err != nil || attempts != 1 {
			t.Errorf("error %v after %d attempts", err, attempts)
		}
	})

	t.Run("returns the error of a load", func(t *testing.T) {
		w, no := setUp(t)
		broken := errors.New("broken")
		err := w.cold.WithRecords(nil, func(ColdKey) error { return broken }, func() { w.cold.findPayout(no) })
		if !errors.Is(err, broken) {
			t.Errorf("error %v", err)
		}
	})

	t.Run("passes on a panic that no record explains", func(t *testing.T) {
		w, _ := setUp(t)
		defer func() {
			if p := recover(); p != "bug" {
				t.Errorf("recovered %v", p)
			}
		}()
		_ = w.cold.WithRecords(nil, w.load, func() {
			w.cold.findPayout("none")
			panic("bug")
		})
	})
}
