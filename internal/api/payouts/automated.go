package payouts

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
)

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
