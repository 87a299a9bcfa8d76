package continuous

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const keep = 24 * time.Hour

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// memoryBucket is a bucket for one goroutine.
type memoryBucket struct {
	objects  map[string][]byte
	requests int
	// onPut, if not nil, is called before and after an object is stored. Its error fails the request.
	onPut func(name string) error
}

func newBucket() *memoryBucket { return &memoryBucket{objects: map[string][]byte{}} }

func (b *memoryBucket) String() string { return "memory" }

func (b *memoryBucket) Put(_ context.Context, name string, content []byte) error {
	if b.requests++; b.onPut != nil {
		if err := b.onPut(name); err != nil {
			return err
		}
	}
	if b.objects[name] = slices.Clone(content); b.onPut != nil {
		return b.onPut(name)
	}
	return nil
}

func (b *memoryBucket) Get(_ context.Context, name string) ([]byte, error) {
	if b.requests++; b.objects[name] == nil {
		return nil, fs.ErrNotExist
	}
	return b.objects[name], nil
}

func (b *memoryBucket) List(_ context.Context, dir string) (entries []bucket.Entry, _ error) {
	b.requests++
	for _, name := range b.names(dir) {
		e := bucket.Entry{Name: name[len(dir):], Size: int64(len(b.objects[name]))}
		if sub, _, nested := strings.Cut(e.Name, "/"); nested {
			e = bucket.Entry{Name: sub + "/"}
		}
		entries = append(entries, e)
	}
	return slices.Compact(entries), nil
}

func (b *memoryBucket) Delete(_ context.Context, name string) error {
	b.requests++
	delete(b.objects, name)
	return nil
}

func (b *memoryBucket) names(prefix string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(b.objects)), func(name string) bool { return !strings.HasPrefix(name, prefix) })
}

// state is what a restore must reproduce.
type state struct {
	Events []uuid.UUID
	Rows   string
	Files  map[string]string
}

// testLedger has a log, a database and files.
type testLedger struct {
	*Shipper
	t     *testing.T
	clock *clock.Manual
	db    *sql.DB
	state state
}

func newLedger(t *testing.T, b bucket.Bucket) *testLedger {
	path := filepath.Join(t.TempDir(), "people.db")
	l := &testLedger{
		t: t, clock: clock.NewManual(time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)), state: state{Files: map[string]string{"fixed/a": "a"}},
		db: must(lite.OpenDB(path, lite.Create, "journal_mode(WAL)", "synchronous(OFF)")),
	}
	must(l.db.Exec(`CREATE TABLE people (id INTEGER PRIMARY KEY, name TEXT)`))
	store := must(segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()}))
	l.Shipper = NewShipper(must(Open(b, "amends/1", []byte("secret"))), Options{
		Store: store, Pin: l.pin, Series: &follow.Memory{}, Keep: keep, Clock: l.clock, Log: slog.New(slog.DiscardHandler),
		Databases: func() ([]Database, error) {
			return []Database{{Name: "people.db", Path: path, Tables: rowlog.Options{Growing: []string{"people"}}, Personal: true}}, nil
		},
		Copy: func(ctx context.Context, d Database) fileset.Item {
			to := filepath.Join(t.TempDir(), "copy")
			must(0, lite.Exec(ctx, d.Path, `VACUUM INTO ?`, to))
			return fileset.Item{Name: d.Name, Open: func() (io.ReadCloser, error) { return os.Open(to) }}
		},
	})
	t.Cleanup(func() { must(0, errors.Join(l.Close(), l.db.Close(), store.Close())) })
	return l
}

func (l *testLedger) pin(ctx context.Context) (p Pinned, err error) {
	for name, content := range l.state.Files {
		p.Files = append(p.Files, fileset.Item{Name: name, Open: func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(content)), nil }})
	}
	p.Position, err = l.o.Store.Tail(ctx)
	p.Events = int64(p.Position)
	return p, err
}

// change adds an event with this much data and a person, and rewrites a file.
func (l *testLedger) change(bytes int) {
	now, n := l.clock.Advance(time.Second), len(l.state.Events)
	e := eventstore.Event{ID: uuid.New(), Type: "Paid", Version: 1, RecordedAt: now, Data: make([]byte, bytes)}
	must(l.o.Store.Append(l.t.Context(), eventstore.Write{Stream: "s", Expect: eventstore.At(int64(n - 1)), Events: []eventstore.Event{e}}))
	must(l.db.Exec(`INSERT INTO people (name) VALUES (?)`, fmt.Sprintf("person-%d.", n)))
	l.state.Events, l.state.Files["cursors/feed"] = append(l.state.Events, e.ID), fmt.Sprint(n)
}

func rowsOf(db *sql.DB) (rows string) {
	must(0, db.QueryRow(`SELECT json_group_array(json_array(id, name)) FROM people`).Scan(&rows))
	return rows
}

func (l *testLedger) current() state {
	return state{slices.Clone(l.state.Events), rowsOf(l.db), maps.Clone(l.state.Files)}
}

// step changes the ledger, and backs it up.
func (l *testLedger) step() state {
	l.change(1)
	return l.sync()
}

func (l *testLedger) sync() state {
	must(0, l.Sync(l.t.Context()))
	return l.current()
}

// maintain lets time pass, and then does what Run would.
func (l *testLedger) maintain(after time.Duration) {
	l.clock.Advance(after)
	l.sync()
	must(0, l.Maintain(l.t.Context()))
	l.sync()
}

func (l *testLedger) restart() {
	must(0, l.Close())
	l.Shipper = NewShipper(l.archive, l.o)
}

func (l *testLedger) series() string { return string(must(l.o.Series.Load())) }

func (l *testLedger) now() string { return l.clock.Now().Format(time.RFC3339) }

func download(t *testing.T, a *Archive, at string) (s state, err error) {
	dir := t.TempDir()
	d, err := a.Download(t.Context(), at, dir, func(events []eventstore.Recorded) error {
		for _, e := range events {
			s.Events = append(s.Events, e.ID)
		}
		return nil
	})
	if err != nil {
		return s, err
	}
	s.Files = map[string]string{}
	for _, name := range d.Files {
		s.Files[name] = string(must(os.ReadFile(filepath.Join(dir, name))))
	}
	db := must(lite.OpenDB(filepath.Join(dir, "people.db"), lite.ReadWrite))
	s.Rows = rowsOf(db)
	return s, db.Close()
}

func (l *testLedger) restores(at string, want state) {
	l.t.Helper()
	got, err := download(l.t, l.archive, at)
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		l.t.Fatalf("restore at %q: %v (-want +got):\n%s", at, err, diff)
	}
}

func (l *testLedger) refuses(at, code string) {
	l.t.Helper()
	if _, err := download(l.t, l.archive, at); err == nil || problem.Of(err).Code != code {
		l.t.Fatalf("restore at %q: %v, want %s", at, err, code)
	}
}
