package route

import (
	"context"
	"errors"
	"net/http"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/clock"
)

// Identify is the principal of a request's header, or of the pay panel that the console asks for.
func (s *Router) Identify(ctx context.Context, h http.Header) (identity.Principal, error) {
	if k := panel.CredentialOf(ctx); k != nil {
		return k.Link.Principal(), s.VerifyPanel(ctx, k)
	}
	token, err := identity.Bearer(h)
	if err != nil {
		return identity.Principal{}, err
	}
	p, err := s.Tokens.Verify(ctx, token)
	if err == nil && users.IsSession(p) {
		p, err = s.VerifySession(ctx, p)
	}
	switch identity.KindOf(err) {
	case identity.Expired, identity.NotYet, identity.FromFuture: // a good token may look like that by a wrong clock
		if jumped := s.Jumped(); jumped != nil {
			return p, jumped
		}
	}
	return p, err
}

// unidentified answers a request without a sender.
func (s *Router) unidentified(r *http.Request, err error) *Problem {
	err = withCause(r.Context(), err)
	if errors.Is(err, clock.ErrJumped) || errors.Is(err, errStoreSilent) {
		return problemOf(err)
	}
	if identity.KindOf(err) == identity.Unavailable || errors.Is(err, context.DeadlineExceeded) {
		return NewProblem(http.StatusServiceUnavailable, "TOKENS_UNAVAILABLE", identity.UnavailableText, "").Retry(5)
	}
	// Only now is the limit applied: others at the same address may have valid tokens.
	from := stranger(r)
	if s.Limits != nil && from != "" {
		if wait := s.Limits.InvalidToken(from, s.Clock.Now()); wait > 0 {
			return tooOften(wait)
		}
	}
	s.Log.InfoContext(r.Context(), "api: authentication failed", "request_id", r.Header.Get(RequestHeader), "address", from, "reason", err)
	return NewProblem(http.StatusUnauthorized, "UNAUTHENTICATED", identity.PublicText, "send Authorization: Bearer TOKEN; create a token with amends token issue")
}
