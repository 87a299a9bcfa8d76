package identity

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

const fastBy = 8 * time.Hour

var billing = Grant{Subject: "billing", Role: domain.RolePlatform, Abilities: "record-top-ups"}

func TestAfterAFastClock(t *testing.T) {
	w := newWorld(t)
	before, _ := w.issue(amy)
	w.clock.Set(monday.Add(fastBy))
	during, _ := w.issue(amy)
	key, _ := w.issue(billing)
	other, listed := w.issue(Grant{Subject: "office", Role: domain.RolePlatform})
	must(t, w.ring.RevokeAll(t.Context(), "amy", ""))
	w.clock.Set(monday)

	after, _ := w.issue(amy)
	w.refused(key, "")
	w.refused(after, "")
	w.refused(before, Revoked)
	w.refused(during, FromFuture)
	w.refused(other, FromFuture)
	refused, until, err := w.ring.DatedAhead()
	if err != nil || len(refused) != 1 || refused[0].ID != listed.ID || !until.Equal(monday.Add(fastBy)) {
		t.Errorf("dated ahead: %v, revoked until %v, %v", refused, until, err)
	}
	p, err := w.verifier.Verify(t.Context(), after)
	must(t, err)
	stepped, _, err := w.ring.StepUp(p)
	must(t, err)
	w.refused(stepped, "")

	w.clock.Set(monday.Add(fastBy + time.Hour))
	w.refused(before, Revoked)
	w.refused(during, Revoked)
	w.refused(stepped, Expired)
	w.refused(after, "")
	w.clock.Set(monday.Add(DefaultTTL + Leeway))
	w.refused(after, Expired)
}

func TestWhatIsDatedAheadCanBeRevoked(t *testing.T) {
	for name, revoke := range map[string]func(*world) error{
		"by subject":   func(w *world) error { return w.ring.RevokeAll(t.Context(), "billing", "") },
		"by a restore": func(w *world) error { return w.ring.RevokeUpTo(t.Context(), monday) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.clock.Set(monday.Add(fastBy))
			must(t, w.ring.RevokeAll(t.Context(), "billing", ""))
			key, _ := w.issue(billing)
			w.clock.Set(monday)
			token, _ := w.issue(Grant{Subject: "billing", Role: domain.RolePlatform})
			must(t, revoke(w))
			for _, at := range []time.Duration{0, fastBy + time.Hour} {
				w.clock.Set(monday.Add(at))
				w.refused(key, Revoked)
				w.refused(token, Revoked)
			}
		})
	}
}

// A ring from a backup does not list what was issued since.
func TestUnlistedTokenWaitsForItsDate(t *testing.T) {
	w := newWorld(t)
	w.clock.Set(monday.Add(fastBy))
	must(t, w.ring.RevokeAll(t.Context(), "amy", ""))
	w.clock.Set(monday)
	token, _ := w.issue(amy)
	must(t, w.ring.change(t.Context(), func(f *ringFile) error {
		f.Tokens = nil
		return nil
	}))
	w.refused(token, FromFuture)
}
