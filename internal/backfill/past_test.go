package backfill

import (
	"encoding/json"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// answer is what the ledger said of a merchant while it worked.
type answer struct {
	merchant string
	said     replay.Moment
}

// ask asks the ledger about two merchants after each row of a run, so that the number of answers
// does not depend on its speed. The function that it returns gives the answers.
func ask(t *testing.T, h *harness, merchants []string) func() []answer {
	var mu sync.Mutex
	var all []answer
	last := map[string]int64{} // revisions that merchants were at
	h.Progress = func(done int) {
		for _, merchant := range []string{"United Kingdom", merchants[done%len(merchants)]} { // most of the year is in the first
			if err := h.Ledger.View(t.Context(), merchant, func(m *domain.Merchant) {
				mu.Lock()
				defer mu.Unlock()
				if zone, err := time.LoadLocation(m.Profile.Zone); err == nil && m.Registered && m.Rev != last[merchant] {
					last[merchant] = m.Rev
					all = append(all, answer{merchant, replay.MomentOf(m, m.At, zone)})
				}
			}); err != nil {
				t.Error(err)
			}
		}
	}
	return func() []answer { return all }
}

// compareAnswers looks into the past at the times of up to a thousand answers, drawn at random.
// An answer in the middle of an instant is left out: its time names the end of that instant.
func compareAnswers(t *testing.T, h *harness, asked []answer) {
	t.Helper()
	const enough = 1000
	past := ledger.NewPast(h.Store, vfs.NewMem(), "/past")
	defer past.Close()
	rand.New(rand.NewPCG(3, 4)).Shuffle(len(asked), func(i, j int) { asked[i], asked[j] = asked[j], asked[i] })
	compared, moments := 0, map[string]bool{}
	for _, a := range asked {
		if compared == enough {
			break
		}
		stream := domain.MerchantStream(a.merchant)
		middle := false
		for e, err := range h.Store.ReadStream(t.Context(), stream, a.said.Revision+1, eventstore.ReadOptions{Limit: 1}) {
			if err != nil {
				t.Fatal(err)
			}
			meta, _, err := domain.DecodeMeta(e.Meta)
			if err != nil {
				t.Fatal(err)
			}
			middle = !meta.EffectiveAt.After(a.said.At)
		}
		if middle {
			continue
		}
		m, err := past.At(t.Context(), stream, a.said.At)
		if err != nil {
			t.Fatal(err)
		}
		zone, err := time.LoadLocation(m.Profile.Zone)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(asText(t, a.said), asText(t, replay.MomentOf(m, a.said.At, zone))); diff != "" {
			t.Fatalf("%s at %s (-live +past):\n%s", a.merchant, a.said.At, diff)
		}
		compared++
		moments[a.merchant+a.said.At.String()] = true // two answers may be of one instant
	}
	t.Logf("%d of %d answers compared, of %d moments", compared, len(asked), len(moments))
	if compared < enough || len(moments) < enough*9/10 {
		t.Errorf("%d answers of %d moments were compared: too few", compared, len(moments))
	}
}

func asText(t *testing.T, v any) string {
	t.Helper()
	b, err := json.MarshalIndent(v, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
