package console

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

const standardPolicy = policiesPath + "standard"

func TestFormerAddressesLeadToThePayout(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no, b := s.pay("o1", "12.30"), s.as(apitest.Agent)
	for _, old := range []string{"/pay/" + no, "/records/" + no + "/link"} {
		page := b.get(Root + old + "?merchant=m1")
		if page.has(t, `id="message"`, `id="story"`); page.at != payoutAddress(no)+"?merchant=m1" {
			t.Errorf("%s leads to %s", old, page.at)
		}
	}
}

func TestPayingAgainSettlesTheTask(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	first := s.enterCode(s.amy, s.ask(s.amy, "100.00", "buyer_note", "Sorry"))
	no := payoutAt(first)
	s.wang.confirmed(s.wang.act(first.at, "reject"))
	s.amy.confirmed(s.amy.act(Root+"/pay", "ask", "order", "n1", "amount", "3", "reason", "quality")).has(t, `id="payment"`)
	s.amy.get(Root+"/todo").has(t, no) // that was for something else

	form := s.amy.get(attribute(readDocument(t, s.amy.get(first.at)).find("id", "again"), "href"))
	form.has(t, `value="100.00"`, `value="Sorry"`, `value="shipping" required checked`)
	second := s.amy.pressOn(form, "ask", "amount", "95")
	s.amy.get(Root+"/todo").lacks(t, no)
	s.amy.get(first.at).has(t, payoutAt(second))
	s.amy.get(first.at).lacks(t, `id="again"`)
}

func TestLimitsSayWhatTheyDo(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	form := s.wang.get(standardPolicy)
	firm := s.wang.confirmed(s.wang.pressOn(form, "limits", "amount_max", "１０", "firm", "yes"))
	for group, page := range map[string]shown{"limits-approval": form, "limits-refused": firm} {
		if words := wordsAt(t, page, group); !strings.Contains(words, fragment("limits.amount_max")) {
			t.Errorf("%s lacks the limit per payout: %s", group, words)
		}
	}
	s.ask(s.wang, "11").hasStatus(t, http.StatusUnprocessableEntity)
	s.wang.get(Root+"/team").has(t, english("team.exemption.except.typed"))
}

func TestOneChoiceSettlesWhoSendsLinks(t *testing.T) {
	t.Parallel()
	var p domain.Policy
	for _, step := range [][2]string{{"claim", "claim true"}, {"typed", "typed true"}, {"platform", "claim false"}, {"order", "order false"}} {
		v := &visit{Request: &http.Request{PostForm: url.Values{"payee_source": {step[0]}}}}
		if err := setPayeeSource(v, &p); err != nil || fmt.Sprint(p.PayeeSource, " ", p.ClaimLinksToStaff) != step[1] {
			t.Errorf("%s gives %s, %t, %v", step[0], p.PayeeSource, p.ClaimLinksToStaff, err)
		}
	}
}

func TestAdministratorCanSendAnyLink(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, ledgerState{"claim", (*formSite).awaitClaim})
	s.refusal.Store(nil)
	s.addAdministrator()
	admin, at := s.session(s.sessions[0]), payoutAddress(s.payouts[0])
	admin.confirmed(admin.act(standardPolicy, "payee", "payee_source", linksByPlatform))
	s.session(apitest.Owner).get(at).lacks(t, `value="show"`)
	admin.pressOn(admin.get(at), "show").has(t, testClaimURL("m1", s.payouts[0], 1))
	admin.get(at).has(t, english("claimlink.shown"))
}

func TestInputAsItIsPasted(t *testing.T) {
	t.Parallel()
	v := &visit{lang: "en"}
	v.about.Profile.Currency = "CNY"
	for text, want := range map[string]string{"5,000": "5000.00", "￥５，０００": "5000.00", "6\u200b": "6.00", "5,50": "5.50", "1,234.5": "1234.50", "5.005": ""} {
		if got, _ := money(v, text); got.Amount != want {
			t.Errorf("%q is %q, want %q", text, got.Amount, want)
		}
	}
	s := newClearingSite(t)
	for _, order := range []string{"o1\u200b", "ｏ１"} {
		s.amy.get(Root+"/pay?order="+url.QueryEscape(order)).has(t, `name="amount"`)
	}
	s.ask(s.amy, "6", "payee_kind", "bank", "payee", "13812340001", "payee_name", "Li").has(t, fragment("pay.payee.kind.doubt"), `name="payee_checked"`)
	s.ask(s.amy, "6", "payee", "6222021200000000013", "payee_name", "Li").has(t, "6222 0212 0000 0000 013", "Bank ****0013")

	s.wang.pressOn(s.wang.get(Root+"/edit/order?new=7001"), "save", "total", "80")
	s.amy.get(Root+"/pay?order=7002").has(t, english("pay.missing.uploaded"), english("pay.missing.newest"), "new=7002")
	if strings.Contains(s.amy.get(Root+"/pay?order=7002").html, `id="contact"`) {
		t.Error("an order number is taken for a phone")
	}
	s.amy.get(Root+"/pay?order=13812340001").has(t, `id="contact"`)
}

func TestReviewShowsWhatToJudge(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.wang.confirmed(s.wang.act(standardPolicy, "payee", "payee_source", "typed"))
	var paid shown
	for i, holder := range []string{"Li Lei", "Han Mei", "li lei"} {
		order := fmt.Sprint("r", i)
		s.must(nil, s.platform().PutOrder(t.Context(), order, types.OrderFacts{State: "completed", Customer: "buyer-" + order, Item: "Teapot", Total: apitest.CNY("80.00")}))
		page := s.amy.act(Root+"/pay", "ask", "order", order, "amount", "6", "reason", "shipping", "payee", fmt.Sprint("1381234000", i), "payee_name", holder)
		if i == 0 {
			paid = s.enterCode(s.amy, page)
		} else {
			s.amy.confirmed(page)
		}
	}
	page := s.wang.get(Root + "/todo")
	page.has(t, "Teapot", reasonLabel("en", "shipping", ""))
	page.lacks(t, " checked>")
	if n := strings.Count(page.html, "<span>bu****r"); n != 3 {
		t.Errorf("%d rows have a masked customer, want 3", n)
	}
	if n := strings.Count(page.html, english("todo.same_holder", "n", 1)); n != 2 {
		t.Errorf("%d rows are marked, want 2", n)
	}
	s.wang.get(paid.at).has(t, "Teapot", `class="recurs"`)
	s.wang.get(paid.at).lacks(t, heading("label.payee_origin.added"), `id="warnings"`)
	s.session(apitest.Auditor).get(paid.at).has(t, heading("label.payee_origin.added"), `id="warnings"`)
}

func TestChineseExportNamesAnAddedReason(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	page := s.wang.confirmed(s.wang.act(standardPolicy, "reasons", "new_reason", "少发赠品"))
	s.amy.act(Root+"/pay", "ask", "order", "o1", "amount", "6", "reason", regexp.MustCompile(`custom_\w+`).FindString(page.html))
	s.wang.lang = "zh-Hans"
	file := s.wang.post(Root+"/exports", "what", "payouts", "format", "csv")
	file.has(t, `"少发赠品","少发赠品"`, "+08:00")
	file.lacks(t, "custom_")
}

func TestHomeDrawsNoEmptyChart(t *testing.T) {
	t.Parallel()
	newSite(t).as(apitest.Owner).get(Root+"/home").has(t, english("home.trend.empty"))
}
