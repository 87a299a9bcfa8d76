package bench

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/projections"
)

// BenchmarkViewCommit measures what the number of merchants adds to a commit of the views in
// SQLite. Nothing else runs meanwhile, so the CPU time is the views' alone.
func BenchmarkViewCommit(b *testing.B) {
	const existing, payouts = 30_000, 1_000
	for _, merchants := range []int{1, serviceWallets} {
		b.Run(fmt.Sprint("merchants=", merchants), func(b *testing.B) {
			must := func(err error) {
				b.Helper()
				if err != nil {
					b.Fatal(err)
				}
			}
			rig, err := OpenRig(b.Context(), RigOptions{Dir: b.TempDir(), Merchants: merchants})
			must(err)
			defer rig.Close()
			db, err := projections.OpenSQLite(filepath.Join(b.TempDir(), "views.db"), projections.Options{})
			must(err)
			defer db.Close()
			load := NewPayouts(rig, merchants, 1)
			must(load.Fill(b.Context(), existing))
			runner, err := projections.NewRunner(rig.Store, db, node.Views(), projections.RunnerOptions{Gather: time.Hour}) // it commits for readers only
			must(err)
			ctx, stop := context.WithCancel(b.Context())
			ended := make(chan error, 1)
			go func() { ended <- runner.Run(ctx) }()
			defer func() { stop(); must(<-ended) }()
			commit := func() {
				tail, err := rig.Store.Tail(ctx)
				must(err)
				must(runner.WaitFor(ctx, tail))
			}
			commit()
			var used time.Duration
			for b.Loop() {
				b.StopTimer()
				must(load.Fill(ctx, payouts))
				b.StartTimer()
				before := CPUTime()
				commit()
				used += CPUTime() - before
			}
			b.ReportMetric(microseconds(used)/float64(b.N*payouts), "cpu-µs/payout")
		})
	}
}
