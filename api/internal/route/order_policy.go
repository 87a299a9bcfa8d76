package route

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// ErrOrderSource marks the Problem of an order that its source did not supply.
var ErrOrderSource = errors.New("fetch order")

// OrderPolicy returns the policy that reads the states of the call's orders. It is nil if the call
// is about no registered merchant.
func (s *Commands) OrderPolicy(ctx context.Context, c *Call) (*domain.Policy, error) {
	if c.Merchant == "" {
		return nil, nil
	}
	if known, err := workflow.Registered(ctx, s.Ledger, c.Merchant); !known || err != nil {
		return nil, err
	}
	var name string
	err := s.View(ctx, c, func(m *domain.Merchant) { name = m.Profile.Policy })
	published, _ := s.Ledger.Policy(name)
	return &published.Policy, err
}
