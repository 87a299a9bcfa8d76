package identity

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestAPIKeyLastsUntilRevoked(t *testing.T) {
	w := newWorld(t)
	key, issued := w.issue(Grant{Subject: "shop", Role: domain.RolePlatform, Abilities: "write-orders", Credential: "token operator platform"})
	if _, no := parse(key); no == nil {
		t.Error("earlier releases would read the key as a signed token")
	}
	if strings.Contains(string(w.fs.Bytes("/home/identity.json")), key) {
		t.Error("the file holds the key")
	}
	_, err := w.ring.RotateKey(ctx)
	must(t, err)
	w.clock.Advance(10 * MaxTTL)
	p, err := w.verifier.Verify(ctx, key)
	if err != nil || p.Abilities != "write-orders" || p.Credential != "token operator platform" {
		t.Fatalf("%+v, %v", p, err)
	}
	if _, _, err := w.ring.StepUp(p); err == nil {
		t.Error("the key was exchanged for a full token")
	}
	_, err = w.ring.RevokeToken(ctx, issued.ID)
	must(t, err)
	w.refused(key, Revoked)

	// A full list forgets old revocations.
	must(t, w.ring.change(ctx, func(f *ringFile) error {
		for i := len(f.Revoked); i < maxListed; i++ {
			f.Revoked = append(f.Revoked, revokedID{fmt.Sprint(i), w.ring.now()})
		}
		return nil
	}))
	w.clock.Advance(2 * MaxTTL)
	_, err = w.ring.RevokeToken(ctx, "another")
	must(t, err)
	w.refused(key, Revoked)
}

func TestAPIKeyOfAnotherProcessWorksAtOnce(t *testing.T) {
	w := newWorld(t)
	w.refused(apiKeyPrefix+"unknown", Revoked) // the ring has just been read
	key, _, err := w.openRing().Issue(ctx, Grant{Subject: "shop", Role: domain.RolePlatform, Abilities: "write-orders"})
	must(t, err)
	_, err = w.verifier.Verify(ctx, key)
	must(t, err)
}
