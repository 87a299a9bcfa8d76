package route

import (
	"cmp"
	"errors"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// tooOften is the answer to who asks too often.
func tooOften(wait time.Duration) *Problem {
	p := NewProblem(http.StatusTooManyRequests, "RATE_LIMITED", "rate limit exceeded", "the request had no effect; retry with the same Idempotency-Key")
	return p.Retry(int((wait + time.Second - 1) / time.Second))
}

// mistrusts is how long an address must wait after too many wrong passwords or links. Those can be
// guessed, so the limit applies before they are checked.
func (s *Router) mistrusts(address string) time.Duration {
	if s.Limits == nil || address == "" {
		return 0
	}
	return s.Limits.Refused(address, s.Clock.Now())
}

// CountRefused counts a password or link that was refused, and not one that could not be checked.
func (s *Router) CountRefused(address string, err error) {
	if s.Limits != nil && address != "" && identity.KindOf(err) != identity.Unavailable && !errors.Is(err, clock.ErrJumped) {
		s.Limits.CountRefused(address, s.Clock.Now())
	}
}

// Charge takes so many requests' worth from the caller's limits. The answer to who
// asked too often is a problem.
func (s *Router) Charge(c *Call, operation string, cost int) *Problem {
	if s.Limits == nil || cost <= 0 || c.Owned {
		return nil
	}
	wait, _ := s.Limits.Allow(c.limited(operation, cost), s.Clock.Now())
	if wait <= 0 {
		return nil
	}
	return tooOften(wait)
}

func (s *Router) succeeded(c *Call, operation string) {
	if s.Limits != nil && !c.Owned && limit.CountsOnlyFailures(operation) {
		s.Limits.Succeeded(c.limited(operation, 1), s.Clock.Now())
	}
}

// limited describes the call to the rate limits.
func (c *Call) limited(operation string, cost int) limit.Request {
	p := &c.Principal
	r := limit.Request{
		Actor: string(p.Role) + "/" + p.Merchant + "/" + p.Subject, System: p.Role != domain.RoleOwner && p.Role != domain.RoleAgent,
		Merchant: c.Merchant, Operation: operation, Cost: cost,
	}
	switch c.Actor.Role {
	case domain.RoleOwner: // a merchant has one, who can be named with or without an ID
		r.Person = "owner/" + cmp.Or(p.Merchant, c.Merchant)
	case domain.RoleAgent:
		r.Person = "agent/" + cmp.Or(p.Merchant, c.Merchant) + "/" + c.Actor.ID
	}
	return r
}
