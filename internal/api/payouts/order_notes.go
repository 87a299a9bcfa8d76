package payouts

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
)

// refusedRequest is route.Commands.Refused for a payout request.
func (s *Handlers) refusedRequest(ctx context.Context, c *route.Call, r ledger.Request, receipt ledger.Receipt) *route.Problem {
	p := s.Refused(ctx, c, r, receipt)
	if c.Principal.Role == domain.RolePlatform && !c.FromConsole() {
		s.adviseOnReports(ctx, c, &r, p)
	}
	return p
}

// adviseOnReports says how to end a stored refund or stop. The caller's own
// copy of the order may not show it.
func (s *Handlers) adviseOnReports(ctx context.Context, c *route.Call, r *ledger.Request, p *route.Problem) {
	for i := range p.Failures {
		f := &p.Failures[i]
		if rule := domain.Rule(f.Rule); rule != domain.RuleOrderStateForbidden && rule != domain.RuleOrderAmountExceeded {
			continue
		}
		all, _, _ := s.Preparer.Purchases.Orders.Purchases(ctx, r.Merchant, r.Command.(domain.RequestPayout).OrderNo) // the refusal's own advice holds
		if len(all) == 0 {
			return
		}
		words, order := texts.In(string(c.Lang)), &all[0]
		var advice string
		switch {
		case order.State == domain.OrderOutdated || order.Awaited:
			advice = words.Say("order.outdated", "order", order.ID)
		case order.Reported != nil:
			advice = words.Say("order.reported", "order", strings.Join(order.Reported, ", "))
		case c.StatesOrder && !order.OnlyReported:
			advice = words.Say("order.stricter", "order", order.ID)
		default:
			return
		}
		f.Try = words.Join("earlier.join", []string{f.Try, advice})
		if i == p.Deciding {
			p.Hint = f.Try
		}
	}
}
