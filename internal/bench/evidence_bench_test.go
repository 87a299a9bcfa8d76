package bench_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/dispute/evidence"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// paid is a payout with the places of its events.
type paid = evidence.Payout

// samplePayouts brings exempt payouts, of four events each, through a ledger until it has so
// many events, and returns some of them, spread over all.
func samplePayouts(b *testing.B, r *bench.Rig, events, merchants int) (some []paid) {
	b.Helper()
	const batch = 500
	p := bench.NewPayouts(r, merchants, 1)
	processor := domain.Actor{Role: domain.RoleProcessor}
	every := max(1, events/4/batch/100)
	for n := range events / 4 / batch {
		requests := make([]ledger.Request, batch)
		all := make([]paid, batch)
		do := func() {
			for i, res := range r.DoBatch(b.Context(), requests) {
				if res.Err != nil || res.Receipt.Refusal() != nil {
					b.Fatal(res.Err, res.Receipt.Refusal())
				}
				if all[i].No == "" {
					all[i].No, all[i].Stream = res.Receipt.Payout(), domain.MerchantStream(res.Receipt.Merchant)
				}
				for rev := res.Receipt.First; rev <= res.Receipt.Last; rev++ {
					all[i].Revisions = append(all[i].Revisions, rev)
				}
			}
		}
		for i := range requests {
			requests[i] = p.Next(0)
		}
		do()
		for _, command := range []func(no string) domain.Command{
			func(no string) domain.Command { return domain.SubmitPayout{Payout: no, Rail: "sandbox"} },
			func(no string) domain.Command { return domain.RecordPaid{Payout: no, RailID: "SBX-0000000001"} },
		} {
			for i := range all {
				c := command(all[i].No)
				requests[i] = ledger.Request{Merchant: requests[i].Merchant, Key: fmt.Sprintf("%T:%s", c, all[i].No), Actor: processor, Command: c}
			}
			do()
		}
		if n%every == 0 {
			some = append(some, all[n%batch])
		}
	}
	return some
}

// BenchmarkBundle makes and checks the evidence of payouts among many events: 100,000, or
// AMENDS_EVENTS. All that grows with the log is in it but the look-up of the payout's record.
func BenchmarkBundle(b *testing.B) {
	events := 100_000
	if s := os.Getenv("AMENDS_EVENTS"); s != "" {
		events, _ = strconv.Atoi(s)
	}
	const merchants = 50 // of 2,000 events each, and more
	dir := b.TempDir()
	r, err := bench.OpenRig(b.Context(), bench.RigOptions{Dir: dir, Merchants: merchants})
	if err != nil {
		b.Fatal(err)
	}
	defer r.Close()
	some := samplePayouts(b, r, events, merchants)
	key := newKey(b)
	signed, err := audit.Open(b.Context(), audit.Options{Store: r.Store, FS: vfs.OS, Dir: dir + "/checkpoints", Tree: dir + "/merkle", Key: key})
	if err == nil {
		_, err = signed.Sign(b.Context())
	}
	if err != nil {
		b.Fatal(err)
	}
	defer signed.Leave()
	past := ledger.NewPast(r.Store, vfs.OS, dir+"/past")
	defer past.Close()
	from := evidence.Source{Store: r.Store, Past: past, Signed: signed}
	file := func(p paid) []byte {
		p.MadeAt, p.Release = time.Now(), "bench"
		made, err := from.Bundle(b.Context(), p)
		if err != nil {
			b.Fatal(err)
		}
		sealed, err := made.Seal(key)
		if err != nil {
			b.Fatal(err)
		}
		return sealed
	}
	for _, p := range some { // the first question about a merchant makes its past
		file(p)
	}
	b.Run("make", func(b *testing.B) {
		var took []time.Duration
		cpu := bench.CPUTime()
		for i := 0; b.Loop(); i++ {
			began := time.Now()
			file(some[i%len(some)])
			took = append(took, time.Since(began))
		}
		b.ReportMetric(float64((bench.CPUTime()-cpu).Microseconds())/1000/float64(len(took)), "cpu-ms/op")
		slices.Sort(took)
		b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
	})
	b.Run("verify", func(b *testing.B) {
		f := file(some[len(some)/2])
		b.SetBytes(int64(len(f)))
		for b.Loop() {
			verify(b, f, key.Public)
		}
	})
	b.Run("verify-1000-events", func(b *testing.B) {
		whole := some[0]
		for _, p := range some {
			if last := p.Revisions[len(p.Revisions)-1]; last >= 1000 && last < evidence.WholeAtMost {
				whole = p
				break
			}
		}
		whole.Whole = true
		f := file(whole)
		var n int
		for b.Loop() {
			n = verify(b, f, key.Public)
		}
		b.ReportMetric(float64(n), "events")
	})
}

func verify(b *testing.B, file []byte, key audit.Public) int {
	b.Helper()
	made, err := bundle.Open(file, key)
	if err != nil {
		b.Fatal(err)
	}
	c, err := made.Check()
	if err != nil || c.Story.Story == nil {
		b.Fatal(err, c.Story.Why)
	}
	return c.Events
}

func newKey(b *testing.B) *audit.Key {
	b.Helper()
	secret, err := audit.NewKey(rand.NewChaCha8([32]byte{1}))
	if err != nil {
		b.Fatal(err)
	}
	key, err := audit.ParseKey(secret)
	if err != nil {
		b.Fatal(err)
	}
	return key
}
