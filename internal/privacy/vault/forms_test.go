package vault

import (
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A person has one pseudonym however the value is spelled, and the value is shown as it
// was typed first.
func TestSpellingsOfOnePerson(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		v := p.open(t)
		for _, same := range [][]string{
			{"Bea@Example.com", "bea@example.com", " bea@example.com "},
			{"13800138000", "+8613800138000", "138 0013 8000"},
		} {
			all := issue(t, v, Customer, same...)
			all = append(all, issue(t, v, Customer, same[len(same)-1])...)
			for _, s := range all {
				if s != all[0] {
					t.Errorf("%q have %v", same, all)
				}
			}
			value, salt, err := v.Reveal(t.Context(), all[0].Pseudonym)
			if err != nil || value != same[0] || !Verify(all[0].Commitment, Customer, value, salt) {
				t.Errorf("%s reveals %q, %v", all[0].Pseudonym, value, err)
			}
		}
		at := func(country, value string) string {
			s, err := v.IssueIn(t.Context(), Phone, country, value)
			if err != nil {
				t.Fatal(err)
			}
			return s[0].Pseudonym
		}
		if at("FR", "06 12 34 56 78") != at("", "+33612345678") || at("FR", "0612345678") == at("IT", "0612345678") {
			t.Error("a phone is not read as the country's")
		}
		if err := v.Erase(t.Context(), issue(t, v, Customer, "bea@example.com")[0].Pseudonym); err != nil {
			t.Fatal(err)
		}
		if p.stores(t, "bea@example.com") || p.stores(t, "Bea@Example.com") {
			t.Error("the form or the value of somebody who was erased is still there")
		}
	})
}

// older makes a vault of version 2, where each spelling had a row of its own.
func older(t *testing.T, path string, values ...string) {
	t.Helper()
	v, err := newFile(testKey, nil)
	if err != nil {
		t.Fatal(err)
	}
	db, err := sql.Open("sqlite", path)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.Exec(`
		CREATE TABLE persons (id INTEGER PRIMARY KEY, pseudonym TEXT NOT NULL, kind TEXT NOT NULL, lookup TEXT, value TEXT, salt TEXT) STRICT;
		CREATE TABLE places (key TEXT NOT NULL, id INTEGER NOT NULL, PRIMARY KEY (key, id)) WITHOUT ROWID, STRICT;
		CREATE TABLE vault (one INTEGER PRIMARY KEY CHECK (one = 1), version INTEGER NOT NULL, key_check BLOB NOT NULL, placed INTEGER NOT NULL DEFAULT 0) STRICT;
		INSERT INTO vault (one, version, key_check) VALUES (1, 2, ?)`, mac(testKey, "vault key check", "")); err != nil {
		t.Fatal(err)
	}
	tx, err := db.Begin()
	if err != nil {
		t.Fatal(err)
	}
	for i, value := range values {
		if _, err := tx.Exec(`INSERT INTO persons (pseudonym, kind, lookup, value, salt) VALUES (?, 'customer', ?, ?, ?)`,
			oldName(i), v.lookup(Customer, value), value, text.EncodeToString([]byte(strings.Repeat("s", saltBytes)))); err != nil {
			t.Fatal(err)
		}
	}
	if err := tx.Commit(); err != nil {
		t.Fatal(err)
	}
	if _, err := db.Exec(`INSERT INTO places (key, id) ` + strings.ReplaceAll(placesAfter, "?1", "0") + `; UPDATE vault SET placed = (` + lastRow + `)`); err != nil {
		t.Fatal(err)
	}
}

func oldName(i int) string { return fmt.Sprintf("cu_%016d", i) }

// What an older release issued stays valid. The first pseudonym of a person is given out
// again, whatever spelling comes, and the others are named beside it.
func TestPseudonymsOfOlderVaultsAreJoined(t *testing.T) {
	path := filepath.Join(t.TempDir(), "vault.db")
	older(t, path, "bea@example.com", "carl", "Bea@Example.com", "13800138000", "+8613800138000", "BEA@example.com")
	for range 2 { // opened again, nothing changes
		v := open(t, path)
		bea := issue(t, v, Customer, "bea@EXAMPLE.com", "Bea@Example.com")
		if bea[0] != bea[1] || bea[0].Pseudonym != oldName(0) || bea[0].Also != oldName(2)+" "+oldName(5) {
			t.Errorf("bea has %+v", bea)
		}
		if phone := issue(t, v, Customer, "138 0013 8000")[0]; phone.Pseudonym != oldName(3) || phone.Also != oldName(4) {
			t.Errorf("the phone has %+v", phone)
		}
		if carl := issue(t, v, Customer, "carl")[0]; carl.Pseudonym != oldName(1) || carl.Also != "" {
			t.Errorf("carl has %+v", carl)
		}
		for i, want := range []string{"bea@example.com", "carl", "Bea@Example.com"} {
			if value, _, err := v.Reveal(t.Context(), oldName(i)); value != want || err != nil {
				t.Errorf("%s reveals %q, %v, want %q", oldName(i), value, err, want)
			}
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		if err := Inspect(t.Context(), path, testKey, func(Known) error { return nil }); err != nil {
			t.Error(err)
		}
	}
	v := open(t, path)
	if _, _, err := v.Reveal(t.Context(), oldName(0)); err != nil {
		t.Fatal(err)
	}
	if err := v.Erase(t.Context(), oldName(5)); err != nil {
		t.Fatal(err)
	}
	for _, i := range []int{0, 2, 5} {
		if _, _, err := v.Reveal(t.Context(), oldName(i)); !errors.Is(err, ErrErased) {
			t.Errorf("%s is one of a person who was erased, and gives %v", oldName(i), err)
		}
	}
	if _, _, err := v.Reveal(t.Context(), oldName(1)); err != nil {
		t.Errorf("carl: %v", err)
	}
}

// An upgrade that a crash ended goes on where it was.
func TestUpgradeGoesOn(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short a few rows are enough")
	}
	path := filepath.Join(t.TempDir(), "vault.db")
	values := make([]string, formsAtOnce+10)
	for i := range values {
		values[i] = fmt.Sprint("Customer ", i)
	}
	older(t, path, values...)
	db, err := sql.Open("sqlite", path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := db.Exec(upgrades[2]); err != nil {
		t.Fatal(err)
	}
	v, err := newFile(testKey, nil)
	if err != nil {
		t.Fatal(err)
	}
	v.write = db
	if err := v.giveSomeForms(0); err != nil { // and then the process ends
		t.Fatal(err)
	}
	var formed int
	if err := db.QueryRow(`SELECT formed FROM vault`).Scan(&formed); err != nil || formed != formsAtOnce {
		t.Fatalf("after one step it is at row %d, %v", formed, err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if err := Inspect(t.Context(), path, testKey, func(Known) error { return nil }); err != nil {
		t.Errorf("half way: %v", err)
	}
	var got, want []string
	for i, s := range issue(t, open(t, path), Customer, values...) {
		got, want = append(got, s.Pseudonym), append(want, oldName(i))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
