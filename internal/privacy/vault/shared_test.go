package vault

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Nodes that meet the same people at the same time give each one pseudonym, also while the
// database drops their connections.
func TestNodesAgree(t *testing.T) {
	address := projtest.PostgresURL(t)
	const nodes, values = 3, 200
	var got [nodes][]domain.Subject
	var work sync.WaitGroup
	for n := range nodes {
		v := openIn(t, SharedOptions{DB: database(t, address), New: true})
		got[n] = make([]domain.Subject, values)
		for from := range 10 {
			work.Go(func() {
				for i := from; i < values; i += 10 {
					s, err := v.Issue(context.Background(), Customer, fmt.Sprint("customer ", i), fmt.Sprint("customer ", (i+7*n)%values))
					if err != nil {
						t.Error(err)
						return
					}
					got[n][i] = s[0]
				}
			})
		}
	}
	projtest.CutPostgres(t)
	work.Wait()
	if t.Failed() {
		return
	}
	for n := 1; n < nodes; n++ {
		if diff := cmp.Diff(got[0], got[n]); diff != "" {
			t.Errorf("node 0 and node %d differ:\n%s", n, diff)
		}
	}
	seen := map[string]bool{}
	for _, s := range got[0] {
		seen[s.Pseudonym] = true
	}
	if len(seen) != values {
		t.Errorf("%d people have %d pseudonyms", values, len(seen))
	}
}

// What one node erases is gone on the others at once, and who comes again is somebody new on all.
func TestErasedOnAllNodes(t *testing.T) {
	address := projtest.PostgresURL(t)
	one, other := openIn(t, SharedOptions{DB: database(t, address), New: true}), openIn(t, SharedOptions{DB: database(t, address), New: true})
	bea := issue(t, one, Customer, "bea")[0]
	if _, _, err := other.Reveal(t.Context(), bea.Pseudonym); err != nil {
		t.Fatal(err)
	}
	if err := one.Erase(t.Context(), bea.Pseudonym); err != nil {
		t.Fatal(err)
	}
	if _, _, err := other.Reveal(t.Context(), bea.Pseudonym); !errors.Is(err, ErrErased) {
		t.Errorf("the other node reveals: %v", err)
	}
	again := issue(t, other, Customer, "bea")[0]
	if again.Pseudonym == bea.Pseudonym || issue(t, one, Customer, "bea")[0] != again {
		t.Errorf("bea was %v and is %v", bea, again)
	}
}

// Neither tables nor the write-ahead log have anything of a person in the clear.
func TestDatabaseHasNothingInTheClear(t *testing.T) {
	db := database(t, projtest.PostgresURL(t))
	v := openIn(t, SharedOptions{DB: db, New: true})
	const value = "canary-value-of-a-person"
	s := issue(t, v, Customer, value)[0]
	if _, err := v.IssuePayee(t.Context(), s.Pseudonym, "bank:"+value); err != nil {
		t.Fatal(err)
	}
	_, salt, err := v.Reveal(t.Context(), s.Pseudonym)
	if err != nil {
		t.Fatal(err)
	}
	var dir string
	if err := db.Read(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&dir}, `SELECT current_setting('data_directory')`)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	found := map[string]bool{}
	if err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() {
			return err
		}
		b, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) { // the server's own comings and goings
			return nil
		}
		for _, what := range []string{s.Pseudonym, value, text.EncodeToString(salt)} {
			found[what] = found[what] || bytes.Contains(b, []byte(what))
		}
		return err
	}); errors.Is(err, fs.ErrNotExist) {
		t.Skip("the server's files are on another machine")
	} else if err != nil {
		t.Fatal(err)
	}
	if !found[s.Pseudonym] {
		t.Error("the pseudonym is in no file: this test sees nothing")
	}
	if found[value] || found[text.EncodeToString(salt)] {
		t.Error("value or salt is in the server's files")
	}
}

