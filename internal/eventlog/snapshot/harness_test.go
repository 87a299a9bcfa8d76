package snapshot

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

func counter() func() uint64 {
	n := uint64(0)
	return func() uint64 { n++; return n }
}

func options(fs vfs.FS, mem int) Options {
	return Options{FS: fs, Dir: "/snap", Shape: 7, MemBytes: mem, Inline: true, Random: counter()}
}

func open(t testing.TB, o Options) *Store {
	t.Helper()
	s, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// state is what a stream has in a store, as plain maps.
type state struct {
	snap Snapshot
	open map[string]string // kind and id → data
	rest map[string]string
}

func name(kind, id string) string { return kind + "/" + id }

func (st state) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%d/%d %s", st.snap.Generation, st.snap.Revision, st.snap.Core)
	for _, m := range []map[string]string{st.open, st.rest} {
		b.WriteByte('|')
		for _, k := range slices.Sorted(mapsKeys(m)) {
			fmt.Fprintf(&b, " %s=%s", k, m[k])
		}
	}
	return b.String()
}

func mapsKeys(m map[string]string) func(func(string) bool) {
	return func(yield func(string) bool) {
		for k := range m {
			if !yield(k) {
				return
			}
		}
	}
}

// read is what s has of a stream; records is all that may be there.
func read(s *Store, stream string, records []string) (st state, ok bool, err error) {
	snap, open, ok, err := s.Load(stream)
	if err != nil || !ok {
		return st, ok, err
	}
	st = state{snap: snap, open: map[string]string{}, rest: map[string]string{}}
	for _, r := range open {
		st.open[name(r.Kind, r.ID)] = string(r.Data)
	}
	for _, n := range records {
		if _, ok := st.open[n]; ok {
			continue
		}
		kind, id, _ := strings.Cut(n, "/")
		data, ok, err := s.Get(PlaceOf(stream, snap.Generation), kind, id)
		if err != nil {
			return st, false, err
		}
		if ok {
			st.rest[n] = string(data)
		}
	}
	return st, true, nil
}

func snapshotAt(generation uint64, revision int64, core string) Snapshot {
	return Snapshot{
		Generation: generation, Revision: revision, EventID: uuid.NewSHA1(uuid.Nil, []byte(core)),
		RecordedAt: time.Unix(revision, 5).UTC(), Core: []byte(core),
	}
}

// put writes one snapshot with n open records and as many others, all of them new.
func put(t testing.TB, s *Store, stream string, revision int64, n int) {
	t.Helper()
	snap := snapshotAt(1, revision, fmt.Sprint("core of ", stream, " at ", revision))
	snap.Open = n
	var records []Record
	for i := range n {
		records = append(records,
			Record{Kind: "payout", ID: fmt.Sprint("open", i), Data: fmt.Append(nil, revision, i), Open: true, WasOpen: revision > 0},
			Record{Kind: "payout", ID: fmt.Sprint(revision, "-", i), Data: fmt.Append(nil, i)})
	}
	slices.SortFunc(records, func(a, b Record) int { return cmp.Compare(a.ID, b.ID) })
	if err := s.Put(stream, snap, records); err != nil {
		t.Fatal(err)
	}
}

// expect wants the snapshot that put wrote last.
func expect(t testing.TB, s *Store, stream string, revision int64, n int) {
	t.Helper()
	snap, open, ok, err := s.Load(stream)
	if err != nil || !ok {
		t.Fatalf("load %s: %v, %v", stream, ok, err)
	}
	if want := fmt.Sprint("core of ", stream, " at ", revision); string(snap.Core) != want || snap.Revision != revision {
		t.Fatalf("%s is at %d: %q, want %q", stream, snap.Revision, snap.Core, want)
	}
	if !snap.RecordedAt.Equal(time.Unix(revision, 5)) || snap.EventID != uuid.NewSHA1(uuid.Nil, snap.Core) {
		t.Fatalf("%s names event %s of %s", stream, snap.EventID, snap.RecordedAt)
	}
	got := map[string]string{}
	for _, r := range open {
		got[r.ID] = string(r.Data)
	}
	if len(got) != n {
		t.Fatalf("%s has %d open records, want %d", stream, len(got), n)
	}
	for i := range n {
		if want := fmt.Sprint(revision, i); got[fmt.Sprint("open", i)] != want {
			t.Fatalf("open record %d of %s is %q, want %q", i, stream, got[fmt.Sprint("open", i)], want)
		}
		data, ok, err := s.Get(PlaceOf(stream, 1), "payout", fmt.Sprint(revision, "-", i))
		if err != nil || !ok || string(data) != fmt.Sprint(i) {
			t.Fatalf("record %d of %s: %q, %v, %v", i, stream, data, ok, err)
		}
	}
}
