package console

import (
	"bytes"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// changedNow is the time at which a corrected order is saved, which differs between two submissions.
var changedNow = regexp.MustCompile(`"changed_at":"[^"]+"`)

// commandOf describes a request to the API, and leaves its body readable.
func commandOf(r *http.Request) string {
	var body []byte
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body) // it comes from memory
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	if strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") { // its boundary is random
		body = nil
	}
	return r.Method + " " + r.URL.RequestURI() + " " + changedNow.ReplaceAllString(string(body), `"changed_at":"now"`)
}

// unlistedFields are read from an address, but a form has them only if its link did.
var unlistedFields = url.Values{
	"external": {"ticket-9"}, "case": {"P2V7K9M4X1QRT8WY6ZJ3N-D1"}, "from": {"P2V7K9M4X1QRT8WY6ZJ3N"}, "less": {"yes"},
	"order": {"o3"}, "name": {"other"}, "new": {"1"}, "rows": {"1"}, "buyer_note": {"from the address"},
}

// checkQuery submits a form to addresses whose query names each of its fields, once filled in and once
// with everything optional left empty. The command must be the one that a bare address gives.
func (c formCheck) checkQuery(name string, filled url.Values) {
	query, emptied := with(unlistedFields), with(filled)
	for _, n := range c.form.fields {
		field := attribute(n, "name")
		switch {
		case field == "merchant" && filled.Get(field) == "": // the form is about no merchant, or it would name one
		case attribute(n, "inputmode") != "":
			query.Set(field, "3")
		case attribute(n, "type") == "radio" && attribute(n, "value") == filled.Get(field):
		case isTick(n):
			query.Set(field, attribute(n, "value"))
		default:
			query.Set(field, "other")
		}
		if !isHidden(n) && !hasAttribute(n, "required") {
			emptied.Del(field)
		}
	}
	path, _, _ := strings.Cut(c.form.to, "?")
	for _, values := range []url.Values{filled, emptied} {
		want := c.commandAt(path, values)
		for _, address := range slices.Compact([]string{path, c.form.to, path + "?" + query.Encode()})[1:] {
			if diff := cmp.Diff(want, c.commandAt(address, values)); diff != "" {
				c.errorf("the address %s changes the command of %q (-want +got):\n%s", address, name, diff)
			}
		}
	}
}

// commandAt submits the form to an address, confirms if asked, and returns the command; "" for none.
func (c formCheck) commandAt(address string, values url.Values) string {
	f := *c.form
	f.to = address
	result, acted := c.send(&f, values)
	if confirmation := result.confirmation(); confirmation != nil && !acted {
		_, acted = c.send(confirmation, pressing(confirmation.filled(), confirmation.buttons[0]))
	}
	if !acted {
		return ""
	}
	return *c.s.last.Load()
}

// TestForms checks every form like this, but is too heavy for CI.
func TestPayRequestsWhatWasTypedOverItsLink(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, ledgerState{setUp: func(s *formSite) { s.must(nil, s.Shop(t.Context())) }})
	s.refusal.Store(nil)
	b := s.session(apitest.Agent)
	page := readDocument(t, b.get("/console/pay?order=o1&amount=30&reason=shipping&internal_note=from+the+link"))
	f := page.forms[slices.IndexFunc(page.forms, func(f *htmlForm) bool { return slices.Contains(f.actions(), "ask") })]
	if got := visible(f).Get("amount"); got != "30" {
		t.Fatalf("the link fills in the amount %q, want 30", got)
	}
	b.submit(f, with(f.values(isHidden), "amount", "8", "reason", "quality", "internal_note", "", "do", "ask"))
	found, err := s.owner().PayoutsPage(t.Context(), client.PayoutFilter{OrderNo: "o1"}, client.Page{})
	if err != nil || len(found.Payouts) != 1 {
		t.Fatalf("payouts %+v, %v; want one", found.Payouts, err)
	}
	if p := found.Payouts[0]; p.Money.Amount != "8.00" || p.Reason != "quality" || p.InternalNote != "" {
		t.Errorf("requested %s for %s with the note %q, want 8.00 for quality without one", p.Money.Amount, p.Reason, p.InternalNote)
	}
}
