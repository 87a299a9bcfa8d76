package bench_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

var (
	merchantCounts = []int{1, 10_000}
	callers        = []int{1, 64, 1024}
)

// rig is a ledger on the disk or, to see what the processor alone does, on files in
// memory, and payouts to ask it for.
func rig(b *testing.B, fs vfs.FS, merchants, callers int) (*bench.Rig, *bench.Payouts) {
	b.Helper()
	dir := "/bench"
	if fs == vfs.OS {
		dir = b.TempDir()
	}
	r, err := bench.OpenRig(context.Background(), bench.RigOptions{Dir: dir, FS: fs, Merchants: merchants})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		if err := r.Close(); err != nil {
			b.Error(err)
		}
	})
	return r, bench.NewPayouts(r, merchants, callers)
}

// BenchmarkRequestPayout measures durable payouts on the exempt path with every rule
// on: all are accepted, every tenth goes to a new customer.
func BenchmarkRequestPayout(b *testing.B) {
	for _, where := range []string{"disk", "memory"} {
		for _, merchants := range merchantCounts {
			for _, n := range callers {
				b.Run(fmt.Sprintf("%s/merchants=%d/callers=%d", where, merchants, n), func(b *testing.B) {
					var fs vfs.FS = vfs.OS
					if where == "memory" {
						fs = vfs.NewMem()
					}
					_, p := rig(b, fs, merchants, n)
					b.ReportAllocs()
					b.ResetTimer()
					cpu := bench.CPUTime()
					ask(b, p, n)
					b.ReportMetric(float64((bench.CPUTime()-cpu).Nanoseconds())/float64(b.N), "cpu-ns/op")
					b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "payouts/s")
				})
			}
		}
	}
}

// ask lets n callers ask for b.N payouts.
func ask(b *testing.B, p *bench.Payouts, n int) {
	var next atomic.Int64
	var wg sync.WaitGroup
	for caller := range n {
		wg.Go(func() {
			for call := 0; next.Add(1) <= int64(b.N); call++ {
				if err := p.Do(caller, call); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
}

const (
	// rounds of a comparison, each of ours beside each of the ceiling: the median of
	// their ratios does not depend on who else used the machine in one of them.
	rounds    = 5
	roundTime = 700 * time.Millisecond
)

// BenchmarkShareOfCeiling measures payouts against a group commit of the same bytes,
// and one caller against a single append. Run it with -benchtime 1x.
func BenchmarkShareOfCeiling(b *testing.B) {
	for _, merchants := range merchantCounts {
		for _, n := range callers {
			b.Run(fmt.Sprintf("merchants=%d/callers=%d", merchants, n), func(b *testing.B) {
				_, p := rig(b, vfs.OS, merchants, n)
				bytes, err := p.Bytes(context.Background())
				if err != nil {
					b.Fatal(err)
				}
				disk, err := bench.OpenDisk(b.TempDir())
				if err != nil {
					b.Fatal(err)
				}
				defer disk.Close()
				var ours, ceiling, share, cpu, times []float64
				for range rounds {
					c, err := disk.Single(bytes, roundTime)
					if n > 1 {
						c, err = disk.GroupCommit(n, bytes, roundTime)
					}
					if err != nil {
						b.Fatal(err)
					}
					r, err := bench.Run(n, roundTime, p.Do)
					if err != nil {
						b.Fatal(err)
					}
					ours, ceiling = append(ours, r.PerSecond()), append(ceiling, c.PerSecond())
					share = append(share, 100*r.PerSecond()/c.PerSecond())
					cpu = append(cpu, float64(r.CPUPerAck().Nanoseconds()))
					times = append(times, float64(r.CPUPerAck())/float64(c.CPUPerAck()))
				}
				b.ReportMetric(median(ours), "payouts/s")
				b.ReportMetric(median(ceiling), "ceiling/s")
				b.ReportMetric(median(share), "%ceiling")
				b.ReportMetric(median(cpu), "cpu-ns/op")
				b.ReportMetric(median(times), "×ceiling-cpu")
				b.ReportMetric(float64(bytes), "B/payout")
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}

func median(of []float64) float64 {
	slices.Sort(of)
	return of[len(of)/2]
}

// BenchmarkFoldAll measures how many events a second become states again, checksums
// verified. The log has payouts of 100 merchants.
func BenchmarkFoldAll(b *testing.B) {
	const events = 400_000
	r, err := bench.OpenRig(context.Background(), bench.RigOptions{Dir: b.TempDir(), Merchants: 100})
	if err != nil {
		b.Fatal(err)
	}
	defer r.Close()
	p := bench.NewPayouts(r, 100, 256)
	for r.Appended() < events {
		if _, err := bench.Run(256, 100*time.Millisecond, p.Do); err != nil {
			b.Fatal(err)
		}
	}
	for _, workers := range []int{1, 2} {
		b.Run(fmt.Sprintf("workers=%d", workers), func(b *testing.B) {
			var n, folded int64
			b.ReportAllocs()
			cpu := bench.CPUTime()
			for b.Loop() {
				n, err = ledger.FoldAll(context.Background(), r.Store, workers, func(stream string, m *domain.Merchant) error { return nil })
				if err != nil {
					b.Fatal(err)
				}
				folded += n
			}
			b.ReportMetric(float64((bench.CPUTime()-cpu).Nanoseconds())/float64(folded), "cpu-ns/event")
			b.ReportMetric(float64(folded)/b.Elapsed().Seconds(), "events/s")
		})
	}
}
