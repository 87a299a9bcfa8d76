package merchants

import (
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

func (s *Handlers) setupRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-setup", Method: http.MethodGet, Path: "/v1/setup",
		Summary: "Retrieve the set-up checklist", Tags: []string{"merchants"},
		Description: "Each step's state is derived from the ledger, so it also reflects work done through the API or the command line.",
	}, s.getSetup)
}

// setupProgress is what a ledger has so far, for one merchant.
type setupProgress struct{ policy, merchant, agreement, funds, orders, staff, payout bool }

func (s *Handlers) getSetup(ctx context.Context, c *route.Call, in *struct {
	query.Fresh
	Merchant string `query:"merchant" maxLength:"128" doc:"Defaults to the caller's merchant, or to the first merchant by ID"`
},
) (*route.Body[types.Setup], error) {
	id := in.Merchant
	if own := c.Principal.Merchant; own != "" {
		if id != "" && id != own {
			return nil, route.NoMerchant()
		}
		id = own
	}
	if err := s.Wait(ctx, in.Fresh, wallet.Name); err != nil {
		return nil, err
	}
	balances, err := wallet.Balances(ctx, s.Views, id, projections.PageOptions{Limit: 1})
	if err != nil {
		return nil, err
	}
	var has setupProgress
	for _, b := range balances.Rows {
		id, has.funds, has.payout = b.Merchant, b.Credited > b.Reversed, b.Paid > 0
	}
	policy := ""
	if id != "" {
		c.Merchant = id
		if err := s.View(ctx, c, func(m *domain.Merchant) {
			has.merchant, has.agreement, has.staff, policy = true, m.Agreement.Version != "", hasPayingAgent(m), m.Profile.Policy
		}); err != nil {
			return nil, err
		}
		if has.orders, err = s.hasOrders(ctx, id); err != nil {
			return nil, err
		}
	}
	published, err := s.published(ctx, func(p *domain.PolicyPublished) bool { return policy == "" || p.Name == policy }, 1)
	if err != nil {
		return nil, err
	}
	has.policy = len(published) > 0
	return route.OK(types.Setup{Merchant: id, Steps: []types.SetupStep{
		{Step: "policy", Done: has.policy},
		{Step: "merchant", Done: has.merchant},
		{Step: "agreement", Done: has.agreement},
		{Step: "funds", Done: has.funds},
		{Step: "orders", Done: has.orders, Optional: has.payout}, // a policy need not require orders
		{Step: "staff", Done: has.staff, Optional: true},
		{Step: "payout", Done: has.payout},
		{Step: "live", Done: s.PaysRealMoney(id) && !s.SandboxOf(id).SMS, Optional: true},
	}}), nil
}

// hasPayingAgent reports whether an agent has the permission and the quota to request payouts.
func hasPayingAgent(m *domain.Merchant) bool {
	for _, a := range m.Agents {
		if !a.Removed && a.Quota != nil && a.Quota.Enabled && slices.Contains(a.Permissions, domain.PermissionInitiate) {
			return true
		}
	}
	return false
}

func (s *Handlers) hasOrders(ctx context.Context, merchant string) (bool, error) {
	if s.Orders == nil {
		return false, nil
	}
	found, err := s.Orders.Search(ctx, orders.Query{Merchant: merchant, Limit: 1})
	return len(found) > 0, err
}
