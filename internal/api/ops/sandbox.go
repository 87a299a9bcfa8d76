package ops

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// sandboxPath needs no token, because a login page has to say it too.
const sandboxPath = "/v1/sandbox"

func (s *Handlers) getSandbox(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(s.SandboxOf("")) // a caller that is gone needs no response
}

func (s *Handlers) sandboxRoutes() {
	s.router.Public().HandleFunc("GET "+sandboxPath, s.getSandbox)
	route.Add(s.router, huma.Operation{
		OperationID: "get-merchant-sandbox", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/sandbox",
		Summary: "Check whether a merchant's payouts and SMS are simulated", Tags: []string{"operations"},
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Sandbox], error) {
		err := s.View(ctx, c, func(*domain.Merchant) {})
		return route.OK(s.SandboxOf(c.Merchant)), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-sandbox-code", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts/{payout}/sandbox-code",
		Summary: "Retrieve the simulated SMS of a payout that you requested", Tags: []string{"operations"},
		Description: "Available only while the ledger has no live rail and no SMS provider, for any merchant or on any node. Going live ends this permanently.",
	}, s.sandboxCode)
	route.Add(s.router, huma.Operation{
		OperationID: "list-codes", Method: http.MethodGet, Path: "/v1/codes",
		Summary: "List the verification codes in the demo inbox", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory.",
	}, func(ctx context.Context, _ *route.Call, in *struct {
		Merchant string `query:"merchant" maxLength:"128" doc:"Return only this merchant's codes"`
	},
	) (*route.Body[types.Inbox], error) {
		if s.Texted == nil {
			return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server has no demo inbox", "")
		}
		if s.Sandbox != nil && !s.Sandbox("").SMS {
			return nil, route.NewProblem(http.StatusNotFound, "NOT_FOUND", "the ledger is live: codes are sent by SMS, and there is no demo inbox", "")
		}
		all, err := s.Texted(ctx, in.Merchant)
		for i := range all {
			if err == nil {
				all[i].Phone, err = s.Privacy.Masked(ctx, "", vault.Phone, all[i].Phone)
			}
		}
		return route.OK(types.Inbox{Codes: append([]types.Texted{}, all...)}), err
	})
}

// sandboxCode stands in for the requester's phone. It asks whether the ledger is simulated after
// reading the code: a ledger records that it is live before it uses a provider, so a code that a
// provider may have sent is never returned.
func (s *Handlers) sandboxCode(ctx context.Context, c *route.Call, in *route.OfPayout) (*route.Body[types.Texted], error) {
	none, no := route.NotFound("you have no simulated code for this payout"), strings.ToUpper(in.Payout)
	if now := s.SandboxOf(""); s.Texted == nil || s.Simulated == nil || now.Payouts != types.SandboxAll || !now.SMS {
		return nil, route.NotFound("codes are not shown once the ledger has a real provider; without an SMS provider, the operator reads them with amends inbox")
	}
	requester := false
	if err := s.View(ctx, c, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil { // open payouts are always in memory
			to := m.Confirmer(p)
			requester = to.Role == c.Actor.Role && (to.ID == c.Actor.ID || c.Actor.Role == domain.RoleOwner)
		}
	}); err != nil {
		return nil, err
	}
	if !requester {
		return nil, none
	}
	codes, err := s.Texted(ctx, c.Merchant)
	if err != nil {
		return nil, err
	}
	simulated, err := s.Simulated(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(codes, func(t types.Texted) bool { return t.PayoutNo == no })
	if !simulated || i < 0 {
		return nil, none
	}
	codes[i].Phone, err = s.Privacy.Masked(ctx, c.Merchant, vault.Phone, codes[i].Phone)
	return route.OK(codes[i]), err
}