// A vault that was a file is taken over whole: also several rows of one person, whose account
// is whose, and who was erased. A second node, or a second try, changes nothing.
func TestTakeOver(t *testing.T) {
	path := filepath.Join(t.TempDir(), "vault.db")
	older(t, path, "bea@example.com", "carl", "Bea@Example.com", "dora")
	v := open(t, path)
	people := []string{"BEA@example.com", "carl", "zoe"}
	before := issue(t, v, Customer, people...)
	payee, err := v.IssuePayee(t.Context(), before[1].Pseudonym, "bank:7")
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(v.Erase(t.Context(), oldName(3)), v.Close()); err != nil {
		t.Fatal(err)
	}
	var want []Known
	if err := Inspect(t.Context(), path, testKey, func(k Known) error { want = append(want, k); return nil }); err != nil {
		t.Fatal(err)
	}
	address := projtest.PostgresURL(t)
	if _, err := OpenShared(t.Context(), SharedOptions{DB: database(t, address), Key: testKey}); !errors.Is(err, pgsql.ErrMissing) {
		t.Errorf("where there is no vault yet: %v", err)
	}
	for range 2 {
		v := openIn(t, SharedOptions{DB: database(t, address), From: path})
		if diff := cmp.Diff(before, issue(t, v, Customer, people...)); diff != "" {
			t.Errorf("(-file +database):\n%s", diff)
		}
		var got []Known
		if err := InspectShared(t.Context(), database(t, address), testKey, func(k Known) error { got = append(got, k); return nil }); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("(-file +database):\n%s", diff)
		}
	}
	v = openIn(t, SharedOptions{DB: database(t, address)})
	if _, _, err := v.Reveal(t.Context(), oldName(3)); !errors.Is(err, ErrErased) {
		t.Errorf("dora, who was erased: %v", err)
	}
	if new := issue(t, v, Customer, "new")[0]; slices.ContainsFunc(want, func(k Known) bool { return k.Pseudonym == new.Pseudonym }) {
		t.Errorf("somebody new has the pseudonym %s", new.Pseudonym)
	}
	if err := v.Erase(t.Context(), before[1].Pseudonym); err != nil {
		t.Fatal(err)
	}
	if _, _, err := v.Reveal(t.Context(), payee); !errors.Is(err, ErrErased) {
		t.Errorf("the account of carl, who was erased: %v", err)
	}
	other := filepath.Join(t.TempDir(), "vault.db")
	issue(t, open(t, other), Customer, "bea@example.com")
	if _, err := OpenShared(t.Context(), SharedOptions{DB: database(t, address), Key: testKey, From: other}); !errors.Is(err, pgsql.ErrOther) {
		t.Errorf("another ledger's file: %v", err)
	}
}

// A take-over that ended half way goes on behind the rows that are there.
func TestTakeOverGoesOn(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short a few rows are enough")
	}
	path := filepath.Join(t.TempDir(), "vault.db")
	values := make([]string, takenAtOnce+10)
	for i := range values {
		values[i] = fmt.Sprint("customer ", i)
	}
	v := open(t, path)
	before := issue(t, v, Customer, values...)
	if err := v.Close(); err != nil {
		t.Fatal(err)
	}
	db := database(t, projtest.PostgresURL(t))
	s, err := openShared(t.Context(), SharedOptions{DB: db, Key: testKey})
	if !errors.Is(err, pgsql.ErrMissing) {
		t.Fatal(err)
	}
	from, err := newFile(testKey, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := from.openFile(path); err != nil {
		t.Fatal(err)
	}
	first, err := from.first()
	if err != nil {
		t.Fatal(err)
	}
	killed := errors.New("killed")
	steps := 0
	err = db.Take(t.Context(), sharedPart, first, func(ctx context.Context, l pgsql.Look, after int64) (int64, bool, error) {
		if steps++; steps > 1 {
			return 0, false, killed
		}
		return s.takeSome(ctx, l, from, after)
	})
	if !errors.Is(err, killed) {
		t.Fatal(err)
	}
	if err := errors.Join(from.read.Close(), from.write.Close()); err != nil {
		t.Fatal(err)
	}
	if _, err := OpenShared(t.Context(), SharedOptions{DB: db, Key: testKey}); !errors.Is(err, pgsql.ErrMissing) {
		t.Errorf("half of a vault is opened: %v", err)
	}
	if diff := cmp.Diff(before, issue(t, openIn(t, SharedOptions{DB: db, From: path}), Customer, values...)); diff != "" {
		t.Errorf("(-file +database):\n%s", diff)
	}
}
