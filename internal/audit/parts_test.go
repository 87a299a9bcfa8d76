package audit_test

import (
	"context"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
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

// countedReads counts the readings of a whole log.
type countedReads struct {
	*events
	n int
}

func (c *countedReads) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	c.n++
	return c.events.ReadAll(ctx, after, f, limit)
}

func TestPartsReadTheLogAgainOnlyWithoutTemporaryFiles(t *testing.T) {
	log, temp := story(t, 1, 400), t.TempDir()
	want, err := audit.Check(t.Context(), log, audit.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for dir, readings := range map[string]int{temp: 1, filepath.Join(temp, "missing"): 3} {
		t.Setenv("TMPDIR", dir)
		store := &countedReads{events: log}
		got, err := audit.Check(t.Context(), store, audit.CheckOptions{Expect: longLog})
		if diff := cmp.Diff(want, got); diff != "" || err != nil || store.n != readings {
			t.Errorf("%d readings, want %d; %v (-one part +three):\n%s", store.n, readings, err, diff)
		}
	}
	if left, err := os.ReadDir(temp); err != nil || len(left) != 0 {
		t.Errorf("temporary files are left: %v, %v", left, err)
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
