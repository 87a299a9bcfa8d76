package bench

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// exporting is a database of made-up records, as long as real ones, and a smaller one.
type exporting struct {
	e           *Env
	large, less *projections.DB
	n           int // records in the large one
}

// measureExport writes records to a CSV file with its manifest, from a view in SQLite.
func measureExport(ctx context.Context, e *Env) (rows []Row, err error) {
	x := &exporting{e: e, n: e.Size.Of(2_000, 60_000, 1_000_000, 1_000_000)}
	for _, part := range []struct {
		into **projections.DB
		name string
		n    int
	}{{&x.large, "large.db", x.n}, {&x.less, "less.db", x.n / 2}} {
		e.Say("generating %d records", part.n)
		db, err := projections.OpenSQLite(filepath.Join(e.Dir, part.name), projections.Options{})
		if err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, db.Close()) }()
		if _, err := projections.Bulk(ctx, db, []*projections.View{records.View()}, records.Samples(part.n)); err != nil {
			return nil, fmt.Errorf("generate records: %w", err)
		}
		*part.into = db
	}
	size := fmt.Sprintf("%d records", x.n)
	if x.n < 1_000_000 {
		size += " (1,000,000 unless --quick)"
	}
	var wanted []Row
	for _, r := range []Row{
		{
			Name: "export_csv_mb_s", Unit: "MB/s", Goal: AtLeast(goalExport), Size: size,
			What: "payout records from the view in SQLite to a CSV file on disk", Against: "the same bytes, hashed and written to such a file",
		},
		{
			Name: "export_csv_memory_bytes", Unit: "bytes", Goal: AtMost(goalExportHeap), Size: size,
			What: "peak heap size during the export, including garbage", Against: "peak heap size for half of the records",
			Note: "excludes SQLite's page cache, which is at most 4 MiB per reader",
		},
	} {
		if e.Wants(r.Name) {
			wanted = append(wanted, r)
		}
	}
	return e.Rows(ctx, wanted, func(int) ([]Round, error) {
		speed, memory, err := x.round(ctx)
		var out []Round
		for _, r := range wanted {
			if r.Unit == "bytes" {
				out = append(out, memory)
			} else {
				out = append(out, speed)
			}
		}
		return out, err
	})
}

// round exports both to see what memory they take, then the large one as the product
// does it, and then writes as many bytes with nothing else to do.
func (x *exporting) round(ctx context.Context) (speed, memory Round, err error) {
	path := filepath.Join(x.e.Dir, "payouts.csv")
	for _, part := range []struct {
		db   *projections.DB
		most *float64
	}{{x.less, &memory.Ceiling}, {x.large, &memory.Ours}} {
		watch := watchHeap()
		_, err = export.PayoutsFile(ctx, part.db, path, records.Filter{}, export.Options{})
		*part.most = watch()
		if err != nil {
			return speed, memory, err
		}
	}
	used, began := CPUTime(), time.Now()
	m, err := export.PayoutsFile(ctx, x.large, path, records.Filter{}, export.Options{})
	took, used := time.Since(began), CPUTime()-used
	if err != nil {
		return speed, memory, err
	}
	if m.Rows != int64(x.n) {
		return speed, memory, fmt.Errorf("%d records were exported, not %d", m.Rows, x.n)
	}
	bare, err := copyHashed(path)
	speed = Round{Ours: megabytes(m.Bytes, took), Ceiling: megabytes(m.Bytes, bare), OursCPU: used.Seconds() * 1e6 / float64(m.Rows)}
	return speed, memory, err
}

func megabytes(bytes int64, in time.Duration) float64 { return float64(bytes) / 1e6 / in.Seconds() }

// copyHashed writes a file's bytes to another one, hashes and syncs them, as an export
// does, and removes it. The bytes come from the page cache.
func copyHashed(path string) (took time.Duration, err error) {
	in, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer in.Close()
	began := time.Now()
	out, err := os.Create(path + ".bare")
	if err != nil {
		return 0, err
	}
	defer os.Remove(out.Name())
	buf := make([]byte, 64<<10)
	// The wrapping keeps the system from copying without us: then nothing is hashed.
	_, err = io.CopyBuffer(io.MultiWriter(sha256.New(), struct{ io.Writer }{out}), struct{ io.Reader }{in}, buf)
	err = errors.Join(err, out.Sync(), out.Close())
	return time.Since(began), err
}

// heapPeriod is how often watchHeap looks: a look costs microseconds, and what an
// export would gather takes far longer to come.
const heapPeriod = 2 * time.Millisecond

// watchHeap looks how large the heap is, garbage included, until the end of it is
// asked for: then it tells the most that it was more than at the start. Meanwhile memory
// is collected whenever it has doubled: with the product's own setting, five times as much,
// the peak says more of when that happened than of what is in use.
func watchHeap() (most func() float64) {
	before := debug.SetGCPercent(100)
	heap() // what others left is gone
	now := func() float64 {
		s := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
		metrics.Read(s)
		return float64(s[0].Value.Uint64())
	}
	start, stop, told := now(), make(chan struct{}), make(chan float64)
	go func() {
		peak := 0.0
		for {
			select {
			case <-time.After(heapPeriod):
				peak = max(peak, now()-start)
			case <-stop:
				told <- max(peak, now()-start, 1) // never nothing
				return
			}
		}
	}()
	return func() float64 {
		close(stop)
		debug.SetGCPercent(before)
		return <-told
	}
}
