package bench_test

import (
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// BenchmarkTreeCost is what hashing and signing the log takes from the rate of durable
// payouts: the same requests without it, and with all of them covered by a checkpoint in the
// end. A payout has two events here.
func BenchmarkTreeCost(b *testing.B) {
	const merchants, batch = 100, 500
	for _, with := range []bool{false, true} {
		name := map[bool]string{false: "without", true: "with"}[with]
		b.Run(name, func(b *testing.B) {
			dir := b.TempDir()
			r, err := bench.OpenRig(b.Context(), bench.RigOptions{Dir: dir, Merchants: merchants})
			if err != nil {
				b.Fatal(err)
			}
			defer r.Close()
			signed, err := audit.Open(b.Context(), audit.Options{Store: r.Store, FS: vfs.OS, Dir: dir + "/checkpoints", Tree: dir + "/merkle", Key: newKey(b)})
			if err != nil {
				b.Fatal(err)
			}
			defer signed.Leave()
			p := bench.NewPayouts(r, merchants, 1)
			requests := make([]ledger.Request, batch)
			payouts := 0
			cpu := bench.CPUTime()
			for b.Loop() {
				for i := range requests {
					requests[i] = p.Next(0)
				}
				for _, res := range r.DoBatch(b.Context(), requests) {
					if res.Err != nil || res.Receipt.Refusal() != nil {
						b.Fatal(res.Err, res.Receipt.Refusal())
					}
				}
				if payouts += batch; with && payouts%(100*batch) == 0 { // as SignEvents has it
					if _, err := signed.Sign(b.Context()); err != nil {
						b.Fatal(err)
					}
				}
			}
			if with {
				if _, err := signed.Sign(b.Context()); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64((bench.CPUTime()-cpu).Microseconds())/float64(payouts), "cpu-us/payout")
			b.ReportMetric(float64(payouts)/b.Elapsed().Seconds(), "payouts/s")
		})
	}
}
