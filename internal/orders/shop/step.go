package shop

import (
	"context"
	"sync/atomic"

	"github.com/amends-ledger/amends/domain"
)

type stepKey struct{}

// lookup is the result of a step's latest fetch.
type lookup struct {
	merchant, orderNo string
	facts             *domain.OrderFacts
	err               error
}

// WithStep marks one step of a user, such as a page or a tool call, which may read, check and pay an
// order in several API calls. Nothing outlives the step, so the next one sees the order's changes.
func WithStep(ctx context.Context) context.Context {
	return context.WithValue(ctx, stepKey{}, new(atomic.Pointer[lookup]))
}

// OncePerStep calls fetch, unless the step has just fetched this order. Do not modify the result.
func OncePerStep(ctx context.Context, merchant, orderNo string, fetch func() (*domain.OrderFacts, error)) (*domain.OrderFacts, error) {
	latest, ok := ctx.Value(stepKey{}).(*atomic.Pointer[lookup])
	if !ok {
		return fetch()
	}
	if l := latest.Load(); l != nil && l.merchant == merchant && l.orderNo == orderNo {
		return l.facts, l.err
	}
	facts, err := fetch()
	latest.Store(&lookup{merchant, orderNo, facts, err})
	return facts, err
}
