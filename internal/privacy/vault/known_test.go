package vault

import (
	"slices"
	"testing"
)

// Somebody is found under every spelling, before and after a restart, and who is looked
// for in vain is not kept.
func TestKnown(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		v := p.open(t)
		bea := issue(t, v, Customer, "Bea@Example.com")[0].Pseudonym
		for range 2 {
			for value, want := range map[string][]string{"bea@example.com ": {bea}, "zoe": nil} {
				got, err := v.Known(t.Context(), Customer, "", value)
				if err != nil || !slices.Equal(got, want) {
					t.Errorf("%s: %v, %v", value, got, err)
				}
			}
			if got, err := v.Known(t.Context(), Phone, "", "bea@example.com"); err != nil || len(got) != 0 {
				t.Errorf("as a phone: %v, %v", got, err)
			}
			if n := count(t, v); n != 1 {
				t.Errorf("there are %d rows", n)
			}
			if err := v.Close(); err != nil {
				t.Fatal(err)
			}
			v = p.open(t)
		}
	})
}
