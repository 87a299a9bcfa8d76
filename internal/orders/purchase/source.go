package purchase

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/shop"
	"github.com/amends-ledger/amends/ledger"
)

// sourceActor is who the log names when a response of the order source redirects an order. It has
// the platform's rank, because only the operator and administrators can connect a source.
var sourceActor = domain.Actor{Role: domain.RolePlatform, ID: "order-source"}

func bySource(merchant string) Caller {
	return Caller{Merchant: merchant, Actor: sourceActor, IsProgram: true}
}

// Source is where a merchant's orders are fetched: a connected shop, or the embedding program. The zero
// Source is that of a merchant that has only stored orders.
type Source struct {
	Order  func(ctx context.Context, merchant, orderNo string) (*types.OrderPut, error)
	MaxAge time.Duration // see shop.Shop
	Host   string
}

// HasSource reports whether a merchant's orders are fetched.
func (s *Registry) HasSource(merchant string) bool {
	from, err := s.SourceOf(merchant)
	return from.Order != nil || err != nil
}

// Current returns the facts to decide a request on, or nil if there is no such order.
func (s *Registry) Current(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error) {
	facts, err := s.LookUp(ctx, merchant, orderNo)
	if err != nil || facts != nil {
		return facts, err
	}
	if !s.HasSource(merchant) {
		return s.inPlaceOfOrder(ctx, merchant, orderNo)
	}
	// A policy that needs no order would accept the request, and Recheck would then refuse its code.
	policy, err := s.policy(ctx, merchant)
	if err == nil && policy != nil && !policy.OrderRequired {
		err = missingAtSource(orderNo, "check the order number")
	}
	return nil, err
}

// Recheck is Current for a payout that was already requested. The ledger would keep the request's
// facts of an order that is not found, so one that its source has dropped is an error here.
func (s *Registry) Recheck(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error) {
	if !s.HasSource(merchant) {
		return s.OfPayout(ctx, merchant, orderNo)
	}
	facts, err := s.lookUpExact(ctx, merchant, orderNo)
	if err == nil && facts == nil {
		err = fmt.Errorf("%w: %w", ledger.ErrOrderMissing, missingAtSource(orderNo, "cancel the payout"))
	}
	return Under(orderNo, facts), err
}

// fetchOnce is fetch, once in a user's step.
func (s *Registry) fetchOnce(ctx context.Context, from Source, merchant, orderNo string) (*domain.OrderFacts, error) {
	return shop.OncePerStep(ctx, merchant, orderNo, func() (*domain.OrderFacts, error) { return s.fetch(ctx, from, merchant, orderNo) })
}

// fetch stores the source's response, and returns the order as it is then. It may have another number.
func (s *Registry) fetch(ctx context.Context, from Source, merchant, orderNo string) (*domain.OrderFacts, error) {
	// In whole seconds, so that lookups in quick succession mostly write once.
	asked := s.Clock.Now().UTC().Truncate(time.Second)
	var facts *types.OrderPut
	err := s.calls.do(ctx, merchant, func(ctx context.Context) (err error) {
		facts, err = from.Order(ctx, merchant, orderNo)
		return err
	})
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.Is(err, errSourceBusy): // no fallback, or a flood of requests could hide a refund
		return nil, sourceUnavailable(err.Error())
	case err != nil:
		return s.fallBack(ctx, merchant, orderNo, from.MaxAge, err)
	case facts == nil:
		return nil, s.forgetFetch(ctx, merchant, orderNo)
	}
	storedAs, _, err := s.put(ctx, bySource(merchant), types.OrderPut{OrderNo: facts.OrderNo, OrderFacts: facts.OrderFacts}, asked)
	if wrong, ok := errors.AsType[*domain.Invalid](err); ok {
		return nil, invalidAtSource(strings.TrimPrefix(wrong.Field, "order.") + ": " + wrong.Why)
	} else if err != nil {
		return nil, err
	}
	return s.Orders.Order(ctx, merchant, storedAs)
}

// fallBack returns the stored order if the failure is temporary and the order was fetched recently.
func (s *Registry) fallBack(ctx context.Context, merchant, orderNo string, maxAge time.Duration, failure error) (*domain.OrderFacts, error) {
	s.logFailure(ctx, merchant, failure)
	e, ok := errors.AsType[*shop.Error](failure)
	if !ok { // an embedding program's error is not for staff to read
		return nil, sourceUnavailable("see the server log")
	}
	if !e.Temporary {
		return nil, invalidAtSource(e.Cause)
	}
	stored, err := s.stored(ctx, merchant, orderNo)
	if err != nil || stored != nil && s.Clock.Now().Sub(stored.FetchedAt).Abs() < maxAge {
		return stored, err
	}
	return nil, sourceUnavailable(e.Cause)
}

// forgetFetch keeps fallBack from reviving an order that its source has dropped.
func (s *Registry) forgetFetch(ctx context.Context, merchant, orderNo string) error {
	stored, err := s.Orders.Order(ctx, merchant, orderNo)
	if err != nil || stored == nil || stored.FetchedAt.IsZero() {
		return err
	}
	stored.FetchedAt = time.Time{}
	// As a correction of nothing, it does not count as the source's agreement with earlier ones.
	_, err = s.store(ctx, bySource(merchant), []orders.Patch{{Facts: *stored, Correction: true}})
	return err
}

// logFailure omits the order number: on the pay page it may be a customer's account.
func (s *Registry) logFailure(ctx context.Context, merchant string, err error) {
	s.Log.WarnContext(ctx, "api: order source failed", "merchant", merchant, "error", oneLine(err))
}
