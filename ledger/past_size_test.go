package ledger

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// The first history of a payout reads a bounded number of events while its merchant's stream grows
// tenfold, after a load and after a restore.
func TestPastOfManyEvents(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short there are no many events")
	}
	h, log := countingHarness(t)
	stream, payouts, most := domain.MerchantStream("m"), 0, map[string]int64{}
	for _, size := range []int64{manyEvents() / 10, manyEvents()} {
		for h.head(stream) < size {
			payouts = h.manyPayouts(payouts, 128)
		}
		// The worst case: just before the last point.
		no, revisions := somePayout(t, h.store, stream, size/pointEvery*pointEvery-500)
		for _, after := range []string{"load", "restore"} {
			if after == "restore" {
				h.restore()
			}
			log.read.Store(0)
			tellPaid(t, h.past(), no, revisions)
			read := log.read.Load()
			t.Logf("%d events, after a %s: %d read", size, after, read)
			if most[after] == 0 {
				most[after] = 2 * read
			}
			if read == 0 || read > min(most[after], pointEvery+PastEvery) {
				t.Errorf("after a %s, the first history among %d events reads %d", after, size, read)
			}
		}
	}
}

// readCounter counts the events that are read from streams.
type readCounter struct {
	eventstore.Store
	read atomic.Int64
}

func (c *readCounter) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for e, err := range c.Store.ReadStream(ctx, stream, from, o) {
			if c.read.Add(1); !yield(e, err) {
				return
			}
		}
	}
}

func countingHarness(t testing.TB) (*harness, *readCounter) {
	log := &readCounter{}
	h := &harness{t: t, fs: vfs.NewMem(), wrap: func(s eventstore.Store) eventstore.Store { log.Store = s; return log }}
	h.open()
	t.Cleanup(h.shut)
	h.merchant("m", 9_000_000_000_00, 1_000_00)
	return h, log
}

// past returns a new Past, without files, that follows the ledger.
func (h *harness) past() *Past {
	p := NewPast(h.store, vfs.NewMem(), "/past")
	p.l.o.pointEvery = h.points
	p.Follow(h.Ledger)
	h.t.Cleanup(func() { _ = p.Close() })
	return p
}

// restore restarts the ledger with only the snapshot of merchant m that a restore builds.
func (h *harness) restore() {
	h.reopen()
	if err := errors.Join(h.snaps.Drop(domain.MerchantStream("m")), buildSnapshots(h.t.Context(), h.store, h.snaps)); err != nil {
		h.t.Fatal(err)
	}
	h.reopen()
}

func tellPaid(t testing.TB, past *Past, no string, revisions []int64) {
	t.Helper()
	teller := replay.NewTeller(no, replay.Options{})
	if err := past.Visit(t.Context(), domain.MerchantStream("m"), revisions, teller.Fold); err != nil {
		t.Fatal(err)
	}
	story, err := teller.Story()
	if err != nil || story.State != domain.Paid || len(story.Steps) != len(revisions) {
		t.Fatalf("%s: %+v, %v", no, story, err)
	}
	for _, step := range story.Steps {
		if want := step.Revision / PastEvery * PastEvery; step.Since != want {
			t.Errorf("revision %d is since %d, want %d", step.Revision, step.Since, want)
		}
	}
}

// BenchmarkPastOfManyEvents is the latency of a payout's history in a long stream.
func BenchmarkPastOfManyEvents(b *testing.B) {
	h, _ := countingHarness(b)
	stream, past, random := domain.MerchantStream("m"), h.past(), rand.New(rand.NewPCG(1, 1))
	for n := 0; h.head(stream) < manyEvents(); {
		n = h.manyPayouts(n, 1000)
	}
	var latencies []time.Duration
	for b.Loop() {
		no, revisions := somePayout(b, h.store, stream, random.Int64N(manyEvents()-10))
		began := time.Now()
		tellPaid(b, past, no, revisions)
		latencies = append(latencies, time.Since(began))
	}
	slices.Sort(latencies)
	b.ReportMetric(latencies[len(latencies)/2].Seconds()*1000, "median-ms")
	b.ReportMetric(latencies[len(latencies)*99/100].Seconds()*1000, "p99-ms")
}

// manyEvents is the length of a long stream: a million with AMENDS_TORTURE=1.
func manyEvents() int64 {
	share, _ := strconv.ParseFloat(os.Getenv("AMENDS_TORTURE"), 64) // unset is 0
	return max(20*pointEvery, int64(1_000_000*share))
}

// manyPayouts pays n payouts behind those that there are, a thousand at a time on their way:
// the steps of each are thousands of events apart.
func (h *harness) manyPayouts(from, n int) int {
	h.t.Helper()
	ctx := context.Background()
	give := func(commands func(i int) Request) []Result {
		rs := make([]Request, n)
		for i := range rs {
			rs[i] = commands(from + i)
			rs[i].Merchant = "m"
		}
		out := h.DoBatch(ctx, rs)
		for i := range out {
			if err := out[i].Err; err != nil || out[i].Receipt.Refusal() != nil {
				h.t.Fatalf("%s: %v %v", rs[i].Key, err, out[i].Receipt.Refusal())
			}
		}
		return out
	}
	asked := give(func(i int) Request {
		r := payout("m", fmt.Sprint("p", i), int64(100+i%900))
		c := r.Command.(domain.RequestPayout)
		c.OrderNo, c.Customer = fmt.Sprint("o", i*7%(i+100)), &domain.Subject{Pseudonym: fmt.Sprint("c", i*13%(i/3+50))}
		r.Command = c
		return r
	})
	no := func(i int) string { return asked[i-from].Receipt.Payout() }
	give(func(i int) Request {
		return Request{Key: fmt.Sprint("s", i), Actor: domain.Actor{Role: domain.RoleProcessor}, EffectiveAt: day(1), Command: domain.SubmitPayout{Payout: no(i), Rail: "r"}}
	})
	give(func(i int) Request {
		return Request{Key: fmt.Sprint("d", i), Actor: domain.Actor{Role: domain.RoleProcessor}, EffectiveAt: day(1), Command: domain.RecordPaid{Payout: no(i), Money: cny(int64(100 + i%900)), Rail: "r", RailID: fmt.Sprint("x", i)}}
	})
	return from + n
}

// somePayout is the payout of an event at or behind a revision, with the revisions of its events.
func somePayout(t testing.TB, store eventstore.Store, stream string, from int64) (no string, revisions []int64) {
	t.Helper()
	for back := from; len(revisions) < 4; { // requested, authorised, submitted, paid
		revisions = revisions[:0]
		for e, err := range store.ReadStream(t.Context(), stream, max(back-6000, 0), eventstore.ReadOptions{Limit: 12_000}) {
			if err != nil {
				t.Fatal(err)
			}
			if no == "" && e.Revision >= back && e.Type == "PayoutRequested" {
				no, _ = domain.PayoutOf(e.Data)
			}
			if no != "" && replay.IsStep(&e, no) {
				revisions = append(revisions, e.Revision)
			}
		}
		if len(revisions) < 4 {
			no, back = "", max(back-3000, 0)
		}
	}
	return no, revisions
}
