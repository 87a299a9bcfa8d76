package console

import (
	"html/template"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/qr"
)

// claimLinkView is the claim link on a payout's page. The link itself appears only in the response
// to the form that asks for it, because every access is recorded.
type claimLinkView struct {
	Show, Manage bool // what the person may do
	Locked       bool // by the customer's open dispute
	Awaited      bool // the payout waits until the customer opens it
	Message, URL string
	QR           template.URL
}

func claimLink(v *visit, p *types.Payout) (view claimLinkView) {
	link := p.ClaimLink
	if link == nil {
		return view
	}
	view.Awaited = p.Waiting != nil && (p.Waiting.For == "claim" || p.Waiting.For == "customer" && !strings.HasPrefix(p.Waiting.Link, "https://"))
	view.Locked = link.InDispute && v.caller.Role != string(domain.RolePlatform)
	if !view.Locked && (v.caller.Role != string(domain.RoleAgent) || v.isCaller(p.RequestedBy)) {
		view.Show, view.Manage = !link.Revoked && (link.ToStaff && v.can("show-claim-link") || deliversLinks(v)), v.can("reissue-claim-link")
	}
	return view
}

// deliversLinks reports whether the person can read links that staff cannot, so that somebody can
// always send one. It takes a login, because a token's access would not be recorded.
func deliversLinks(v *visit) bool { return v.caller.User != "" && v.can("get-claim-link") }

// claimDeadline is nil unless the payout waits for the customer's account.
func claimDeadline(v *visit, p *types.Payout) *moment {
	if p.Waiting == nil || p.Waiting.For != "claim" {
		return nil
	}
	return v.at(p.Waiting.Until)
}

// opensClaim reports whether a request makes its payout wait for the customer's account.
func opensClaim(r *types.PayoutReceipt) bool {
	return slices.ContainsFunc(r.Events, func(e types.Event) bool { return e.Type == domain.TypeName(domain.ClaimOpened{}) })
}

func showClaimLink(v *visit, no string) (any, error) {
	view, err := newRecordView(v, no)
	if err != nil {
		return nil, err
	}
	var shown client.Answer[types.ClaimLink]
	if deliversLinks(v) && (view.ClaimLink == nil || !view.ClaimLink.ToStaff || !v.can("show-claim-link")) {
		shown.Value, err = v.merchant.ClaimLink(v.Context(), no)
	} else {
		shown, err = v.merchant.ShowClaimLink(v.Context(), no, v.key("show"))
	}
	if err != nil {
		return nil, err
	}
	link := &view.Link
	link.URL, link.Show, link.Message = shown.Value.URL, false, view.State.Message
	if link.Awaited {
		link.Message = customerMessage(v, &view.Payout)
	}
	link.QR, err = qr.DataURL(link.URL)
	return view, err
}

func changeClaimLink(v *visit, no string) (any, error) {
	change := v.merchant.RevokeClaimLink
	if v.action() == "reissue" {
		change = v.merchant.ReissueClaimLink
	}
	if _, err := change(v.Context(), no, v.text("link_why"), v.key(v.action())); err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path)
}
