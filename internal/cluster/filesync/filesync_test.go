package filesync

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// machine is a directory with a strict group rails/*, which rejects the content "bad", and a
// write-once group data/*.
type machine struct {
	*Dir
	t *testing.T
}

func check(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func newDatabase(t *testing.T) *pgsql.Shared {
	t.Parallel()
	db, err := pgsql.OpenShared(t.Context(), projtest.PostgresURL(t))
	check(t, err)
	t.Cleanup(func() { db.Close() })
	return db
}

func execute(t *testing.T, db *pgsql.Shared, statements string) {
	t.Helper()
	check(t, db.Tx(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, statements)
		return err
	}))
}

type files = map[string]string

func newMachine(t *testing.T, db *pgsql.Shared, has files) *machine {
	t.Helper()
	seal, err := pgsql.NewSeal([]byte("key"), "test")
	check(t, err)
	m, dir := &machine{t: t}, t.TempDir()
	valid := func() error {
		for name, content := range m.files() {
			if content == "bad" {
				return errors.New(name + " is invalid")
			}
		}
		return nil
	}
	m.Dir, err = Open(t.Context(), Options{DB: db, Seal: seal, Dir: dir, State: filepath.Join(dir, "sync"), Groups: []Group{
		{Pattern: "rails/*", Strict: true, Check: valid}, {Pattern: "data/*", WriteOnce: true},
	}})
	check(t, err)
	for name, content := range has {
		m.write(name, content)
	}
	return m
}

func (m *machine) write(name, content string) {
	m.t.Helper()
	check(m.t, os.MkdirAll(filepath.Dir(m.path(name)), 0o700), os.WriteFile(m.path(name), []byte(content), 0o600))
}

func (m *machine) files() files {
	names, err := fs.Glob(os.DirFS(m.o.Dir), "[rd]*/*")
	check(m.t, err)
	all := files{}
	for _, name := range names {
		content, err := os.ReadFile(m.path(name))
		check(m.t, err)
		all[name] = string(content)
	}
	return all
}

// sync requires these files and conflicts after a synchronization.
func (m *machine) sync(want files, conflicts ...string) Result {
	m.t.Helper()
	r, err := m.Sync(m.t.Context())
	check(m.t, err)
	if diff := cmp.Diff(want, m.files()) + cmp.Diff(conflicts, r.Conflicts); diff != "" {
		m.t.Fatalf("files and conflicts (-want +got):\n%.2000s", diff)
	}
	return r
}

func TestChangesSpread(t *testing.T) {
	db := newDatabase(t)
	want := files{"rails/bank": "v1", "data/empty": "", "data/large": strings.Repeat("0123456", chunkBytes/3)}
	a, b, offline := newMachine(t, db, want), newMachine(t, db, nil), newMachine(t, db, nil)
	a.sync(want)
	b.sync(want)
	offline.sync(want)

	want["rails/bank"], want["rails/other"] = "v2", "new"
	b.write("rails/bank", "v2")
	b.write("rails/other", "new")
	b.sync(want)
	a.sync(want)

	check(t, os.RemoveAll(a.path("rails"))) // a loss, not a decision
	a.sync(want)

	check(t, a.Remove(t.Context(), "data/large"), a.Remove(t.Context(), "rails/other"))
	delete(want, "data/large")
	delete(want, "rails/other")
	for _, m := range []*machine{offline, a, b, newMachine(t, db, nil)} {
		m.sync(want)
	}
	var chunks int
	check(t, db.Read(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&chunks}, `SELECT count(*) FROM ~file_chunks`)
		return err
	}))
	if chunks != 1 {
		t.Errorf("the database has %d chunks, want the one of rails/bank", chunks)
	}

	want["rails/other"] = "again"
	b.write("rails/other", "again")
	b.sync(want)
	a.sync(want)

	for name, want := range map[string]error{"rails/none": fs.ErrNotExist, "secrets.json": ErrNotShared, "rails/..": ErrNotShared} {
		if push, remove := a.Push(t.Context(), name), a.Remove(t.Context(), name); !errors.Is(push, want) || !errors.Is(remove, want) {
			t.Errorf("%s: Push %v, Remove %v, want %v", name, push, remove, want)
		}
	}
}

