package vault

import (
	"bytes"
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

// Rows move between pages as others come and go: of those that were erased no page
// may keep anything.
func TestEraseAmongMany(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short a few rows are enough")
	}
	path := filepath.Join(t.TempDir(), "vault.db")
	v := open(t, path)
	all := make([]string, 3*maxFresh)
	for i := range all {
		all[i] = fmt.Sprintf("canary-%s-%05d-", strings.Repeat("x", i%40), i)
	}
	var subjects []domain.Subject
	for part := range slices.Chunk(all, maxFresh/3) {
		subjects = append(subjects, issue(t, v, Customer, part...)...)
	}
	gone := map[int]bool{}
	for i := 7; i < len(all); i += 997 {
		gone[i] = true
		if err := v.Erase(t.Context(), subjects[i].Pseudonym); err != nil {
			t.Fatal(err)
		}
		issue(t, v, Customer, fmt.Sprint("after ", i))
	}
	for i := range gone {
		if onDisk(t, path, []byte(all[i])) {
			t.Errorf("%s is still in the vault's files", all[i])
		}
		if _, _, err := v.Reveal(t.Context(), subjects[i].Pseudonym); !errors.Is(err, ErrErased) {
			t.Errorf("revealing %s gives %v", all[i], err)
		}
	}
	if !onDisk(t, path, []byte(all[8])) {
		t.Error("what was not erased is not on disk: the check above sees nothing")
	}
	if err := v.Close(); err != nil {
		t.Fatal(err)
	}
	known := 0
	if err := Inspect(t.Context(), path, testKey, func(k Known) error {
		known++
		return nil
	}); err != nil {
		t.Error(err)
	}
	if known != len(all)+len(gone) {
		t.Errorf("there are %d rows, not %d", known, len(all)+len(gone))
	}
}

// still is a vault without a writer: the test writes, so that nothing happens between
// two of its lines.
func still(t *testing.T, path string) *file {
	t.Helper()
	v, err := newFile(testKey, nil)
	if err == nil {
		err = v.openFile(path)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { v.write.Close(); v.read.Close() })
	return v
}

func (v *file) issueStill(t *testing.T, values ...string) []domain.Subject {
	t.Helper()
	asked := &task{kind: Customer}
	for _, value := range values {
		asked.values = append(asked.values, typedIn(Customer, "", value))
	}
	batch := []*task{asked}
	w, err := v.writeBatch(batch)
	v.remember(w, batch, err)
	if err != nil {
		t.Fatal(err)
	}
	return batch[0].subjects
}

// A crash leaves rows that have no places, some, or all but the mark. Whoever opens the
// vault next finds them by value and by pseudonym; so does who forgot all.
func TestRowsWithoutPlacesAreFound(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short a few rows are enough")
	}
	values := make([]string, maxFresh+10)
	for i := range values {
		values[i] = fmt.Sprint("customer ", i)
	}
	for _, turns := range []int{0, 1, 5, 2*maxFresh/stretch + 1} {
		t.Run(fmt.Sprint(turns), func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "vault.db")
			v := still(t, path)
			before := v.issueStill(t, values...)
			for range turns {
				v.placeSome()
			}
			if v.unsure || (turns == 1 || turns == 5) != (v.last > 0) {
				t.Fatalf("after %d turns: unsure %v, last %d, %d of %d given", turns, v.unsure, v.last, v.given, v.due)
			}
			before = append(before, v.issueStill(t, "late")...)
			v.byValue, v.byName = newHalves[whom, *entry](), newHalves[string, *entry]()
			all := append(slices.Clone(values), "late")
			if diff := cmp.Diff(before, v.issueStill(t, all...)); diff != "" {
				t.Errorf("(-before +again):\n%s", diff)
			}
			if err := v.truncateLog(); err != nil {
				t.Fatal(err)
			}
			known := 0
			if err := Inspect(t.Context(), path, testKey, func(Known) error { known++; return nil }); err != nil || known != len(all) {
				t.Errorf("%d of %d rows are there: %v", known, len(all), err)
			}
			next := open(t, path) // the other one has no writer, and is as good as dead
			if value, _, err := next.Reveal(t.Context(), before[1].Pseudonym); err != nil || value != all[1] {
				t.Errorf("%s reveals %q, %v", before[1].Pseudonym, value, err)
			}
			if diff := cmp.Diff(before, issue(t, next, Customer, all...)); diff != "" {
				t.Errorf("after a crash (-before +after):\n%s", diff)
			}
		})
	}
}

