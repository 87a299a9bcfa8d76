package console

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// signing makes a test's servers sign checkpoints with one key.
func signing(t *testing.T) func(*api.Options) {
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	text, err := audit.NewKey(rand.Reader)
	must(err)
	key, err := audit.ParseKey(text)
	must(err)
	return func(o *api.Options) {
		o.Checkpoints, err = audit.Open(t.Context(), audit.Options{Store: o.Store, FS: vfs.NewMem(), Dir: "/checkpoints", Tree: "/tree", Key: key})
		must(err)
	}
}

// The downloaded evidence verifies with the key on the page, and the customer's account is shown only
// to an auditor who gives a reason.
func TestEvidencePage(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSiteWith(t, signing(t), nil)}
	s.openShop()
	at, eve := Root+"/records/"+s.request("1.00", "PAID")+"/evidence", s.session(apitest.Auditor)
	page := eve.get(at)
	page.has(t, `href="/verify"`)
	key, err := audit.ParsePublic(textAt(t, page, "public-key"))
	s.must(nil, err)
	for action, values := range map[string]int{"download": 0, "reveal_file": 1} {
		file := eve.act(at, action, "why", "court order")
		if b, err := bundle.Open([]byte(file.html), key); err != nil || len(b.Values) != values || !strings.HasPrefix(file.header.Get("Content-Disposition"), "attachment") {
			t.Errorf("%s: %v, %v: %s", action, err, file.header, file.html)
		}
	}
	const account = "buyer-order-0"
	for what, got := range map[string]shown{
		"the page": page, "no reason": eve.act(at, "reveal", "why", " "), "the owner": s.session(apitest.Owner).act(at, "reveal", "why", "curious"),
	} {
		if strings.Contains(got.html, account) {
			t.Errorf("%s: the account is shown", what)
		}
	}
	for range 2 { // a reload is a further access
		if got := textAt(t, eve.post(at, "key", "k", "merchant", "m1", "do", "reveal", "why", "complaint 7"), "revealed"); !strings.Contains(got, account) {
			t.Errorf("the reveal shows %q", got)
		}
	}
	recorded := 0
	for e, err := range s.As(apitest.Auditor).Events(t.Context(), client.EventFilter{}) {
		if s.must(nil, err); e.Type == "PersonalDataRevealed" && strings.Contains(string(e.Data), "complaint 7") {
			recorded++
		}
	}
	if recorded != 2 {
		t.Errorf("%d accesses are recorded, want 2", recorded)
	}
}

func TestFindings(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no, eve := s.pay("o1", "12.30"), s.as(apitest.Auditor)
	raise := func() shown {
		return eve.act(Root+findingsPath, "raise", formField, "raise", "finding", "pair/1", "about", no, "why", "paid <five> times")
	}
	form := Root + "/records/" + no + "?finding=pair%2F1"
	raise().has(t, `href="`+form+`#open-case"`)
	if fieldErrorOf(t, raise(), "finding") == "" {
		t.Error("a second finding with the same number seems to be raised")
	}
	eve.get(form).has(t, `value="pair/1: paid &lt;five&gt; times"`)
	if page := s.as(apitest.Owner).get(Root + findingsPath); !strings.Contains(page.html, "pair/1") || strings.Contains(page.html, `name="do"`) {
		t.Errorf("the owner should read findings and not change them: %s", page.html)
	}
	eve.confirmed(eve.act(Root+findingsPath, "finding", "id", "pair/1", "why", "explained")).has(t, english("findings.empty"))
}

func TestPrivacyPage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many pages")
	}
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	id, eve := s.addCase(s.request("1.00", "PAID")), s.session(apitest.Auditor)
	const at = Root + "/privacy"
	if held := eve.act(at, "find", "person", "buyer-order-0"); !strings.Contains(textAt(t, held, "holds"), id) || strings.Contains(held.html, `value="erase"`) {
		t.Errorf("an open case does not hold the erasure back: %s", held.html)
	}
	who := []string{"person", "buyer-o1", "why", "asked by mail"} // who only has an order
	if file := eve.act(at, "export", who...); file.status != http.StatusOK || !json.Valid([]byte(file.html)) || !strings.Contains(file.html, "buyer-o1") {
		t.Errorf("the export: %d, %s", file.status, file.html)
	}
	eve.confirmed(eve.act(at, "erase", who...)).has(t, english("saved.privacy"))
	eve.act(at, "find", who...).has(t, english("privacy.erased"), english("privacy.none"))
}
