package vault

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

var erasedAt = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func issueAt(t *testing.T, s Scope, value string) Issued {
	t.Helper()
	all, err := s.Issue(t.Context(), Customer, "", "somebody else", value)
	if err != nil || all[0].Pseudonym == "" {
		t.Fatalf("%+v, %v", all, err)
	}
	return all[1]
}

// wantErasedAtM1 checks the state after m1 has erased bea, whom m2 holds.
func wantErasedAtM1(t *testing.T, v *Vault, pseudonyms ...string) {
	t.Helper()
	for _, pseudonym := range pseudonyms {
		_, _, at1 := v.At("m1").Reveal(t.Context(), pseudonym)
		_, _, at2 := v.At("m2").Reveal(t.Context(), pseudonym)
		if !errors.Is(at1, ErrErased) || at2 != nil {
			t.Errorf("%s at m1: %v; at m2: %v", pseudonym, at1, at2)
		}
	}
	if got := issueAt(t, v.At("m1"), " BEA@example.com"); got.Erased == nil || got.Pseudonym != "" || !got.Erased.At.Equal(erasedAt) {
		t.Errorf("issued again at m1: %+v", got)
	}
}

func TestScope(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		v, ctx := p.open(t), t.Context()
		m1, m2 := v.At("m1"), v.At("m2")
		bea := issueAt(t, m1, "bea@example.com").Pseudonym
		payee, err := v.IssuePayee(ctx, bea, "bank:6222020200112233445, Bea")
		if err := errors.Join(err, m1.Erase(ctx, erasedAt, bea), m1.Erase(ctx, erasedAt.Add(time.Hour), bea)); err != nil {
			t.Fatal(err)
		}
		wantErasedAtM1(t, v, bea, payee)
		if got := issueAt(t, m2, "bea@example.com"); got.Pseudonym != bea || got.Also != "" {
			t.Errorf("at m2: %+v", got)
		}
		if got, err := v.Payees(ctx, bea, func(string) bool { return true }); err != nil || !slices.Equal(got, []string{payee}) {
			t.Errorf("payees %v, %v", got, err)
		}
		if err := v.Erase(ctx, bea); err != nil {
			t.Fatal(err)
		}
		erased := issueAt(t, m1, "bea@example.com").Erased
		if names, _, err := m1.Known(ctx, Customer, "", "bea@example.com"); erased == nil || len(names) > 0 || err != nil || p.stores(t, "bea@example") {
			t.Fatalf("after the value was overwritten: %v, %v, %v", erased, names, err)
		}

		// She returns, is erased again, and returns again: limits see all her pseudonyms.
		second, err := m1.Restore(ctx, erased)
		if err := errors.Join(err, m1.Erase(ctx, erasedAt.Add(time.Hour), second.Pseudonym)); err != nil {
			t.Fatal(err)
		}
		third, err := m1.Restore(ctx, issueAt(t, m1, "bea@example.com").Erased)
		if err != nil || third.Also != bea+" "+second.Pseudonym {
			t.Fatalf("%+v, %v", third, err)
		}
		if got, err := m1.SubjectOf(ctx, third.Pseudonym); got != third || err != nil {
			t.Errorf("by pseudonym %+v, %v; want %+v", got, err, third)
		}
		if got := issueAt(t, v.At("m3"), "bea@example.com"); got.Erased != nil || got.Also != "" || third.Is(got.Pseudonym) {
			t.Errorf("a merchant that never knew her: %+v", got)
		}
		v.Close()
		hidden := 0
		if err := p.inspect(t, func(k Known) error {
			if k.Hidden {
				hidden++
			}
			return nil
		}); err != nil || hidden != 1 {
			t.Errorf("%d hidden, %v", hidden, err)
		}
	})
}

// A released vault is this one without the table of erasures.
func TestErasuresInReleasedVaults(t *testing.T) {
	path, ctx := filepath.Join(t.TempDir(), "vault.db"), t.Context()
	v := open(t, path)
	bea := issueAt(t, v.At("m1"), "bea@example.com").Pseudonym
	_, err := v.rows.(*file).write.Exec(`DROP TABLE erasures`)
	if err := errors.Join(err, v.Close(), Inspect(ctx, path, testKey, func(Known) error { return nil })); err != nil {
		t.Fatal(err)
	}
	v = open(t, path)
	if err := v.At("m1").Erase(ctx, erasedAt, bea); err != nil {
		t.Fatal(err)
	}
	wantErasedAtM1(t, v, bea)
	v.Close()

	db := database(t, projtest.PostgresURL(t))
	wantErasedAtM1(t, openIn(t, SharedOptions{DB: db, From: path}), bea)
	if err := db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `DROP TABLE ~erasures`)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	one, other := openIn(t, SharedOptions{DB: db}), openIn(t, SharedOptions{DB: db})
	_, _, err = other.At("m1").Reveal(ctx, bea) // it now assumes that m1 has erased nobody
	if err := errors.Join(err, one.At("m1").Erase(ctx, erasedAt, bea)); err != nil {
		t.Fatal(err)
	}
	wantErasedAtM1(t, other, bea)
}

func TestDryRunStoresNobody(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		v := p.open(t)
		m1, dry := v.At("m1"), v.At("m1").DryRun()
		bea, before := issueAt(t, m1, "bea@example.com").Pseudonym, count(t, v)
		known, standIn := issueAt(t, dry, " BEA@example.com").Pseudonym, issueAt(t, dry, "new@example.com").Pseudonym
		if known != bea || standIn == "" || standIn == issueAt(t, dry, "other@example.com").Pseudonym {
			t.Errorf("%s is %s, and somebody new is %q", bea, known, standIn)
		}
		if err := m1.Erase(t.Context(), erasedAt, bea); err != nil {
			t.Fatal(err)
		}
		restored, err := m1.Restore(t.Context(), issueAt(t, dry, "bea@example.com").Erased)
		if err != nil || restored.Pseudonym == bea || count(t, v) != before {
			t.Errorf("restored as %+v, %v; %d values, %d before", restored, err, count(t, v), before)
		}
	})
}
