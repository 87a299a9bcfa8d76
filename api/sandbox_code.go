package api

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/vault"
)

func (s *Server) sandboxCodeRoute() {
	register(s, huma.Operation{
		OperationID: "get-sandbox-code", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts/{payout}/sandbox-code",
		Summary: "Retrieve the simulated SMS of a payout that you requested", Tags: []string{"operations"},
		Description: "Available only while the ledger has no live rail and no SMS provider, for any merchant or on any node. Going live ends this permanently.",
	}, s.sandboxCode)
}

// sandboxCode stands in for the requester's phone. It asks whether the ledger is simulated after
// reading the code: a ledger records that it is live before it uses a provider, so a code that a
// provider may have sent is never returned.
func (s *Server) sandboxCode(ctx context.Context, c *call, in *OfPayout) (*bodyOf[types.Texted], error) {
	none, no := notFound("you have no simulated code for this payout"), strings.ToUpper(in.Payout)
	if now := s.sandboxOf(""); s.o.Texted == nil || s.o.Simulated == nil || now.Payouts != types.SandboxAll || !now.SMS {
		return nil, none
	}
	requester := false
	if err := s.see(ctx, c, func(m *domain.Merchant) {
		p := m.Payouts[no] // open payouts are always in memory
		requester = p != nil && p.By.Role == c.actor.Role && (p.By.ID == c.actor.ID || c.actor.Role == domain.RoleOwner)
	}); err != nil {
		return nil, err
	}
	if !requester {
		return nil, none
	}
	codes, err := s.o.Texted(ctx, c.merchant)
	if err != nil {
		return nil, err
	}
	simulated, err := s.o.Simulated(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(codes, func(t types.Texted) bool { return t.PayoutNo == no })
	if !simulated || i < 0 {
		return nil, none
	}
	codes[i].Phone, err = s.privacy.Masked(ctx, c.merchant, vault.Phone, codes[i].Phone)
	return &bodyOf[types.Texted]{codes[i]}, err
}
