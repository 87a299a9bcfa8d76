package statementfile_test

import (
	"fmt"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/books/statementfile"
)

// BenchmarkImport measures a preview, with the server in the same process. The second size must take
// at most 12 times the CPU of the first, and under 500 MB. Run each size alone, with -benchtime 1x.
func BenchmarkImport(b *testing.B) {
	for _, size := range []struct{ rows, merchants int }{{10_000, 500}, {100_000, 5_000}} {
		b.Run(fmt.Sprintf("rows=%d", size.rows), func(b *testing.B) {
			ledger, text := openBooks(b, size.merchants), monthOf(size.rows, size.merchants)
			before, _ := usage()
			for b.Loop() {
				u := &upload{text: text}
				ledger.open(u)
				results := must(statementfile.Import(b.Context(), &statementfile.Session{Client: ledger.client}, &u.Statement, statementfile.Options{DryRun: true}))
				if len(results) != size.rows {
					b.Fatalf("%d results", len(results))
				}
			}
			after, peak := usage()
			b.ReportMetric((after-before).Seconds()/float64(b.N), "CPU-s/op")
			b.ReportMetric(float64(peak>>10), "peak-MB")
		})
	}
}

// usage returns the CPU time of the process, and its peak memory in KiB.
func usage() (time.Duration, int64) {
	var u syscall.Rusage
	must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano()), u.Maxrss
}
