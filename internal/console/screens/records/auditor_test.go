package records

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// The downloaded evidence verifies with the key on the page, and the customer's account is shown only
// to an auditor who gives a reason.
func TestEvidencePage(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, consoletest.Signing(t), nil)}
	s.OpenShop()
	at, eve := shell.Root+"/records/"+s.Request("1.00", "PAID")+"/evidence", s.Session(apitest.Auditor)
	page := eve.Get(at)
	page.Has(t, `href="/verify"`)
	key, err := audit.ParsePublic(consoletest.TextAt(t, page, "public-key"))
	s.Must(nil, err)
	for action, values := range map[string]int{"download": 0, "reveal_file": 1} {
		file := eve.Act(at, action, "why", "court order")
		if b, err := bundle.Open([]byte(file.HTML), key); err != nil || len(b.Values) != values || !strings.HasPrefix(file.Header.Get("Content-Disposition"), "attachment") {
			t.Errorf("%s: %v, %v: %s", action, err, file.Header, file.HTML)
		}
	}
	const account = "buyer-order-0"
	for what, got := range map[string]consoletest.Shown{
		"the page": page, "no reason": eve.Act(at, "reveal", "why", " "), "the owner": s.Session(apitest.Owner).Act(at, "reveal", "why", "curious"),
	} {
		if strings.Contains(got.HTML, account) {
			t.Errorf("%s: the account is shown", what)
		}
	}
	for range 2 { // a reload is a further access
		if got := consoletest.TextAt(t, eve.Post(at, "key", "k", "merchant", "m1", "do", "reveal", "why", "complaint 7"), "revealed"); !strings.Contains(got, account) {
			t.Errorf("the reveal shows %q", got)
		}
	}
	recorded := 0
	for e, err := range s.As(apitest.Auditor).Events(t.Context(), client.EventFilter{}) {
		if s.Must(nil, err); e.Type == "PersonalDataRevealed" && strings.Contains(string(e.Data), "complaint 7") {
			recorded++
		}
	}
	if recorded != 2 {
		t.Errorf("%d accesses are recorded, want 2", recorded)
	}
}

func TestFindings(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no, eve := s.Pay("o1", "12.30"), s.BrowserAs(apitest.Auditor)
	raise := func() consoletest.Shown {
		return eve.Act(shell.Root+shell.FindingsPath, "raise", htmlform.FormField, "raise", "finding", "pair/1", "about", no, "why", "paid <five> times")
	}
	form := shell.Root + "/records/" + no + "?finding=pair%2F1"
	raise().Has(t, `href="`+form+`#open-case"`)
	if consoletest.FieldErrorOf(t, raise(), "finding") == "" {
		t.Error("a second finding with the same number seems to be raised")
	}
	eve.Get(form).Has(t, `value="pair/1: paid &lt;five&gt; times"`)
	if page := s.BrowserAs(apitest.Owner).Get(shell.Root + shell.FindingsPath); !strings.Contains(page.HTML, "pair/1") || strings.Contains(page.HTML, `name="do"`) {
		t.Errorf("the owner should read findings and not change them: %s", page.HTML)
	}
	eve.Confirmed(eve.Act(shell.Root+shell.FindingsPath, "finding", "id", "pair/1", "why", "explained")).Has(t, consoletest.English("findings.empty"))
}

func TestPrivacyPage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	id, eve := s.AddCase(s.Request("1.00", "PAID")), s.Session(apitest.Auditor)
	const at = shell.Root + "/privacy"
	if held := eve.Act(at, "find", "person", "buyer-order-0"); !strings.Contains(consoletest.TextAt(t, held, "holds"), id) || strings.Contains(held.HTML, `value="erase"`) {
		t.Errorf("an open case does not hold the erasure back: %s", held.HTML)
	}
	who := []string{"person", "buyer-o1", "why", "asked by mail"} // who only has an order
	if file := eve.Act(at, "export", who...); file.Status != http.StatusOK || !json.Valid([]byte(file.HTML)) || !strings.Contains(file.HTML, "buyer-o1") {
		t.Errorf("the export: %d, %s", file.Status, file.HTML)
	}
	eve.Confirmed(eve.Act(at, "erase", who...)).Has(t, consoletest.English("saved.privacy"))
	eve.Act(at, "find", who...).Has(t, consoletest.English("privacy.erased"), consoletest.English("privacy.none"))
}
