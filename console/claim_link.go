package console

import (
	"html/template"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/qr"
)

// claimLinkPage shows, revokes and reissues a payout's claim link. The link appears only in the
// response to the form that asks for it, because every access is recorded.
var claimLinkPage = page{
	name: "claimlink", path: "/records/{payout}/link", needs: []string{"get-payout"},
	does:    map[string]string{"payouts link": "/records/{1}/link"},
	actions: []string{"show", "revoke", "reissue"},
	get: func(v *visit) (any, error) {
		view, err := v.claimLink()
		if err != nil {
			return nil, err
		}
		return view, nil
	},
	post: func(v *visit) (any, error) {
		view, err := v.claimLink()
		if err != nil {
			return nil, err
		}
		if v.action() == "show" {
			return view, view.reveal(v)
		}
		change := client.Merchant.RevokeClaimLink
		if v.action() == "reissue" {
			change = client.Merchant.ReissueClaimLink
		}
		_, err = change(v.merchant, v.Context(), view.PayoutNo, strings.TrimSpace(v.PostFormValue("why")), v.key(v.action()))
		if err != nil {
			return view, err
		}
		return v.goTo(v.URL.Path)
	},
}

type claimLinkView struct {
	types.Payout
	Form         *form
	Until        *moment // the deadline for the claim
	Show, Manage bool    // what the person may do
	Locked       bool    // by the customer's open dispute
	InPanel      bool
	URL          string
	QR           template.URL
}

func (c *claimLinkView) title(v *visit) string { return v.say("claimlink.of", "no", c.PayoutNo) }

func (v *visit) claimLink() (*claimLinkView, error) {
	p, err := v.merchant.Payout(v.Context(), v.PathValue("payout"))
	if err != nil {
		return nil, err
	}
	view := &claimLinkView{Payout: p, Form: v.newForm(), Until: v.claimDeadline(&p), InPanel: v.panel != nil}
	view.Locked = p.ClaimLink != nil && p.ClaimLink.InDispute && v.caller.Role != string(domain.RolePlatform)
	if p.ClaimLink != nil && !view.Locked && (v.caller.Role != string(domain.RoleAgent) || p.RequestedBy == v.caller.Role+"/"+v.caller.Subject) {
		view.Show, view.Manage = p.ClaimLink.ToStaff && !p.ClaimLink.Revoked && v.can("show-claim-link"), v.can("reissue-claim-link")
	}
	return view, nil
}

// claimDeadline is nil unless the payout waits for the customer's account.
func (v *visit) claimDeadline(p *types.Payout) *moment {
	if p.Waiting == nil || p.Waiting.For != "claim" {
		return nil
	}
	return v.at(p.Waiting.Until)
}

// opensClaim reports whether a request makes its payout wait for the customer's account.
func opensClaim(r *types.PayoutReceipt) bool {
	return slices.ContainsFunc(r.Events, func(e types.Event) bool { return e.Type == domain.TypeName(domain.ClaimOpened{}) })
}

func (c *claimLinkView) reveal(v *visit) error {
	answer, err := v.merchant.ShowClaimLink(v.Context(), c.PayoutNo, v.key("show"))
	if err != nil {
		return err
	}
	c.URL, c.Show = answer.Value.URL, false
	c.QR, err = qr.DataURL(c.URL)
	return err
}