// What can't be told from a failed commit is looked up in the file.
func TestUnsureVaultLooks(t *testing.T) {
	v := still(t, filepath.Join(t.TempDir(), "vault.db"))
	before := v.issueStill(t, "alice")
	v.unplaced = unplaced{fresh: newFresh(), unsure: true}
	v.byValue, v.byName = newHalves[whom, *entry](), newHalves[string, *entry]()
	if after := v.issueStill(t, "alice"); after[0] != before[0] {
		t.Errorf("alice was %v and is %v", before, after)
	}
}

// The vaults of before are read as they are, and become what they are now.
func TestVersion1(t *testing.T) {
	path := filepath.Join(t.TempDir(), "vault.db")
	v, err := newFile(testKey, nil)
	if err != nil {
		t.Fatal(err)
	}
	db, err := sql.Open("sqlite", path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := db.Exec(`
		CREATE TABLE subjects (pseudonym TEXT PRIMARY KEY, kind TEXT NOT NULL, lookup TEXT UNIQUE, value TEXT, salt TEXT) WITHOUT ROWID, STRICT;
		CREATE TABLE vault (one INTEGER PRIMARY KEY CHECK (one = 1), version INTEGER NOT NULL, key_check BLOB NOT NULL) STRICT;
		INSERT INTO vault VALUES (1, 1, ?)`, mac(testKey, "vault key check", "")); err != nil {
		t.Fatal(err)
	}
	salt := text.EncodeToString(bytes.Repeat([]byte{3}, saltBytes))
	if _, err := db.Exec(`INSERT INTO subjects VALUES ('cu_0123456789ABCDEF', 'customer', ?, 'alice', ?), ('cu_FEDCBA9876543210', 'customer', NULL, NULL, NULL)`,
		v.lookup(Customer, "alice"), salt); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	look := func() (all []Known) {
		if err := Inspect(t.Context(), path, testKey, func(k Known) error {
			all = append(all, k)
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		return all
	}
	before := look()
	if len(before) != 2 || before[0].Erased || !before[1].Erased {
		t.Fatalf("it has %v", before)
	}
	for range 2 {
		v := open(t, path)
		if got := issue(t, v, Customer, "alice")[0]; got.Pseudonym != before[0].Pseudonym || got.Commitment != before[0].Commitment {
			t.Errorf("alice was %v and is %v", before[0], got)
		}
		if _, _, err := v.Reveal(t.Context(), before[1].Pseudonym); !errors.Is(err, ErrErased) {
			t.Errorf("what was erased gives %v", err)
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(before, look()); diff != "" {
			t.Errorf("(-version 1 +now):\n%s", diff)
		}
	}
}

// A place that is missing or wrong is found.
func TestInspectComparesPlaces(t *testing.T) {
	for _, damage := range []string{
		`DELETE FROM places WHERE id = 2 AND length(key) = 11`, `UPDATE places SET key = 'wrong' WHERE id = 1 AND length(key) = 10`,
		`INSERT INTO places VALUES ('more', 1)`,
	} {
		path := filepath.Join(t.TempDir(), "vault.db")
		v := still(t, path)
		v.issueStill(t, "alice", "bob")
		if err := v.place(); err != nil {
			t.Fatal(err)
		}
		if _, err := v.write.Exec(damage); err != nil {
			t.Fatal(err)
		}
		if err := v.truncateLog(); err != nil {
			t.Fatal(err)
		}
		if err := Inspect(t.Context(), path, testKey, func(Known) error { return nil }); err == nil {
			t.Errorf("nobody noticed %s", damage)
		}
	}
}
