package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// brokenNumbers lists the numbers of a table of payouts that take more than one line.
const brokenNumbers = `[...document.querySelectorAll('.payouts tbody :is(.no a, .customer > span, .amount, time)')].filter((cell) => {
	const text = document.createRange();
	text.selectNodeContents(cell);
	return text.getClientRects().length > 1;
}).map((cell) => cell.textContent)`

func TestWalletHasOneRowForAPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o2"}) // stays held
	no := s.Pay("o1", "20.00")
	b := s.UpToDate(apitest.Owner)
	for address, want := range map[string][]string{
		"/console/wallet":            {"−¥20.00", "¥980.00", "+¥1,000.00", "¥1,000.00"},
		"/console/wallet?kind=holds": {"−¥20.00", "¥975.00", "−¥5.00", "¥995.00"},
	} {
		page := b.Get(address)
		var got []string
		for word := range strings.FieldsSeq(consoletest.TextAt(t, page, "entries")) {
			if strings.Contains(word, "¥") {
				got = append(got, word)
			}
		}
		if diff := cmp.Diff(want, got[max(len(got)-len(want), 0):]); diff != "" || strings.Count(page.HTML, `href="/console/records/`+no) != 1 {
			t.Errorf("%s: want one row for the payout, and these amounts and balances: %s", address, diff)
		}
	}
}

func TestEmptyListsOfferTheNextStep(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	button := func(href string) string { return `<p><a class="button main" href="` + href }
	s.BrowserAs(apitest.Owner).Get("/console/records").Has(t, button("/console/pay"))
	s.BrowserAs(apitest.Owner).Get("/console/records?search=nothing").Has(t, button("/console/records"))
	s.BrowserAs(apitest.Owner).Get("/console/wallet?kind=out").Has(t, button("/console/wallet"))
	s.BrowserAs(apitest.Platform).Get("/console/finance?merchant=m1").Has(t, button("/console/upload/statement"))
	if strings.Contains(s.BrowserAs(apitest.Auditor).Get("/console/records?merchant=m1").HTML, button("/console/pay")) {
		t.Error("an auditor is offered a payout")
	}
}

func TestOwnerRevealsTheCustomer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	const account = "buyer-o1"
	at := "/console/records/" + s.Pay("o1", "12.30")
	owner, agent := s.BrowserAs(apitest.Owner), s.BrowserAs(apitest.Agent)
	for what, page := range map[string]consoletest.Shown{
		"the record": owner.Get(at), "no reason": owner.Act(at, "reveal", "purpose", " "), "an agent": agent.Act(at, "reveal", "purpose", "curious"),
	} {
		if strings.Contains(page.HTML, account) {
			t.Errorf("%s: the account is shown", what)
		}
	}
	if !strings.Contains(owner.Get(at).HTML, `value="reveal"`) || strings.Contains(agent.Get(at).HTML, `value="reveal"`) {
		t.Error("want the form for the owner alone")
	}
	if got := consoletest.TextAt(t, owner.Act(at, "reveal", "purpose", "call back"), "revealed"); !strings.Contains(got, account) {
		t.Errorf("the reveal shows %q", got)
	}
	var recorded []string
	for e, err := range s.As(apitest.Auditor).Events(t.Context(), client.EventFilter{}) {
		if err != nil {
			t.Fatal(err)
		}
		if e.Type == "PersonalDataRevealed" && strings.Contains(string(e.Data), "call back") {
			recorded = append(recorded, e.Actor)
		}
	}
	if diff := cmp.Diff([]string{"owner/boss"}, recorded); diff != "" {
		t.Error(diff)
	}
}

func TestInvitationAtTheEndOfASentence(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, nil, nil)
	path, err := s.World.Server.SetUpPath(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, tail := range []string{".", ")", ";", "%20", "%E3%80%82", strings.Repeat("%E8%AF%B7", 70)} {
		if page := s.Browser().Get(path + tail); page.Status != http.StatusOK {
			t.Errorf("with %q: status %d", tail, page.Status)
		}
	}
	if _, page := s.Join(path+".", "wang"); strings.HasPrefix(page.At, "/console/join") {
		t.Errorf("the invitation is not accepted: %s", page.HTML)
	}
}

func TestWalletNamesTheOrder(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "20.00")
	s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o2"})
	s.UpToDate(apitest.Owner).Get("/console/wallet?kind=holds").Has(t, ">o1 · ", ">o2 · "+display.ReasonLabel("en", "other", ""))
	page, err := s.As(apitest.Owner).Merchant("m1").PayoutsPage(t.Context(), client.PayoutFilter{PayoutNos: []string{no}}, client.Page{})
	if err != nil || len(page.Payouts) != 1 || page.Payouts[0].PayoutNo != no {
		t.Errorf("the filter gives %v, %v", page.Payouts, err)
	}
}
