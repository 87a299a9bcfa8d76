package payouts

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/workflow"
)

// claimLinkRoutes hand out and manage claim links. Only the first two responses contain a link, and
// they derive it anew each time: no stored response has one.
func (s *Handlers) claimLinkRoutes() {
	const path = "/v1/merchants/{merchant}/payouts/{payout}"
	tags := []string{"payouts"}
	route.Add(s.router, huma.Operation{
		OperationID: "get-claim-link", Method: http.MethodGet, Path: path + "/claim-link", Tags: tags,
		Summary: "Retrieve a payout's claim link for delivery to the customer",
		Description: "Whoever has the link can claim the money: send it to the customer alone. Returns 404 if the payout has no working link. " +
			"With a login session, the access is recorded as in show-claim-link.",
		Errors: []int{http.StatusConflict, http.StatusUnprocessableEntity},
	}, func(ctx context.Context, c *route.Call, in *route.OfPayout) (*secretBody[types.ClaimLink], error) {
		if s.ClaimURL == nil {
			return nil, claimsDisabled()
		}
		no := strings.ToUpper(in.Payout)
		link, err := s.claimLink(ctx, c.Merchant, no, 0)
		if isPerson := c.Owned || users.IsSession(c.Principal); err != nil || !isPerson {
			return link, err
		}
		return s.showLink(ctx, c, workflow.KeyOrNew(""), no)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "show-claim-link", Method: http.MethodPost, Path: path + ":show-link", Tags: tags, Errors: route.CommandErrors,
		Summary: "Show a payout's claim link to staff",
		Description: "Requires the policy key claim_links_to_staff. The access is recorded, and the account that claims with this link is treated as if the caller had entered it. " +
			"Returns 404 if the link no longer works.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfPayout
		route.Keyed
	},
	) (*secretBody[types.ClaimLink], error) {
		if s.ClaimURL == nil { // before an access is recorded
			return nil, claimsDisabled()
		}
		return s.showLink(ctx, c, in.Key, strings.ToUpper(in.Payout))
	})
	for _, v := range []struct {
		verb, summary, description string
		command                    func(no, why string) domain.Command
	}{
		{
			"revoke", "Revoke a payout's claim link", "The money stays reserved until the payout expires or is cancelled. A claim that was already made is not undone. " +
				"Unless the payout waits for a claim, a revocation by an owner or agent also issues a new link. They cannot revoke or replace a link while the customer's dispute is open.",
			func(no, why string) domain.Command { return domain.RevokeClaimLink{Payout: no, Why: why} },
		},
		{
			"reissue", "Replace a payout's claim link with a new one", "The previous link stops working, and the deadline stays. The response does not contain the link.",
			func(no, why string) domain.Command { return domain.ReissueClaimLink{Payout: no, Why: why} },
		},
	} {
		route.Add(s.router, huma.Operation{
			OperationID: v.verb + "-claim-link", Method: http.MethodPost, Path: path + ":" + v.verb + "-link", Tags: tags, Errors: route.CommandErrors,
			Summary: v.summary, Description: v.description,
		}, func(ctx context.Context, c *route.Call, in *route.PayoutChange[*types.Why]) (*route.Written[types.Changed], error) {
			why := ""
			if in.Body != nil {
				why = in.Body.Why
			}
			command := v.command(strings.ToUpper(in.Payout), why)
			if err := s.checkReissue(ctx, c, in.Key, command); err != nil {
				return nil, err
			}
			return s.Commit(ctx, c, http.StatusOK, in.Key, command)
		})
	}
}

// showLink records that the caller sees a link, and returns that link.
func (s *Handlers) showLink(ctx context.Context, c *route.Call, key, no string) (*secretBody[types.ClaimLink], error) {
	receipt, err := s.Do(ctx, c, key, domain.ShowClaimLink{Payout: no})
	if err != nil {
		return nil, err
	}
	for _, e := range receipt.Events {
		if shown, ok := e.(domain.ClaimLinkShown); ok {
			return s.claimLink(ctx, c.Merchant, no, shown.Link)
		}
	}
	return nil, noClaimLink(no)
}

// checkReissue refuses to replace a link while nobody could retrieve the new one. A repeated
// request still gets its stored response.
func (s *Handlers) checkReissue(ctx context.Context, c *route.Call, key string, command domain.Command) error {
	if _, reissue := command.(domain.ReissueClaimLink); !reissue || s.ClaimURL != nil {
		return nil
	}
	if key != "" {
		if known, err := s.Ledger.Recall(ctx, c.Request(key, command)); err != nil || known.Repeated {
			return err
		}
	}
	return claimsDisabled()
}

func claimsDisabled() error {
	return route.NewProblem(http.StatusConflict, "CLAIMS_DISABLED", "claim links are disabled because claims.url is not set", "set claims.url on every node and restart, or cancel the payout")
}

// secretBody is a response that no cache may store.
type secretBody[T any] struct {
	CacheControl string `header:"Cache-Control"`
	Body         T
}

// claimLink returns the link with this number, or for 0 the current one, if it works.
func (s *Handlers) claimLink(ctx context.Context, merchant, no string, number int) (*secretBody[types.ClaimLink], error) {
	out, works := &secretBody[types.ClaimLink]{CacheControl: route.SecretCaching}, false
	err := s.Ledger.ViewPayouts(ctx, merchant, []string{no}, func(m *domain.Merchant) {
		p := m.Payouts[no]
		if p == nil || p.Claim == nil {
			return
		}
		if number == 0 {
			number = p.Claim.Link
		}
		if works = m.LinkWorks(p, number, s.Clock.Now()); p.AwaitsClaim() {
			out.Body.ExpiresAt = route.OptionalTime(p.Deadline)
		}
	})
	if err != nil {
		return nil, err
	}
	if !works {
		return nil, noClaimLink(no)
	}
	out.Body.URL = s.ClaimURL(merchant, no, number)
	return out, nil
}

func noClaimLink(no string) error {
	return route.NotFound("payout " + no + " has no working claim link")
}

// linkState describes a payout's link without revealing it; nil if it has none that could work.
func (s *Handlers) linkState(ctx context.Context, merchant, no string) (out *types.ClaimLinkState, err error) {
	var policy string
	err = s.Ledger.ViewPayouts(ctx, merchant, []string{no}, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil && p.Claim != nil && p.Claim.Link > 0 && (p.IsOpen() || p.State == domain.Paid) {
			out = &types.ClaimLinkState{Revoked: p.Claim.Revoked, Shown: p.Claim.ShownTo != "", ToStaff: m.Adopted.Policy.ClaimLinksToStaff}
			policy = m.Profile.Policy
			if d := m.Disputes[no]; d != nil && d.Open != nil {
				out.InDispute = d.Open.CustomerIsParty
			}
		}
	})
	if out != nil {
		if latest, ok := s.Ledger.Policy(policy); ok { // showing the link adopts it
			out.ToStaff = latest.Policy.ClaimLinksToStaff
		}
	}
	return out, err
}
