package identity

import (
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// A merchant that removes staff without end keeps to its share of the list, and nothing that was
// revoked becomes valid again.
func TestMerchantCutoffsAreMerged(t *testing.T) {
	r := newWorld(t).openRing()
	f, now := &ringFile{}, r.now()
	var revoked []Principal
	for i := range maxMerchantCutoffs + 3 {
		p := Principal{Role: domain.RoleAgent, Subject: fmt.Sprint(i), Merchant: "m1", IssuedAt: now.Add(time.Duration(i-2*maxMerchantCutoffs) * time.Second)}
		revoked = append(revoked, p)
		must(t, f.addCutoff(r, revokedFrom{string(p.Role) + roleSeparator + p.Subject, p.Merchant, p.IssuedAt}))
	}
	if len(f.Cutoffs) != maxMerchantCutoffs {
		t.Errorf("%d cutoffs, want %d", len(f.Cutoffs), maxMerchantCutoffs)
	}
	for _, p := range revoked[:10] {
		if !f.after(p, p.IssuedAt).After(p.IssuedAt) {
			t.Errorf("the token of %s is valid again", p.Subject)
		}
	}
}
