package route

import (
	"errors"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

// OrderSupplier describes the caller as a source of orders and refunds.
func (c *Call) OrderSupplier() purchase.Caller {
	return purchase.Caller{
		Merchant: c.Merchant, Actor: c.Actor, Via: c.Via, Person: c.Principal.Person, Credential: c.Principal.Credential,
		RequestID: c.RequestID, IsProgram: !c.Owned && !users.IsSession(c.Principal),
	}
}

// purchaseProblem maps the errors of package purchase. It returns nil for any other.
func purchaseProblem(err error) *Problem {
	if e, ok := errors.AsType[*purchase.Ambiguous](err); ok {
		hint := "use the main number of the order that you mean"
		if e.Short != "" {
			hint = "if you mean that order, give its number as it is stored, or its customer_account; otherwise store your order first"
		}
		return NewProblem(http.StatusUnprocessableEntity, "ORDER_AMBIGUOUS", e.Error(), hint)
	}
	e, ok := errors.AsType[*purchase.SourceError](err)
	switch {
	case !ok:
		return nil
	case e.Kind == purchase.SourceUnavailable:
		return NewProblem(http.StatusServiceUnavailable, "ORDER_SOURCE_UNAVAILABLE", e.Message, e.Hint).Retry(int(e.RetryAfter / time.Second))
	case e.Kind == purchase.SourceInvalid:
		return NewProblem(http.StatusUnprocessableEntity, "ORDER_SOURCE_INVALID", e.Message, e.Hint)
	}
	return NewProblem(http.StatusUnprocessableEntity, string(domain.RuleOrderMissing), e.Message, e.Hint)
}
