package merchants

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/users"
)

func (s *Handlers) ownerRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "change-owner", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/owner",
		Summary: "Change a merchant's owner", Tags: []string{"merchants"}, Errors: route.CommandErrors,
		Description: "Ends the former owner's login, roles at the merchant, tokens, second factor, webhooks and automated agents, the tokens that they issued, and the merchant's API keys and tokens. If it is the only merchant, those include the keys for all merchants that can pay but cannot manage merchants. " +
			"Cancels their unconfirmed payouts. An agent who becomes the owner is removed as an agent. The new owner can add the former one as an agent. The notes list the revoked keys, and what remains.",
	}, s.changeOwner)
}

func (s *Handlers) changeOwner(ctx context.Context, c *route.Call, in *struct {
	route.ChangeInput[types.Operator]
	KeepKeys bool `query:"keep_keys" doc:"Leave the merchant's API keys valid, because the platform holds them and the former owner has none"`
},
) (*route.Written[types.Changed], error) {
	phone, err := s.phone(ctx, c, "phone", &in.Body.Phone, "")
	if err != nil {
		return nil, err
	}
	command := domain.ChangeOwner{Owner: domain.Operator{ID: in.Body.ID, Phone: phone}}
	var revoked []string
	out, err := s.Logins.ChangeEnding(ctx, c, in.Key, command, func(events []domain.Event) (ends func() error) {
		var leaving []users.Grant
		var former users.Grant
		for _, e := range events {
			switch e := e.(type) {
			case domain.AgentRemoved:
				leaving = append(leaving, users.Grant{Role: domain.RoleAgent, Merchant: c.Merchant, Account: e.Agent})
			case domain.OwnerChanged:
				former = users.Grant{Role: domain.RoleOwner, Merchant: c.Merchant, Account: e.Former}
				leaving = append(leaving, former)
			}
		}
		if leaving == nil {
			return nil
		}
		return func() error {
			if err := s.RemoveOwnersWebhooks(ctx, c); err != nil {
				return err
			}
			notes, err := s.Logins.EndAccessOfOwner(ctx, c, former, in.KeepKeys)
			if err != nil {
				return err
			}
			revoked = append(revoked, notes...)
			return s.Logins.EndRoles(ctx, c, leaving)
		}
	})
	if err != nil {
		return nil, err
	}
	if changed, ok := eventIn[domain.OwnerChanged](&out.Body); ok {
		left := s.Logins.NotesOnLeaving(ctx, c, users.Grant{Role: domain.RoleOwner, Merchant: c.Merchant, Account: changed.Former})
		out.Body.Notes = append(revoked, left...)
	}
	return out, nil
}
