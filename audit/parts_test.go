package audit_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// longLog makes a check divide the merchants into three parts.
const longLog = 2_000_000

func TestPartsFindWhatOneReadingFinds(t *testing.T) {
	good := story(t, 1, 400)
	book := bookOf(t, good)
	rail := railOf(book)
	damaged := &events{all: slices.Clone(good.all)}
	for i, e := range damaged.all {
		switch body, _ := domain.Decode(e.Type, e.Version, e.Data); v := body.(type) {
		case domain.PayoutSubmitted:
			rail.Name = v.Rail
		case domain.PayoutAuthorized:
			damaged.all[i].Type = "PayoutTeleported"
		}
	}
	for _, log := range []*events{good, damaged} {
		want, err := audit.Check(t.Context(), atLevel(4, log), audit.CheckOptions{Rail: rail})
		if err != nil || want.Merchants != 3 || want.Good() != (log == good) {
			t.Fatalf("in one reading: %+v, %v", want, err)
		}
		got, err := audit.Check(t.Context(), atLevel(4, log), audit.CheckOptions{Rail: rail, Expect: longLog})
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("%v (-one reading +parts):\n%s", err, diff)
		}
	}
}

// A later part is read when the level's event is already known.
func TestLevelHoldsFromItsPositionInEveryPart(t *testing.T) {
	w := newTale()
	w.exempt(boss, "P1", "5.00", "")
	w.say("platform", "PolicyAdopted", `{"name":"p","version":3,"policy":{"wallet_required":true}}`)
	w.submit("P1", "5.00")
	other := w.all[0]
	other.Stream, other.ID[0] = domain.MerchantStream("first"), ^other.ID[0]
	raised := atLevel(4, &events{}).all[0]
	for want, all := range [][]eventstore.Recorded{
		slices.Concat([]eventstore.Recorded{other}, w.all, []eventstore.Recorded{raised}),
		slices.Concat([]eventstore.Recorded{other, raised}, w.all),
	} {
		for i := range all {
			all[i].Position, all[i].RecordedAt = eventstore.Position(i+1), raised.RecordedAt
		}
		found, err := audit.Check(t.Context(), &events{all: all}, audit.CheckOptions{Expect: longLog})
		if err != nil || len(found.First) != want {
			t.Errorf("found %v, %v; want %d violations", found.First, err, want)
		}
	}
}
