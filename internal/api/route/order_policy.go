package route

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// OrderPolicy returns the policy that reads the states of the call's orders. It is nil if the call
// is about no registered merchant.
func (s *Commands) OrderPolicy(ctx context.Context, c *Call) (*domain.Policy, error) {
	if c.Merchant == "" {
		return nil, nil
	}
	return workflow.Policy(ctx, s.Ledger, c.Merchant)
}
