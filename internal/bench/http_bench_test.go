package bench

import (
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/server/tune"
)

// BenchmarkHTTP is for profiles of what http_64 measures. The client is
// in the figures, and the process is tuned as amends serve is, but for the processors:
// let -cpu be two more than there are.
func BenchmarkHTTP(b *testing.B) {
	tune.Process(os.Getenv)
	b.Run("l2", func(b *testing.B) {
		bare, err := startL2(b.TempDir(), httpConnections, 1_000)
		if err != nil {
			b.Fatal(err)
		}
		defer bare.close()
		load, err := newHTTPLoad(bare.server.addr, "none", httpConnections, 1)
		if err != nil {
			b.Fatal(err)
		}
		defer load.close()
		repeat(b, httpConnections, load.do)
	})
	b.Run("payouts", func(b *testing.B) {
		load, err := benchRig(b).load(httpConnections)
		if err != nil {
			b.Fatal(err)
		}
		defer load.close()
		repeat(b, httpConnections, load.do)
	})
}

func benchRig(b *testing.B) *HTTPRig {
	b.Helper()
	rig, err := OpenHTTPRig(b.Context(), RigOptions{Dir: filepath.Join(b.TempDir(), "ledger"), Merchants: 1})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		if err := rig.Close(); err != nil {
			b.Error(err)
		}
	})
	return rig
}

// repeat lets callers do b.N payouts.
func repeat(b *testing.B, callers int, do func(caller, call int) error) {
	b.Helper()
	var next atomic.Int64
	var all sync.WaitGroup
	b.ReportAllocs()
	borrow(Full.Memory())
	b.ResetTimer()
	cpu := CPUTime()
	for c := range callers {
		all.Go(func() {
			for call := 0; next.Add(1) <= int64(b.N); call++ {
				if err := do(c, call); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	all.Wait()
	b.ReportMetric(microseconds(CPUTime()-cpu)/float64(b.N), "cpu-µs/op")
}
