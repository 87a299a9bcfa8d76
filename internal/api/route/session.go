package route

import (
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"strconv"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
)

// SessionHeader names the backend's own session of the person in ActorHeader, so that one SMS code
// can cover further payouts of that session.
const SessionHeader = "Amends-Session"

// maxSessionBytes is enough for any session ID.
const maxSessionBytes = 256

// sessionOperations are those whose result depends on SessionHeader.
var sessionOperations = []string{"request-payout", "check-payout", "batch-payouts", "confirm-payout", "confirm-payouts", "get-payout", "create-panel-link"}

// InLogin reports whether a person calls in their own name, in a session that they have logged in to.
func (c *Call) InLogin() bool { return c.Via == "" && users.IsSession(c.Principal) }

// Session is domain.PayoutTerms.Session. An API token, which programs and people may share, has none
// unless it acts for somebody and names their session.
func (c *Call) Session() string {
	if c.InLogin() {
		return sessionHash(c.Principal.TokenID)
	}
	return c.NamedSession
}

// namedSession returns Call.NamedSession. It depends on the credential, so that another key cannot
// use a cover by naming the same session.
func namedSession(r *http.Request, p *identity.Principal) (string, *Problem) {
	name := r.Header.Get(SessionHeader)
	if name == "" {
		return "", nil
	}
	if len(name) > maxSessionBytes {
		return "", BadRequest("header."+SessionHeader, "must be at most "+strconv.Itoa(maxSessionBytes)+" bytes")
	}
	caller := p.Issuer + "\x00" + p.Subject + "\x00"
	if p.Method == identity.MethodBuiltIn { // an identity provider's tokens change every few minutes
		caller += p.TokenID
	}
	return domain.NamedSession + sessionHash(caller+"\x00"+name), nil
}

func sessionHash(id string) string {
	sum := sha256.Sum256([]byte("amends/1 session " + id))
	return hex.EncodeToString(sum[:12])
}
