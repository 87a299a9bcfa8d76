package vault

import (
	"errors"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
)

// learnt are accounts in ranges that the phone library of release 0.11.0 did not know.
var learnt = []struct{ country, account, phone string }{
	{"", "16101234567", "+8616101234567"},
	{"CN", "161 0123 4568", "+8616101234568"},
	{"HK", "71012345", "+85271012345"},
	{"", "+852 7101 2346", "+85271012346"},
}

// issueUnlearnt stores an account as that release did, under a form that may have a generation.
func issueUnlearnt(t *testing.T, v *Vault, form, account string) domain.Subject {
	t.Helper()
	subject, err := v.issueOne(t.Context(), Customer, typed{form: form, value: account})
	if err != nil {
		t.Fatal(err)
	}
	return subject
}

// Marks and limits follow the pseudonym, so it must stay.
func TestCustomerInALearntRangeStaysTheSame(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		v, ctx := p.open(t), t.Context()
		for _, c := range learnt {
			if form := person.Account(c.account, c.country); form != c.phone {
				t.Fatalf("%+v has the form %s", c, form)
			}
			old := issueUnlearnt(t, v, person.Fold(c.account), c.account)
			wantKnown := func(account string, want ...string) {
				t.Helper()
				if got, err := v.Known(ctx, Customer, c.country, account); err != nil || !slices.Equal(got, want) {
					t.Errorf("%s is known as %v, want %v: %v", account, got, want, err)
				}
			}
			wantKnown(c.account, old.Pseudonym)
			got, err := v.IssueIn(ctx, Customer, c.country, c.account, c.account[:len(c.account)-1]+"0")
			if err != nil || got[0] != old || got[1].Pseudonym == old.Pseudonym {
				t.Fatalf("%+v and a neighbour are %+v, and were %+v: %v", c, got, old, err)
			}
			wantKnown(c.account, old.Pseudonym)
			wantKnown(c.phone, old.Pseudonym)
			if err := v.Erase(ctx, old.Pseudonym); err != nil {
				t.Fatal(err)
			}
			wantKnown(c.account)
			if p.stores(t, c.account) || p.stores(t, c.phone) {
				t.Errorf("%+v is stored after the erasure", c)
			}
		}
	})
}

func TestErasureOutlastsALearntRange(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		const account = "16101234567"
		v, ctx := p.open(t), t.Context()
		m1 := v.At("m1")
		first := issueUnlearnt(t, v, account, account).Pseudonym
		if err := errors.Join(m1.Erase(ctx, erasedAt, first), v.Erase(ctx, first)); err != nil {
			t.Fatal(err)
		}
		returned := issueUnlearnt(t, v, formInGeneration(account, 1), account).Pseudonym

		if names, _, err := m1.Known(ctx, Customer, "", account); err != nil || !slices.Equal(names, []string{returned}) {
			t.Errorf("the customer who has returned is known as %v, want %s: %v", names, returned, err)
		}
		erased := issueAt(t, m1, account).Erased
		if erased == nil {
			t.Fatal("the erasure is forgotten")
		}
		if got, err := m1.Restore(ctx, erased); err != nil || got.Pseudonym != returned || got.Also != first {
			t.Errorf("restored as %+v, want %s: %v", got, returned, err)
		}
	})
}
