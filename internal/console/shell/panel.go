package shell

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// PanelHeader carries the credential of the pay panel. The panel is an empty page whose script
// fetches the console's own pages with this header, so it needs no cookie and no secret in a URL.
const PanelHeader = "Amends-Panel"

// panelActions are the pages of the panel, with the buttons that it accepts on each.
var panelActions = map[string][]string{
	"pay":    {"ask", "check", "not_received"},
	"record": {"ask", "confirm", "resend", "cancel", "show"},

	"paid_elsewhere": {"record"},
}

// panelOperations are those for which the panel's pages offer anything: see Visit.Can.
var panelOperations = []string{
	"get-order", "get-payout", "get-payout-limits", "check-payout", "request-payout", "confirm-payout", "resend-payout", "cancel-payout", "show-claim-link",
	"record-paid-elsewhere",
}

// panelFrame serves the only page that other sites may frame.
func (c *Console) panelFrame(w http.ResponseWriter, r *http.Request) {
	ancestors := cmp.Or(strings.Join(c.Options.PanelOrigins, " "), "'none'")
	w.Header().Set("Content-Security-Policy", ownContent+"frame-ancestors "+ancestors)
	c.Write(w, r, http.StatusOK, &ScreenView{Lang: LanguageOf(r), Page: "nothing", layout: "panel-frame"})
}

// visitPanel is Console.visit for a request of the panel.
func (c *Console) visitPanel(w http.ResponseWriter, r *http.Request, p *Page) {
	credential, ok := panel.ParseCredential(r.Header.Get(PanelHeader))
	if !ok {
		c.endPanel(w, r, "panel.ended")
		return
	}
	if l := &credential.Link; c.fromSandbox(l.Merchant, l.Mode, l.Issued) {
		c.endPanel(w, r, "panel.sandbox")
		return
	}
	r = r.WithContext(panel.WithCredential(r.Context(), credential))
	v := &Visit{Request: r, Console: c, Writer: w, Page: p, Lang: LanguageOf(r), Panel: &credential.Link}
	v.API, v.Horizon = c.ClientFor(r, "")
	err := v.Meet()
	v.Caller.Operations = slices.DeleteFunc(v.Caller.Operations, func(op string) bool { return !slices.Contains(panelOperations, op) })
	if err == nil {
		err = checkPanelScope(v)
	}
	if err != nil {
		v.fail(err)
		return
	}
	v.answer()
}

// endPanel answers a credential that is not valid.
func (c *Console) endPanel(w http.ResponseWriter, r *http.Request, message string) {
	lang := LanguageOf(r)
	c.Write(w, r, http.StatusUnauthorized, &ScreenView{
		Lang: lang, Page: "nothing", layout: "panel", Problem: &ProblemBox{Title: display.Say(lang, message), Detail: display.Say(lang, message+".detail")},
	})
}

// OutsidePanel refuses what the panel's link does not cover.
func OutsidePanel() error { return &types.Problem{Status: http.StatusForbidden, Code: "OUTSIDE_PANEL"} }

// checkPanelScope refuses a request for anything but the link's agent, order and ticket.
func checkPanelScope(v *Visit) error {
	outside := OutsidePanel()
	actions, ok := panelActions[v.Page.Name]
	if !ok || v.Method == http.MethodPost && !slices.Contains(actions, v.Action()) {
		return outside
	}
	_ = v.ParseForm() // the page cannot read a malformed field either
	order := cmp.Or(v.Form.Get("order"), v.Panel.Order)
	if !v.PanelCovers(order) {
		return outside
	}
	fixed := map[string]string{"order": order, "external": v.Panel.External, "entry": v.Panel.Entry, "case": "", "together": ""}
	for name, want := range fixed {
		if slices.ContainsFunc(v.Form[name], func(got string) bool { return got != want }) {
			return outside
		}
		v.Form.Set(name, want)
	}
	no := v.PathValue("payout")
	if no == "" {
		return nil
	}
	p, err := v.Merchant.Payout(v.Context(), no)
	if client.IsNotFound(err) || err == nil && !v.InPanel(&p) {
		return outside
	}
	return err
}

// InPanel reports whether the panel may open a payout. One from an earlier link counts, so that the
// agent can still enter its code after reloading the host page.
func (v *Visit) InPanel(p *types.Payout) bool {
	sharesCode := p.Waiting != nil && len(p.Waiting.Payouts) > 1 // with payouts on other orders
	return v.IsCaller(p.RequestedBy) && p.External == v.Panel.External && !sharesCode && v.PanelCovers(p.OrderNo)
}

// PanelOrders returns the stored orders that have the number of the panel's link, as any of theirs.
func (v *Visit) PanelOrders() ([]types.StoredOrder, error) {
	spellings := pasted.OrderNumbers(v.Panel.Order)
	linked := func(no string) bool {
		return slices.ContainsFunc(spellings, func(spelling string) bool { return strings.EqualFold(no, spelling) })
	}
	found, err := v.Merchant.SearchOrders(v.Context(), v.Panel.Order, client.Page{Limit: PayMatches})
	return slices.DeleteFunc(found.Orders, func(o types.StoredOrder) bool { // a search also finds similar ones
		return !slices.ContainsFunc(slices.Concat([]string{o.OrderNo}, domain.Each(o.OtherNumbers), domain.Each(o.TrackingNumbers)), linked)
	}), err
}

// PanelCovers reports whether a number names the order of the panel's link.
func (v *Visit) PanelCovers(orderNo string) bool {
	if orderNo == v.Panel.Order {
		return true
	}
	all, _ := v.PanelOrders() // after an error, nothing else is covered
	return slices.ContainsFunc(all, func(o types.StoredOrder) bool {
		return o.OrderNo == orderNo || slices.Contains(domain.Each(o.OtherNumbers), orderNo)
	})
}

// PayMatches is how many orders Pay lists; more digits narrow them down.
const PayMatches = 20
