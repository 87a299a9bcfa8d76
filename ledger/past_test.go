package ledger

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestPast compares what merchants looked like at events and at times with a fold of the
// whole stream, while the log grows, over restarts, and after the log was another one.
func TestPast(t *testing.T) {
	const seed = 11
	random := rand.New(rand.NewPCG(seed, 1))
	log := projtest.NewLog()
	story, err := projtest.NewStory(seed, log, 2)
	if err != nil {
		t.Fatal(err)
	}
	fs := vfs.NewMem()
	open := func(store eventstore.Store) *Past {
		t.Helper()
		p := NewPast(store, fs, "/past")
		p.l.o.pointEvery, p.l.o.IdleRecords = 16, 8 // so that records leave memory all the time
		return p
	}
	p := open(log)
	told := 0
	for range 3 {
		if err := story.Play(150); err != nil {
			t.Fatal(err)
		}
		for _, m := range story.Merchants() {
			told += comparePast(t, p, log, domain.MerchantStream(m.ID), random)
		}
		if err := p.Close(); err != nil {
			t.Fatal(err)
		}
		p = open(log)
	}
	if told < 40 {
		t.Errorf("%d stories were compared, too few", told)
	}
	other := projtest.NewLog()
	again, err := projtest.NewStory(seed+1, other, 2)
	if err == nil {
		err = again.Play(300)
	}
	if err != nil {
		t.Fatal(err)
	}
	p = open(other)
	for _, m := range again.Merchants() {
		comparePast(t, p, other, domain.MerchantStream(m.ID), random)
	}
}

// The points that a working ledger records give what a fold of the whole stream gives, whether
// they are in memory or stored, and wherever snapshots and restarts cut them.
func TestPastOfLedger(t *testing.T) {
	h := &harness{t: t, fs: vfs.NewMem(), points: 64, idle: 8, every: 20}
	h.open()
	t.Cleanup(h.shut)
	h.merchant("m", 9_000_000_00, 1_000_00)
	stream, random, n := domain.MerchantStream("m"), rand.New(rand.NewPCG(3, 1)), 0
	for round := range 8 {
		n = h.manyPayouts(n, 5+random.IntN(20))
		h.do(payout("m", fmt.Sprint("open", round), 100))
		if round%2 == 0 {
			h.reopen()
		}
		refused := payout("m", fmt.Sprint("refused", round), 9_000_000_00) // reads records without changing them
		c := refused.Command.(domain.RequestPayout)
		c.OrderNo, c.Customer = "o0", &domain.Subject{Pseudonym: "c0"}
		refused.Command = c
		if receipt, err := h.Do(t.Context(), refused); err != nil || receipt.Refusal() == nil {
			t.Fatalf("not refused: %v", err)
		}
		p := h.past()
		if comparePast(t, p, h.store, stream, random); p.l.o.Snapshots != nil {
			t.Fatalf("round %d: the past folded the stream itself", round)
		}
	}

	h.reopen()
	snap, _, _, err := h.snaps.Load(stream)
	if err == nil {
		err = h.snaps.Put(stream, snap, []snapshot.Record{{Kind: partKind, ID: partName(256), Data: []byte("damaged point")}})
	}
	if err != nil {
		t.Fatal(err)
	}
	p := h.past()
	if comparePast(t, p, h.store, stream, random); p.l.o.Snapshots == nil {
		t.Error("a damaged point was not replaced")
	}
}

func TestReleasedPointsAreDeleted(t *testing.T) {
	h := newHarness(t)
	old, err := snapshot.Open(snapshot.Options{FS: h.fs, Dir: "/past/points", Shape: domain.Shape() + 1})
	if err == nil {
		err = errors.Join(old.Put("a point", snapshot.Snapshot{Generation: 1}, nil), old.Close())
	}
	if files, _ := h.fs.List("/past/points"); err != nil || len(files) == 0 {
		t.Fatalf("nothing was written: %v", err)
	}
	p := NewPast(h.store, h.fs, "/past")
	defer p.Close()
	p.Follow(h.Ledger)
	if files, err := h.fs.List("/past/points"); err != nil || len(files) > 0 {
		t.Errorf("%v are left: %v", files, err)
	}
}

func comparePast(t *testing.T, p *Past, log eventstore.Store, stream string, random *rand.Rand) (told int) {
	t.Helper()
	var events []eventstore.Recorded
	var times []time.Time
	steps := map[string][]int64{}
	for e, err := range log.ReadStream(t.Context(), stream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			t.Fatal(err)
		}
		e.Data, e.Meta = slices.Clone(e.Data), slices.Clone(e.Meta)
		events = append(events, e)
		meta, _, err := domain.DecodeMeta(e.Meta)
		if err != nil {
			t.Fatal(err)
		}
		times = append(times, meta.EffectiveAt)
		if no, err := domain.PayoutOf(e.Data); err == nil && no != "" { // its breaks too
			steps[no] = append(steps[no], e.Revision)
		}
	}
	for no, revisions := range steps {
		if events[revisions[0]].Type == "CommandRefused" || random.IntN(4) > 0 {
			continue // no payout at all, or not this time
		}
		want, err := replay.Tell(no, []replay.Stretch{{Events: events}}, replay.Options{})
		if err != nil {
			t.Fatal(err)
		}
		teller := replay.NewTeller(no, replay.Options{})
		if err := p.Visit(t.Context(), stream, revisions, teller.Fold); err != nil {
			t.Fatal(err)
		}
		got, err := teller.Story()
		if err != nil {
			t.Fatal(err)
		}
		for i := range got.Steps {
			got.Steps[i].Since = 0
		}
		if diff := cmp.Diff(asText(t, want), asText(t, got)); diff != "" {
			t.Fatalf("%s of %s (-whole stream +from points):\n%s", no, stream, diff)
		}
		told++
	}
	for range 20 {
		at := times[random.IntN(len(times))].Add(time.Duration(random.IntN(3)-1) * time.Second)
		want := domain.NewMerchant("")
		want.ID, _ = domain.MerchantOfStream(stream)
		f := &folder{}
		for i := range events {
			if !times[i].After(at) {
				if err := f.apply(want, &events[i]); err != nil {
					t.Fatal(err)
				}
			}
		}
		got, err := p.At(t.Context(), stream, at)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range []*domain.Merchant{got, want} {
			m.Orders, m.Customers, m.Bookings, m.Statements, m.Disputes = nil, nil, nil, nil, nil
			maps.DeleteFunc(m.Payouts, func(_ string, p *domain.Payout) bool { return !p.IsOpen() })
			if len(m.Payouts) == 0 {
				m.Payouts = nil
			}
		}
		if diff := cmp.Diff(asText(t, want), asText(t, got)); diff != "" {
			t.Fatalf("%s at %s (-whole stream +from points):\n%s", stream, at, diff)
		}
	}
	return told
}

func asText(t *testing.T, v any) string {
	t.Helper()
	b, err := json.MarshalIndent(v, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
