package merchants

import (
	"context"
	"math"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
)

// nextPolicy decides a merchant's next request. It is empty if it is not published yet.
func (s *Handlers) nextPolicy(ctx context.Context, c *route.Call) (*domain.Policy, error) {
	var name string
	err := s.View(ctx, c, func(m *domain.Merchant) { name = m.Profile.Policy })
	latest, _ := s.Ledger.Policy(name)
	return &latest.Policy, err
}

func tighterLimits(p *domain.Policy, q *quota.Standing) *[]types.TighterLimit {
	most := int64(math.MaxInt64)
	for _, limit := range []projections.Null{q.PerPayout, q.DailyAmount, q.MonthlyAmount} {
		if limit.Valid {
			most = min(most, limit.V)
		}
	}
	all := []types.TighterLimit{}
	for _, limit := range policy.TighterLimits(p, most) {
		out := types.TighterLimit{Key: limit.Key}
		if limit.Amount != nil {
			out.Amount = route.WireMoney(*limit.Amount)
		}
		if limit.Percent != nil {
			out.Percent = limit.Percent.String()
		}
		all = append(all, out)
	}
	return &all
}
