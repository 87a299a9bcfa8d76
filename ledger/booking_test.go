package ledger

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// A reference that was booked is answered with its first booking under any key, also when
// it left memory long ago and when the ledger was opened anew, and counts once.
func TestReferenceCountsOnce(t *testing.T) {
	h := &harness{t: t, fs: vfs.NewMem(), idle: 1, every: 2, snapBytes: 1 << 20}
	h.open()
	t.Cleanup(h.shut)
	h.merchant("m", 1_000_00, 0)
	credit := func(key, reference string, minor int64) Request {
		return Request{Merchant: "m", Key: key, Actor: platform, EffectiveAt: day(2), Command: domain.CreditWallet{Money: cny(minor), Reference: reference}}
	}
	first := h.do(credit("a", "bank-7", 50_00))
	again := func(when, key string) {
		t.Helper()
		got := h.do(credit(key, "bank-7", 50_00))
		want := first
		want.Repeated = true
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s:\n%s", when, diff)
		}
		other, err := h.Do(t.Context(), credit(key+"-other", "bank-7", 60_00))
		if no := other.Refusal(); err != nil || no == nil || no.Outcome() != domain.RuleReferenceBooked {
			t.Errorf("%s: another amount: %+v, %v", when, no, err)
		}
		other, err = h.Do(t.Context(), credit(key+"-case", "BANK-7", 50_00))
		if no := other.Refusal(); err != nil || no == nil || no.Outcome() != domain.RuleReferenceCaseDiffers {
			t.Errorf("%s: another spelling: %+v, %v", when, no, err)
		}
	}
	again("at once", "b")
	for _, n := range []string{"1", "2", "3", "4", "5"} {
		h.do(credit("more-"+n, "more-"+n, 1_00))
	}
	if err := h.View(t.Context(), "m", func(m *domain.Merchant) {
		if len(m.Bookings) > 4 {
			t.Errorf("%d references stay in memory", len(m.Bookings))
		}
	}); err != nil {
		t.Fatal(err)
	}
	again("later", "c")
	h.reopen()
	again("opened anew", "d")
	if got := h.wallet("m"); got.Credited != 1_055_00 {
		t.Errorf("%d are credited", got.Credited)
	}
}
