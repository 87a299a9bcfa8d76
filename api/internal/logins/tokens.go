package logins

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/users"
)

// accessTokenRoutes manage the tokens of programs, as amends token does.
func (s *Handlers) accessTokenRoutes() {
	const path = "/v1/tokens"
	tags := []string{"users"}
	route.Add(s.router, huma.Operation{
		OperationID: "list-tokens", Method: http.MethodGet, Path: path, Summary: "List valid API tokens", Tags: tags, Errors: userErrors(),
	}, withUsers(s, func(_ context.Context, _ *route.Call, d *users.Directory, _ *struct{}) (*route.Body[types.AccessTokens], error) {
		all, err := d.Ring().Tokens()
		body := types.AccessTokens{Tokens: []types.AccessToken{}}
		for _, t := range slices.Backward(all) {
			if t.State == "live" {
				body.Tokens = append(body.Tokens, accessToken(t.Issued, ""))
			}
		}
		return route.OK(body), err
	}))
	route.Add(s.router, huma.Operation{
		OperationID: "issue-token", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated, Summary: "Issue an API token", Tags: tags, Errors: userErrors(),
		Description: "The token is returned only once. The merchant, owner or agent that it names must exist.",
	}, withUsers(s, s.issueToken))
	route.Add(s.router, huma.Operation{
		OperationID: "revoke-token", Method: http.MethodDelete, Path: path + "/{token}", DefaultStatus: http.StatusNoContent, Summary: "Revoke an API token", Tags: tags, Errors: userErrors(),
		Description: "Takes effect on all nodes within a second, also for open event feeds.",
	}, withUsers(s, s.revokeToken))
}

func grantOfToken(t identity.Issued) users.Grant {
	return users.Grant{Role: t.Role, Merchant: t.Merchant, Account: t.Subject}
}

func accessToken(t identity.Issued, token string) types.AccessToken {
	return types.AccessToken{ID: t.ID, Token: token, Membership: membership(grantOfToken(t)), IssuedAt: t.Issued, ExpiresAt: t.Expires}
}

func (s *Handlers) issueToken(ctx context.Context, c *route.Call, d *users.Directory, in *struct{ Body types.AccessTokenIssue }) (*route.Body[types.AccessToken], error) {
	g := users.Grant{Role: domain.Role(in.Body.Role), Merchant: in.Body.Merchant, Account: in.Body.Account}
	if !route.Printable(g.Merchant) {
		return nil, route.BadRequest("body.merchant", "contains a non-printable character")
	}
	if err := s.checkGrant(ctx, &g); err != nil {
		return nil, err
	}
	token, issued, err := d.Ring().Issue(ctx, identity.Grant{Role: g.Role, Merchant: g.Merchant, Subject: g.Account, TTL: time.Duration(in.Body.Seconds) * time.Second})
	if err != nil {
		return nil, err
	}
	s.logAccess(ctx, c, "token issued", g, "token_id", issued.ID)
	return route.OK(accessToken(issued, token)), nil
}

func (s *Handlers) revokeToken(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
	ID string `path:"token" doc:"Token ID" maxLength:"64"`
},
) (*struct{}, error) {
	all, err := d.Ring().Tokens()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(t identity.Listed) bool { return t.ID == in.ID })
	if i < 0 {
		return nil, route.NotFound("token not found")
	}
	if _, err := d.Ring().RevokeToken(ctx, in.ID); err != nil {
		return nil, err
	}
	s.logAccess(ctx, c, "token revoked", grantOfToken(all[i].Issued), "token_id", in.ID)
	return nil, nil
}
