package payouts

import (
	"context"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// Command builds the command of a payout request, for interfaces other than these routes.
func (s *Handlers) Command(ctx context.Context, c *route.Call, q *types.PayoutRequest) (domain.Command, error) {
	return s.requestPayout(ctx, c, q)
}

// actsAsProgram reports whether the actor is an automated agent, whatever its credential.
func (s *Handlers) actsAsProgram(ctx context.Context, c *route.Call) (automated bool, err error) {
	if c.Actor.Role == domain.RoleAgent {
		err = s.View(ctx, c, func(m *domain.Merchant) { automated = m.Agents[c.Actor.ID].Automated() })
	}
	return automated, err
}

// approverOf is types.Waiting.Approver.
func approverOf(m *domain.Merchant, p *domain.Payout) string {
	if confirmer := m.Confirmer(p); confirmer != p.By {
		return confirmer.String()
	}
	return ""
}
