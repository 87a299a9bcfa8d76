package identity

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func TestWithdrawn(t *testing.T) {
	t.Parallel()
	token := Grant{Subject: "billing", Role: domain.RolePlatform}
	revoke := func(w *world, own Issued) {
		_, err := w.ring.RevokeToken(t.Context(), own.ID)
		must(t, err)
	}
	expire := func(w *world, _ Issued) { w.clock.Set(monday.Add(2 * DefaultTTL)) }
	revokeAll := func(w *world, _ Issued) { must(t, w.ring.RevokeAll(t.Context(), "billing", "")) }
	issue := func(g Grant) func(*world, Issued) {
		return func(w *world, _ Issued) {
			w.clock.Set(w.clock.Now().Add(time.Minute))
			w.issue(g)
		}
	}
	type steps = []func(*world, Issued)
	for name, c := range map[string]struct {
		grant Grant
		steps steps
		want  bool
	}{
		"a live key":                  {billing, nil, false},
		"a revoked key":               {billing, steps{revoke}, true},
		"a rotated key":               {billing, steps{issue(billing), revoke}, false},
		"all keys revoked":            {billing, steps{issue(billing), revokeAll}, true},
		"another subject's key":       {billing, steps{issue(Grant{Subject: "other", Role: domain.RolePlatform}), revoke}, true},
		"a token for another shop":    {billing, steps{issue(Grant{Subject: "billing", Role: domain.RolePlatform, Merchant: "m2"}), revoke}, true},
		"a revoked token":             {token, steps{revoke}, true},
		"an expired token":            {token, steps{expire}, false},
		"a rotated token, expired":    {token, steps{issue(token), revoke, expire}, false},
		"expired, and all is revoked": {token, steps{expire, revokeAll}, true},
	} {
		w := newWorld(t)
		_, own := w.issue(c.grant)
		for _, step := range c.steps {
			step(w, own)
		}
		if got, err := w.ring.Withdrawn(own.principal(), "m1"); got != c.want || err != nil {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}