func TestFirstSynchronization(t *testing.T) {
	db := newDatabase(t)
	first := files{"rails/bank": "v1"}
	a := newMachine(t, db, first)
	a.sync(first)
	for conflict, own := range map[string]files{
		"rails/bank":  {"rails/bank": "other", "data/x": "x"},
		"rails/extra": {"rails/bank": "v1", "rails/extra": "x"},
	} {
		newMachine(t, db, own).sync(own, conflict)
		a.sync(first)
	}
	union := files{"rails/bank": "v1", "data/x": "x"}
	newMachine(t, db, union).sync(union)
	a.sync(union)
}

func TestConcurrentEdits(t *testing.T) {
	db := newDatabase(t)
	v1, ofA, ofB := files{"rails/bank": "v1"}, files{"rails/bank": "a"}, files{"rails/bank": "b"}
	a, b := newMachine(t, db, v1), newMachine(t, db, nil)
	a.sync(v1)
	b.sync(v1)
	a.write("rails/bank", "a")
	b.write("rails/bank", "b")
	a.sync(ofA)
	b.sync(ofB, "rails/bank")
	a.sync(ofA)
	check(t, b.Push(t.Context(), "rails/bank"))
	a.sync(ofB)

	a.write("rails/bank", "bad")
	if r := a.sync(files{"rails/bank": "bad"}); len(r.Invalid) != 1 || a.Push(t.Context(), "rails/bank") == nil {
		t.Errorf("an invalid file was accepted: %+v", r)
	}
	b.sync(ofB)
}

// Of machines that start at once with different configurations, exactly one is accepted.
func TestSimultaneousStart(t *testing.T) {
	db := newDatabase(t)
	var machines []*machine
	for _, name := range []string{"rails/a", "rails/b", "rails/c"} {
		machines = append(machines, newMachine(t, db, files{name: "x"}))
	}
	results, errs := make([]Result, len(machines)), make([]error, len(machines))
	var wg sync.WaitGroup
	for i, m := range machines {
		wg.Go(func() { results[i], errs[i] = m.Sync(t.Context()) })
	}
	wg.Wait()
	check(t, errs...)
	accepted := 0
	for i, r := range results {
		if len(r.Conflicts) == 0 {
			accepted++
			newMachine(t, db, nil).sync(machines[i].files())
		}
	}
	if accepted != 1 {
		t.Errorf("%d were accepted: %+v", accepted, results)
	}
}

// A database that was restored from an older dump reverts no machine, and gets the newest files back.
func TestRestoredDatabase(t *testing.T) {
	db := newDatabase(t)
	old := files{"rails/bank": "v1", "rails/gone": "x"}
	a, stale := newMachine(t, db, old), newMachine(t, db, nil)
	a.sync(old)
	execute(t, db, `CREATE TABLE ~dump AS TABLE ~files; CREATE TABLE ~dump_chunks AS TABLE ~file_chunks`)
	between := files{"rails/bank": "v2", "rails/gone": "x"}
	a.write("rails/bank", "v2")
	a.sync(between)
	stale.sync(between)
	newest := files{"rails/bank": "v3", "rails/new": "n"}
	a.write("rails/bank", "v3")
	a.write("rails/new", "n")
	check(t, a.Remove(t.Context(), "rails/gone"))
	a.sync(newest)

	execute(t, db, `TRUNCATE ~files, ~file_chunks; INSERT INTO ~files TABLE ~dump; INSERT INTO ~file_chunks TABLE ~dump_chunks`)
	stale.sync(between)
	a.sync(newest)
	stale.sync(newest)
	newMachine(t, db, nil).sync(newest)
}

func TestDamagedDatabase(t *testing.T) {
	db := newDatabase(t)
	own := files{"rails/bank": "v1"}
	newMachine(t, db, own).sync(own)
	execute(t, db, `UPDATE ~files SET name = 'rails/other'`)
	b := newMachine(t, db, nil)
	if _, err := b.Sync(t.Context()); !errors.Is(err, pgsql.ErrKey) || len(b.files()) > 0 {
		t.Errorf("content under another name: %v, files %v", err, b.files())
	}
}
