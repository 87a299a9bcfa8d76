package records

import (
	"html/template"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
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

func claimLink(v *shell.Visit, p *types.Payout) (view claimLinkView) {
	link := p.ClaimLink
	if link == nil {
		return view
	}
	view.Awaited = p.Waiting != nil && (p.Waiting.For == "claim" || p.Waiting.For == "customer" && !strings.HasPrefix(p.Waiting.Link, "https://"))
	view.Locked = link.InDispute && v.Caller.Role != string(domain.RolePlatform)
	if !view.Locked && (v.Caller.Role != string(domain.RoleAgent) || v.IsCaller(p.RequestedBy)) {
		view.Show, view.Manage = !link.Revoked && (link.ToStaff && v.Can("show-claim-link") || deliversLinks(v)), v.Can("reissue-claim-link")
	}
	return view
}

// deliversLinks reports whether the person can read links that staff cannot, so that somebody can
// always send one. It takes a login, because a token's access would not be recorded.
func deliversLinks(v *shell.Visit) bool { return v.Caller.User != "" && v.Can("get-claim-link") }

// claimDeadline is nil unless the payout waits for the customer's account.
func claimDeadline(v *shell.Visit, p *types.Payout) *shell.Moment {
	if p.Waiting == nil || p.Waiting.For != "claim" {
		return nil
	}
	return v.At(p.Waiting.Until)
}

func showClaimLink(v *shell.Visit, no string) (any, error) {
	view, err := newRecordView(v, no)
	if err != nil {
		return nil, err
	}
	var shown client.Answer[types.ClaimLink]
	if deliversLinks(v) && (view.ClaimLink == nil || !view.ClaimLink.ToStaff || !v.Can("show-claim-link")) {
		shown.Value, err = v.Merchant.ClaimLink(v.Context(), no)
	} else {
		shown, err = v.Merchant.ShowClaimLink(v.Context(), no, v.Key("show"))
	}
	if err != nil {
		return nil, err
	}
	link := &view.Link
	link.URL, link.Show, link.Message = shown.Value.URL, false, view.State.Message
	if link.Awaited {
		link.Message = parts.CustomerMessage(v, &view.Payout)
	}
	link.QR, err = qr.DataURL(link.URL)
	return view, err
}

func changeClaimLink(v *shell.Visit, no string) (any, error) {
	change := v.Merchant.RevokeClaimLink
	if v.Action() == "reissue" {
		change = v.Merchant.ReissueClaimLink
	}
	if _, err := change(v.Context(), no, v.Text("link_why"), v.Key(v.Action())); err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}
