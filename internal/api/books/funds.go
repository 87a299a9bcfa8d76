package books

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
)

// fundsRoutes compare wallets with the provider accounts that back them.
func (s *Handlers) fundsRoutes() {
	tags := []string{"rails"}
	respond := func(accounts []types.FundsAccount, err error) (*route.Body[types.Funds], error) {
		return route.OK(types.Funds{Accounts: append([]types.FundsAccount{}, accounts...)}), err
	}
	route.Add(s.router, huma.Operation{
		OperationID: "get-funds", Method: http.MethodGet, Path: "/v1/funds", Summary: "Retrieve the result of the last funds check", Tags: tags,
	}, func(context.Context, *route.Call, *struct{}) (*route.Body[types.Funds], error) {
		if s.Funds == nil {
			return respond(nil, nil)
		}
		return respond(s.Funds())
	})
	route.Add(s.router, huma.Operation{
		OperationID: "check-funds", Method: http.MethodPost, Path: "/v1/funds:check", Tags: tags,
		Summary:     "Compare wallets with the balances of the provider accounts",
		Description: "Queries the providers, or uses the given balance. The result replaces that of the last check. Nothing is paid.",
	}, func(ctx context.Context, c *route.Call, in *struct{ Body types.FundsCheck }) (*route.Body[types.Funds], error) {
		balance, err := route.ParseOptionalMoney("balance", in.Body.Balance)
		if err != nil {
			return nil, err
		}
		if balance != nil && in.Body.Rail == "" {
			return nil, route.BadRequest("body.rail", "is required with a balance")
		}
		var accounts []types.FundsAccount
		if s.CheckFunds != nil {
			accounts, err = s.CheckFunds(ctx, in.Body.Rail, balance, c.Actor.String())
		}
		if err == nil && len(accounts) == 0 && in.Body.Rail != "" {
			err = route.NotFound("rail " + in.Body.Rail + " is not a live rail that pays for any merchant")
		}
		return respond(accounts, err)
	})
}
