package vault

import (
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func wantValues(t *testing.T, v *Vault, refs []Ref, want []string) {
	t.Helper()
	got, err := v.Values(t.Context(), refs)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("values (-want +got):\n%s", diff)
	}
}

func TestValuesRespectErasures(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		v, ctx := p.open(t), t.Context()
		m1 := v.At("m1")
		ann, bea, cy := issueAt(t, m1, "Ann").Pseudonym, issueAt(t, m1, "bea").Pseudonym, issueAt(t, m1, "cy").Pseudonym
		payees, err := v.IssuePayees(ctx, Paid{ann, "bank:1"}, Paid{ann, "bank:2"}, Paid{bea, "bank:3"}, Paid{"", "bank:4"})
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(m1.Erase(ctx, erasedAt, bea, payees[1]), v.Erase(ctx, cy)); err != nil {
			t.Fatal(err)
		}
		var refs []Ref
		var want []string
		for _, c := range []struct{ pseudonym, atM1, atM2 string }{
			{ann, "Ann", "Ann"},
			{bea, "", "bea"},
			{cy, "", ""},
			{payees[0], "bank:1", "bank:1"},
			{payees[1], "", "bank:2"},
			{payees[2], "", "bank:3"},
			{payees[3], "bank:4", "bank:4"},
			{"ph_" + ann[3:], "", ""}, // has the same key in the index
			{"", "", ""},
		} {
			refs = append(refs, Ref{"m1", c.pseudonym}, Ref{"m2", c.pseudonym})
			want = append(want, c.atM1, c.atM2)
		}
		wantValues(t, v, refs, want)
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		wantValues(t, p.open(t), refs, want)
	})
}

func TestValuesOfAnImport(t *testing.T) {
	path := filepath.Join(t.TempDir(), "vault.db")
	v := open(t, path)
	names := make([]string, max(maxReadAtOnce, maxCachedAtOnce)+1)
	for i := range names {
		names[i] = fmt.Sprint("buyer-", i)
	}
	subjects, err := v.Issue(t.Context(), Customer, names...)
	if err != nil {
		t.Fatal(err)
	}
	var refs []Ref
	for _, s := range subjects {
		refs = append(refs, Ref{"m1", s.Pseudonym})
	}
	wantValues(t, v, refs, names) // neither cached nor indexed yet
	if err := v.Close(); err != nil {
		t.Fatal(err)
	}
	v = open(t, path)
	wantValues(t, v, refs, names)
	if n := len(fileOf(v).byName.young); n > 0 {
		t.Errorf("reading a list has cached %d rows", n)
	}
}
