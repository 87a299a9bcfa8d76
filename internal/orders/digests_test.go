package orders

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

func TestDigestsInAFile(t *testing.T) { checkDigests(t, scheduleFile(t)) }

func TestDigestsInADatabase(t *testing.T) {
	checkDigests(t, openShared(t, projtest.PostgresURL(t), ""))
}

// Each case stores an order with the digest "d", and then does something else.
func checkDigests(t *testing.T, f *File) {
	ctx := t.Context()
	merge := func(merchant string, from Origin, change func(*Patch)) func(Patch) error {
		return func(p Patch) error {
			change(&p)
			_, err := f.MergeFrom(ctx, merchant, from, p)
			return err
		}
	}
	for _, test := range []struct {
		name string
		then func(Patch) error
		want string
	}{
		{"nothing", func(Patch) error { return nil }, "d"},
		{"another digest", merge("a", Origin{}, func(p *Patch) { p.Digest = "e" }), "e"},
		{"an update without one", merge("a", Origin{}, func(p *Patch) { p.Digest = "" }), ""},
		{"an update by staff", merge("a", Origin{Staff: "owner/boss"}, func(p *Patch) { p.Facts.Total.Minor = 50 }), ""},
		{"a refund", merge("a", Origin{}, func(p *Patch) { p.Facts.Refunded = domain.Money{Minor: 1, Currency: "CNY"} }), ""},
		{"an overruled update", merge("a", Origin{}, func(p *Patch) { p.Facts.State = "paid" }), ""},
		{"another merchant's order", merge("b", Origin{}, func(p *Patch) { p.Facts.Total.Minor = 50 }), ""},
		{"an erasure", func(p Patch) error { return f.EraseItems(ctx, []Found{{Merchant: "a", OrderFacts: p.Facts}}) }, ""},
	} {
		p := Patch{Facts: facts(test.name, 100), Digest: "d"}
		p.Facts.State = "cancelled"
		if _, err := f.Merge(ctx, "a", p); err != nil {
			t.Fatal(err)
		}
		if err := test.then(p); err != nil {
			t.Fatal(err)
		}
		for merchant, want := range map[string]string{"a": test.want, "c": ""} {
			got, err := f.Digests(ctx, merchant, []string{"unknown", test.name})
			if err != nil || got[0] != "" || got[1] != want {
				t.Errorf("after %s, merchant %s has %q, want %q: %v", test.name, merchant, got, want, err)
			}
		}
	}
}
