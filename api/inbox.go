package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/vault"
)

// inboxRoute shows the codes that were texted to whoever has the ledger's folder, and with it
// the key that they are made of. No token opens it.
func (s *Server) inboxRoute() {
	register(s, huma.Operation{
		OperationID: "list-codes", Method: http.MethodGet, Path: "/v1/codes",
		Summary: "List the verification codes in the demo inbox", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory.",
	}, func(ctx context.Context, _ *call, in *struct {
		Merchant string `query:"merchant" maxLength:"128" doc:"Return only this merchant's codes"`
	},
	) (*bodyOf[types.Inbox], error) {
		if s.o.Texted == nil {
			return nil, newProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server has no demo inbox", "")
		}
		if s.o.Sandbox != nil && !s.o.Sandbox("").SMS {
			return nil, newProblem(http.StatusNotFound, "NOT_FOUND", "the ledger is live: codes are sent by SMS, and there is no demo inbox", "")
		}
		all, err := s.o.Texted(ctx, in.Merchant)
		for i := range all {
			if err == nil {
				all[i].Phone, err = s.privacy.Masked(ctx, "", vault.Phone, all[i].Phone)
			}
		}
		return &bodyOf[types.Inbox]{types.Inbox{Codes: append([]types.Texted{}, all...)}}, err
	})
}
