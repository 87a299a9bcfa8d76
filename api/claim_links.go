package api

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// claimLinkRoutes hand out and manage claim links. Only the first two responses contain a link, and
// they derive it anew each time: no stored response has one.
func (s *Server) claimLinkRoutes() {
	const path = "/v1/merchants/{merchant}/payouts/{payout}"
	tags := []string{"payouts"}
	register(s, huma.Operation{
		OperationID: "get-claim-link", Method: http.MethodGet, Path: path + "/claim-link", Tags: tags,
		Summary:     "Retrieve a payout's claim link for delivery to the customer",
		Description: "Whoever has the link can claim the money: send it to the customer alone. Returns 404 if the payout has no working link.",
		Errors:      []int{http.StatusConflict},
	}, func(ctx context.Context, c *call, in *OfPayout) (*secretBody[types.ClaimLink], error) {
		if s.o.ClaimURL == nil {
			return nil, claimsDisabled()
		}
		return s.claimLink(ctx, c.merchant, strings.ToUpper(in.Payout), 0)
	})
	register(s, huma.Operation{
		OperationID: "show-claim-link", Method: http.MethodPost, Path: path + ":show-link", Tags: tags, Errors: commandErrors,
		Summary: "Show a payout's claim link to staff",
		Description: "Requires the policy key claim_links_to_staff. The access is recorded, and the account that claims with this link is treated as if the caller had entered it. " +
			"Returns 404 if the link no longer works.",
	}, func(ctx context.Context, c *call, in *struct {
		OfPayout
		Keyed
	},
	) (*secretBody[types.ClaimLink], error) {
		if s.o.ClaimURL == nil { // before an access is recorded
			return nil, claimsDisabled()
		}
		no := strings.ToUpper(in.Payout)
		receipt, err := s.do(ctx, c, in.Key, domain.ShowClaimLink{Payout: no})
		if err != nil {
			return nil, err
		}
		for _, e := range receipt.Events {
			if shown, ok := e.(domain.ClaimLinkShown); ok {
				return s.claimLink(ctx, c.merchant, no, shown.Link)
			}
		}
		return nil, noClaimLink(no)
	})
	for _, v := range []struct {
		verb, summary, description string
		command                    func(no, why string) domain.Command
	}{
		{
			"revoke", "Revoke a payout's claim link", "The money stays reserved until the payout expires or is cancelled. A claim that was already made is not undone.",
			func(no, why string) domain.Command { return domain.RevokeClaimLink{Payout: no, Why: why} },
		},
		{
			"reissue", "Replace a payout's claim link with a new one", "The previous link stops working, and the deadline stays. The response does not contain the link.",
			func(no, why string) domain.Command { return domain.ReissueClaimLink{Payout: no, Why: why} },
		},
	} {
		register(s, huma.Operation{
			OperationID: v.verb + "-claim-link", Method: http.MethodPost, Path: path + ":" + v.verb + "-link", Tags: tags, Errors: commandErrors,
			Summary: v.summary, Description: v.description,
		}, func(ctx context.Context, c *call, in *struct {
			OfPayout
			Keyed
			Body *types.Why
		},
		) (*written[types.Changed], error) {
			why := ""
			if in.Body != nil {
				why = in.Body.Why
			}
			command := v.command(strings.ToUpper(in.Payout), why)
			if err := s.checkReissue(ctx, c, in.Key, command); err != nil {
				return nil, err
			}
			return s.commit(ctx, c, http.StatusOK, in.Key, command)
		})
	}
}

// checkReissue refuses to replace a link while nobody could retrieve the new one. A repeated
// request still gets its stored response.
func (s *Server) checkReissue(ctx context.Context, c *call, key string, command domain.Command) error {
	if _, reissue := command.(domain.ReissueClaimLink); !reissue || s.o.ClaimURL != nil {
		return nil
	}
	if key != "" {
		if known, err := s.o.Ledger.Recall(ctx, c.request(key, command)); err != nil || known.Repeated {
			return err
		}
	}
	return claimsDisabled()
}

func claimsDisabled() error {
	return newProblem(http.StatusConflict, "CLAIMS_DISABLED", "claim links are disabled because claims.url is not set", "set claims.url on every node and restart, or cancel the payout")
}

// secretCaching differs from the default, so that conditional leaves such a response alone.
const secretCaching = "private, no-store"

// secretBody is a response that no cache may store.
type secretBody[T any] struct {
	CacheControl string `header:"Cache-Control"`
	Body         T
}

// claimLink returns the link with this number, or for 0 the current one, if it works.
func (s *Server) claimLink(ctx context.Context, merchant, no string, number int) (*secretBody[types.ClaimLink], error) {
	out, works := &secretBody[types.ClaimLink]{CacheControl: secretCaching}, false
	err := s.o.Ledger.ViewPayouts(ctx, merchant, []string{no}, func(m *domain.Merchant) {
		p := m.Payouts[no]
		if p == nil || p.Claim == nil {
			return
		}
		if number == 0 {
			number = p.Claim.Link
		}
		if works = m.LinkWorks(p, number, s.o.Clock.Now()); p.AwaitsClaim() {
			out.Body.ExpiresAt = moment(p.Deadline)
		}
	})
	if err != nil {
		return nil, err
	}
	if !works {
		return nil, noClaimLink(no)
	}
	out.Body.URL = s.o.ClaimURL(merchant, no, number)
	return out, nil
}

func noClaimLink(no string) error { return notFound("payout " + no + " has no working claim link") }

// linkState describes a payout's link without revealing it; nil if it has none that could work.
func (s *Server) linkState(ctx context.Context, merchant, no string) (out *types.ClaimLinkState, err error) {
	err = s.o.Ledger.ViewPayouts(ctx, merchant, []string{no}, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil && p.Claim != nil && p.Claim.Link > 0 && (p.IsOpen() || p.State == domain.Paid) {
			out = &types.ClaimLinkState{Revoked: p.Claim.Revoked, Shown: p.Claim.ShownTo != "", ToStaff: m.Adopted.Policy.ClaimLinksToStaff}
		}
	})
	return out, err
}
