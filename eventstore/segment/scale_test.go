package segment

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestManyEvents fills a log with a million events of 300 bytes (ten million in
// make torture) and looks at what must not grow with it: the work that Open does
// and the reads that one event takes. The times are printed; they are not judged.
func TestManyEvents(t *testing.T) {
	if testing.Short() || raceDetector {
		t.Skip("writes hundreds of megabytes")
	}
	ctx := context.Background()
	events, o := 200_000, Options{Dir: t.TempDir(), SegmentBytes: 4 << 20}
	if torture.Whole() {
		events, o.SegmentBytes = 10_000_000, DefaultSegmentBytes
	}
	const streams = 10_000
	fill(t, o, events, streams)

	reads := &counted{FS: vfs.OS}
	o.FS = reads
	begin := time.Now()
	l, err := Open(ctx, o)
	if err != nil {
		t.Fatal(err)
	}
	took := time.Since(begin)
	files, opened, bytes := len(l.segs), reads.calls.Load(), reads.bytes.Load()
	t.Logf("open: %d events in %d files after a clean end: %v, %d reads of %d KiB in all", events, files, took, opened, bytes>>10)
	if r := l.Recovery(); r.Events != uint64(events) || r.Reindexed != 0 {
		t.Errorf("%+v", r)
	}
	// Of each full file the front and the streams' part of its index; of the last
	// file everything.
	if most := int64(files)*(256<<10+streams*90) + l.segs[files-1].end + 1<<20; bytes > most {
		t.Errorf("open read %d bytes, want at most %d", bytes, most)
	}
	r := rand.New(rand.NewPCG(1, 1))
	var times []time.Duration
	most := int64(0)
	for range 1000 {
		rev := r.Int64N(int64(events / streams))
		before, begin := reads.calls.Load(), time.Now()
		for e, err := range l.ReadStream(ctx, benchNames[r.IntN(streams)], rev, eventstore.ReadOptions{Limit: 1}) {
			if err != nil || e.Revision != rev {
				t.Fatal(e.Revision, err)
			}
		}
		times = append(times, time.Since(begin))
		most = max(most, reads.calls.Load()-before)
	}
	slices.Sort(times)
	t.Logf("one event: median %v, p99 %v, at most %d reads", times[500], times[990], most)
	if most > 60 {
		t.Errorf("%d reads for one event", most)
	}
	l.crash()
	begin = time.Now()
	if l, err = Open(ctx, o); err != nil {
		t.Fatal(err)
	}
	t.Logf("open after a kill: %v", time.Since(begin))
	l.Close()
}

// fill writes events of about 300 bytes, and compresses what is full.
func fill(t *testing.T, o Options, events, streams int) {
	ctx := context.Background()
	l, err := Open(ctx, o)
	if err != nil {
		t.Fatal(err)
	}
	begin := time.Now()
	r := rand.New(rand.NewPCG(2, 2))
	for n := 0; n < events; n += streams {
		ws := make([]eventstore.Write, streams)
		for i := range ws {
			var id uuid.UUID
			binary.BigEndian.PutUint64(id[:], r.Uint64())
			binary.BigEndian.PutUint64(id[8:], uint64(n+i+1))
			e := eventstore.Event{
				ID: id, Type: "PayoutRequested", Version: 1, RecordedAt: time.Unix(int64(n), int64(i)).UTC(),
				Data: fmt.Appendf(nil, `{"payout_no":"P%020X","money":{"amount":"%d.00","currency":"CNY"},"reason":"shipping","order_no":"order-%d"}`, r.Uint64(), r.IntN(200), n+i),
				Meta: fmt.Appendf(nil, `{"actor":"owner/owner","key":"key-%d","fingerprint":"%x"}`, n+i, r.Uint64()),
			}
			ws[i] = eventstore.Write{Stream: benchNames[i], Expect: eventstore.At(int64(n/streams) - 1), Events: []eventstore.Event{e}}
		}
		for _, res := range l.AppendBatch(ctx, ws) {
			if res.Err != nil {
				t.Fatal(res.Err)
			}
		}
	}
	written := time.Since(begin)
	if err := l.Compact(ctx); err != nil {
		t.Fatal(err)
	}
	var raw, stored, index int64
	for i, s := range l.segs {
		if i < len(l.segs)-1 {
			raw, stored, index = raw+s.end, stored+s.packedSize, index+s.index.size
		}
	}
	full := int64(l.segs[len(l.segs)-1].first - 1)
	t.Logf("%d events written in %v and compressed in %v: %d bytes an event as written, %d compressed, %d of index",
		events, written, time.Since(begin)-written, raw/full, stored/full, index/full)
	if stored > raw/2 {
		t.Errorf("%d bytes became %d", raw, stored)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
}

// crash ends the log as a kill does: its files stay as they are.
func (l *Log) crash() {
	l.poison(errClosed)
	l.Close()
}
