package identity

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/storage/safefile"
)

// Release 0.11.0 made the key ring, a token of Amy's, and that token after a second factor.
func TestTokensOfAnEarlierRelease(t *testing.T) {
	w := newWorld(t)
	ring, err := os.ReadFile("testdata/0.11.0/identity.json")
	must(t, err)
	tokens, err := os.ReadFile("testdata/0.11.0/tokens.txt")
	must(t, err)
	must(t, safefile.Write(w.fs, "/home/identity.json", ring))
	w.verifier, err = NewVerifier(Options{Ring: w.openRing(), Clock: w.clock})
	must(t, err)

	plain, steppedUp, _ := strings.Cut(strings.TrimSpace(string(tokens)), "\n")
	for token, factor := range map[string]time.Time{plain: {}, steppedUp: monday} {
		p, err := w.verifier.Verify(ctx, token)
		if (Grant{Subject: p.Subject, Role: p.Role, Merchant: p.Merchant}) != amy || !p.SecondFactorAt.Equal(factor) {
			t.Errorf("%s as %+v", describe(err), p)
		}
	}
	w.clock.Advance(StepUpTTL + Leeway)
	w.refused(plain, "")
	w.refused(steppedUp, Expired)
}
