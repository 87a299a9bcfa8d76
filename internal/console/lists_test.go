package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// brokenNumbers lists the numbers of a table of payouts that take more than one line.
const brokenNumbers = `[...document.querySelectorAll('.payouts tbody :is(.no a, .customer > span, .amount, time)')].filter((cell) => {
	const text = document.createRange();
	text.selectNodeContents(cell);
	return text.getClientRects().length > 1;
}).map((cell) => cell.textContent)`

func TestWalletHasOneRowForAPayout(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o2"}) // stays held
	no := s.pay("o1", "20.00")
	b := s.upToDate(apitest.Owner)
	for address, want := range map[string][]string{
		"/console/wallet":            {"−¥20.00", "¥980.00", "+¥1,000.00", "¥1,000.00"},
		"/console/wallet?kind=holds": {"−¥20.00", "¥975.00", "−¥5.00", "¥995.00"},
	} {
		page := b.get(address)
		var got []string
		for word := range strings.FieldsSeq(textAt(t, page, "entries")) {
			if strings.Contains(word, "¥") {
				got = append(got, word)
			}
		}
		if diff := cmp.Diff(want, got[max(len(got)-len(want), 0):]); diff != "" || strings.Count(page.html, `href="/console/records/`+no) != 1 {
			t.Errorf("%s: want one row for the payout, and these amounts and balances: %s", address, diff)
		}
	}
}

func TestEmptyListsOfferTheNextStep(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	button := func(href string) string { return `<p><a class="button main" href="` + href }
	s.as(apitest.Owner).get("/console/records").has(t, button("/console/pay"))
	s.as(apitest.Owner).get("/console/records?search=nothing").has(t, button("/console/records"))
	s.as(apitest.Owner).get("/console/wallet?kind=out").has(t, button("/console/wallet"))
	s.as(apitest.Platform).get("/console/finance?merchant=m1").has(t, button("/console/upload/statement"))
	if strings.Contains(s.as(apitest.Auditor).get("/console/records?merchant=m1").html, button("/console/pay")) {
		t.Error("an auditor is offered a payout")
	}
}

func TestOwnerRevealsTheCustomer(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	const account = "buyer-o1"
	at := "/console/records/" + s.pay("o1", "12.30")
	owner, agent := s.as(apitest.Owner), s.as(apitest.Agent)
	for what, page := range map[string]shown{
		"the record": owner.get(at), "no reason": owner.act(at, "reveal", "purpose", " "), "an agent": agent.act(at, "reveal", "purpose", "curious"),
	} {
		if strings.Contains(page.html, account) {
			t.Errorf("%s: the account is shown", what)
		}
	}
	if !strings.Contains(owner.get(at).html, `value="reveal"`) || strings.Contains(agent.get(at).html, `value="reveal"`) {
		t.Error("want the form for the owner alone")
	}
	if got := textAt(t, owner.act(at, "reveal", "purpose", "call back"), "revealed"); !strings.Contains(got, account) {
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
	s := newSiteWith(t, nil, nil)
	path, err := s.World.Server.SetUpPath(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, tail := range []string{".", ")", ";", "%20", "%E3%80%82", strings.Repeat("%E8%AF%B7", 70)} {
		if page := s.browser().get(path + tail); page.status != http.StatusOK {
			t.Errorf("with %q: status %d", tail, page.status)
		}
	}
	if _, page := s.join(path+".", "wang"); strings.HasPrefix(page.at, "/console/join") {
		t.Errorf("the invitation is not accepted: %s", page.html)
	}
}

func TestReasonsHaveEverydayWords(t *testing.T) {
	t.Parallel()
	for label, want := range map[string]string{"": "Promotion", "活动补偿": "Promotion", "Activity compensation": "Promotion", "Lucky draw": "Lucky draw"} {
		if got := reasonLabel(explain.English, "activity", label); got != want {
			t.Errorf("the policy's label %q is shown as %q, want %q", label, got, want)
		}
	}
}

func TestWalletNamesTheOrder(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no := s.pay("o1", "20.00")
	s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o2"})
	s.upToDate(apitest.Owner).get("/console/wallet?kind=holds").has(t, ">o1 · ", ">o2 · "+reasonLabel("en", "other", ""))
	page, err := s.As(apitest.Owner).Merchant("m1").PayoutsPage(t.Context(), client.PayoutFilter{PayoutNos: []string{no}}, client.Page{})
	if err != nil || len(page.Payouts) != 1 || page.Payouts[0].PayoutNo != no {
		t.Errorf("the filter gives %v, %v", page.Payouts, err)
	}
}
