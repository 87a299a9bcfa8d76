package console

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// unlistedFields are read from an address, but a form has them only if its link did.
var unlistedFields = url.Values{
	"external": {"ticket-9"}, "case": {"P2V7K9M4X1QRT8WY6ZJ3N-D1"}, "from": {"P2V7K9M4X1QRT8WY6ZJ3N"}, "less": {"yes"},
	"order": {"o3"}, "name": {"other"}, "new": {"1"}, "rows": {"1"}, "buyer_note": {"from the address"},
}

// checkQuery submits a form to addresses whose query names each of its fields, once filled in and once
// with everything optional left empty. The command must be the one that a bare address gives.
func (c formCheck) checkQuery(name string, filled url.Values) {
	query, emptied := consoletest.With(unlistedFields), consoletest.With(filled)
	for _, n := range c.form.Fields {
		field := htmlform.Attribute(n, "name")
		switch {
		case field == "merchant" && filled.Get(field) == "": // the form is about no merchant, or it would name one
		case htmlform.Attribute(n, "inputmode") != "":
			query.Set(field, "3")
		case htmlform.Attribute(n, "type") == "radio" && htmlform.Attribute(n, "value") == filled.Get(field):
		case consoletest.IsTick(n):
			query.Set(field, htmlform.Attribute(n, "value"))
		default:
			query.Set(field, "other")
		}
		if !consoletest.IsHidden(n) && !consoletest.HasAttribute(n, "required") {
			emptied.Del(field)
		}
	}
	path, _, _ := strings.Cut(c.form.To, "?")
	for _, values := range []url.Values{filled, emptied} {
		want := c.commandAt(path, values)
		for _, address := range slices.Compact([]string{path, c.form.To, path + "?" + query.Encode()})[1:] {
			if diff := cmp.Diff(want, c.commandAt(address, values)); diff != "" {
				c.errorf("the address %s changes the command of %q (-want +got):\n%s", address, name, diff)
			}
		}
	}
}

// commandAt submits the form to an address, confirms if asked, and returns the command; "" for none.
func (c formCheck) commandAt(address string, values url.Values) string {
	f := *c.form
	f.To = address
	result, acted := c.send(&f, values)
	if confirmation := result.Confirmation(); confirmation != nil && !acted {
		_, acted = c.send(confirmation, consoletest.Pressing(confirmation.Filled(), confirmation.Buttons[0]))
	}
	if !acted {
		return ""
	}
	return *c.s.Last.Load()
}

// TestForms checks every form like this, but is too heavy for CI.
func TestPayRequestsWhatWasTypedOverItsLink(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.LedgerState{SetUp: func(s *consoletest.FormSite) { s.Must(nil, s.Shop(t.Context())) }})
	s.Refusal.Store(nil)
	b := s.Session(apitest.Agent)
	page := consoletest.ReadDocument(t, b.Get("/console/pay?order=o1&amount=30&reason=shipping&internal_note=from+the+link"))
	f := page.Forms[slices.IndexFunc(page.Forms, func(f *consoletest.HtmlForm) bool { return slices.Contains(f.Actions(), "ask") })]
	if got := visible(f).Get("amount"); got != "30" {
		t.Fatalf("the link fills in the amount %q, want 30", got)
	}
	b.Submit(f, consoletest.With(f.Values(consoletest.IsHidden), "amount", "8", "reason", "quality", "internal_note", "", "do", "ask"))
	found, err := s.Owner().PayoutsPage(t.Context(), client.PayoutFilter{OrderNo: "o1"}, client.Page{})
	if err != nil || len(found.Payouts) != 1 {
		t.Fatalf("payouts %+v, %v; want one", found.Payouts, err)
	}
	if p := found.Payouts[0]; p.Money.Amount != "8.00" || p.Reason != "quality" || p.InternalNote != "" {
		t.Errorf("requested %s for %s with the note %q, want 8.00 for quality without one", p.Money.Amount, p.Reason, p.InternalNote)
	}
}
