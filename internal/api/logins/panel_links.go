package logins

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/livemode"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/orders/orderno"
)

func (s *Handlers) panelRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "create-panel-link", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/panel-links", DefaultStatus: http.StatusCreated,
		Summary: "Create a link to the pay panel", Tags: []string{"payouts"}, Errors: userErrors(),
		Description: "The link opens once, within five minutes. For an hour, the panel then lets the actor pay on this order and ticket, and do nothing else.",
	}, withUsers(s, s.createPanelLink))
}

func (s *Handlers) createPanelLink(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
	route.OfMerchant
	Body types.PanelLinkRequest
},
) (*route.Body[types.PanelLink], error) {
	link, err := s.panelLinkOf(&in.Body)
	if err != nil {
		return nil, err
	}
	g := users.Grant{Role: c.Actor.Role, Merchant: c.Merchant, Account: c.Actor.ID}
	if g.Role != domain.RoleAgent && g.Role != domain.RoleOwner { // the operator bypasses the access table
		return nil, route.BadRequest("header."+route.ActorHeader, "must name an agent or the owner")
	}
	if err := s.checkGrant(ctx, &g); err != nil {
		return nil, err
	}
	link.Merchant, link.Role, link.Account = g.Merchant, g.Role, g.Account
	link.By, link.Via, link.Mode = c.Principal, c.Via, livemode.Of(s.Sandbox(c.Merchant))
	link.Session = c.NamedSession
	code, expires, err := d.AddPanel(ctx, link)
	if err != nil {
		return nil, err
	}
	return route.OK(types.PanelLink{URL: s.PublicURL + panel.Path + "#" + code, ExpiresAt: expires}), nil
}

// panelLinkOf validates a request, so that a mistake reaches the host's developer and not the agent.
func (s *Handlers) panelLinkOf(q *types.PanelLinkRequest) (l panel.Link, err error) {
	l = panel.Link{Order: strings.TrimSpace(q.OrderNo), External: strings.TrimSpace(q.External), Entry: cmp.Or(q.Entry, "order_detail")}
	if q.Entry == "" && l.External != "" {
		l.Entry = "after_sales_detail"
	}
	_, wrongOrder := orderno.Read(l.Order)
	l.Origin, err = panel.ParseOrigin(q.Origin)
	switch {
	case err != nil:
		return l, route.BadRequest("body.origin", err.Error())
	case !slices.Contains(s.PanelOrigins, l.Origin):
		return l, route.BadRequest("body.origin", l.Origin+" may not frame the pay panel; add it to the setting panel.origins")
	case wrongOrder != nil:
		return l, route.BadRequest("body.order_no", wrongOrder.Error())
	case len(l.External) > domain.MaxReferenceBytes || !route.Printable(l.External):
		return l, route.BadRequest("body.external", fmt.Sprintf("must be at most %d printable bytes", domain.MaxReferenceBytes))
	}
	return l, nil
}

// VerifyPanel refuses the credential of a pay panel that has ended or belongs to another browser.
func (s *Handlers) VerifyPanel(ctx context.Context, k *panel.Credential) error {
	d, err := s.users(ctx)
	if err != nil {
		return &identity.Refusal{Kind: identity.Unavailable, Detail: "cannot open the sessions", Err: err}
	}
	return d.UsePanel(ctx, k)
}
