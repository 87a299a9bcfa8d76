package logins

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/auth/users"
)

// accessTokenRoutes manage the tokens of programs, as amends token does.
func (s *Handlers) accessTokenRoutes() {
	const path = "/v1/tokens"
	tags := []string{"users"}
	route.Add(s.router, huma.Operation{
		OperationID: "list-tokens", Method: http.MethodGet, Path: path, Summary: "List valid API tokens", Tags: tags, Errors: userErrors(),
	}, withUsers(s, s.listTokens))
	route.Add(s.router, huma.Operation{
		OperationID: "issue-token", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated, Summary: "Issue an API token", Tags: tags, Errors: userErrors(),
		Description: "The token is returned only once. The merchant, owner or agent that it names must exist.",
	}, withUsers(s, s.issueToken))
	route.Add(s.router, huma.Operation{
		OperationID: "revoke-token", Method: http.MethodDelete, Path: path + "/{token}", DefaultStatus: http.StatusNoContent, Summary: "Revoke an API token", Tags: tags, Errors: userErrors(),
		Description: "Takes effect on all nodes within a second, also for open event feeds and the invitations that the token created. To see what remains, list the tokens with the parameter leaving.",
	}, withUsers(s, s.revokeToken))
}

func (s *Handlers) listTokens(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
	Leaving string `query:"leaving" maxLength:"4096" doc:"Comma-separated token IDs. Adds what remains of them once they are revoked"`
},
) (*route.Body[types.AccessTokens], error) {
	all, err := d.Ring().Tokens()
	if err != nil {
		return nil, err
	}
	body, unattributed := types.AccessTokens{Tokens: []types.AccessToken{}}, map[string]int{}
	for _, t := range slices.Backward(all) {
		if t.State == "live" {
			unattributed[t.ID] = len(body.Tokens)
			body.Tokens = append(body.Tokens, accessToken(t.Issued, ""))
		}
	}
	for change, err := range s.accessChanges(ctx, latest) {
		if err != nil { // the list leads to revocations, which must not depend on the log
			s.Log.ErrorContext(ctx, "api: issuers of tokens not read", "error", err)
		}
		if err != nil || len(unattributed) == 0 {
			break
		}
		if i, ok := unattributed[change.ID]; ok && change.Action == string(domain.AccessTokenIssued) {
			body.Tokens[i].IssuedBy, body.Tokens[i].IssuedByPerson = change.Actor, change.Person
			delete(unattributed, change.ID)
		}
	}
	if in.Leaving != "" {
		body.Remaining = s.remainingOf(ctx, c, remaining.Leaver{Tokens: strings.Split(in.Leaving, ",")})
	}
	return route.OK(body), nil
}

func grantOfToken(t identity.Issued) users.Grant {
	return users.Grant{Role: t.Role, Merchant: t.Merchant, Account: t.Subject}
}

func accessToken(t identity.Issued, token string) types.AccessToken {
	return types.AccessToken{ID: t.ID, Token: token, Membership: membership(grantOfToken(t)), IssuedAt: t.Issued, ExpiresAt: t.Expires, Abilities: string(t.Abilities())}
}

func (s *Handlers) issueToken(ctx context.Context, c *route.Call, d *users.Directory, in *struct{ Body types.AccessTokenIssue }) (*route.Body[types.AccessToken], error) {
	g := users.Grant{Role: domain.Role(in.Body.Role), Merchant: in.Body.Merchant, Account: in.Body.Account}
	if !route.Printable(g.Merchant) {
		return nil, route.BadRequest("body.merchant", "contains a non-printable character")
	}
	abilities, err := access.ParseAbilities(g.Role, in.Body.Abilities)
	if err != nil {
		return nil, route.BadRequest("body.abilities", err.Error())
	}
	if err := s.checkGrant(ctx, &g); err != nil {
		return nil, err
	}
	token, err := s.issue(ctx, c, d, g, abilities, time.Duration(in.Body.Seconds)*time.Second)
	return route.OK(token), err
}

// issue creates a token or an API key, and records who did.
func (s *Handlers) issue(ctx context.Context, c *route.Call, d *users.Directory, g users.Grant, abilities identity.Abilities, ttl time.Duration) (types.AccessToken, error) {
	token, issued, err := d.Ring().Issue(ctx, identity.Grant{
		Role: g.Role, Merchant: g.Merchant, Subject: g.Account, TTL: ttl, Abilities: abilities,
		Credential: domain.Credential{Kind: domain.CredentialToken, Person: c.Principal.Person, By: c.Principal.Actor()}.String(),
	})
	if err != nil {
		return types.AccessToken{}, err
	}
	if err := s.record(ctx, c, accessChange(domain.AccessTokenIssued, g, "", issued.ID)); err != nil {
		_, _ = d.Ring().RevokeToken(context.WithoutCancel(ctx), issued.ID) // only tidies the list: nobody has the token
		return types.AccessToken{}, err
	}
	return accessToken(issued, token), nil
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
	revoked, err := d.Ring().RevokeToken(ctx, in.ID)
	if !revoked {
		return nil, err
	}
	change := accessChange(domain.AccessTokenRevoked, grantOfToken(all[i].Issued), "", in.ID)
	s.recordDone(ctx, c, change)
	return nil, cmp.Or(err, s.endLinks(ctx, []domain.RecordAccess{change}))
}
