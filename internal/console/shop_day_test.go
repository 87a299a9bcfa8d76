package console

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestFormerAddressesLeadToThePayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no, b := s.Pay("o1", "12.30"), s.BrowserAs(apitest.Agent)
	for _, old := range []string{"/pay/" + no, "/records/" + no + "/link"} {
		page := b.Get(shell.Root + old + "?merchant=m1")
		if page.Has(t, `id="message"`, `id="story"`); page.At != shell.PayoutAddress(no)+"?merchant=m1" {
			t.Errorf("%s leads to %s", old, page.At)
		}
	}
}

func TestPayingAgainSettlesTheTask(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	first := s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00", "buyer_note", "Sorry"))
	no := consoletest.PayoutAt(first)
	s.Wang.Confirmed(s.Wang.Act(first.At, "reject"))
	s.Amy.Confirmed(s.Amy.Act(shell.Root+"/pay", "ask", "order", "n1", "amount", "3", "reason", "quality")).Has(t, `id="payment"`)
	s.Amy.Get(shell.Root+"/todo").Has(t, no) // that was for something else

	form := s.Amy.Get(htmlform.Attribute(consoletest.ReadDocument(t, s.Amy.Get(first.At)).Find("id", "again"), "href"))
	form.Has(t, `value="100.00"`, `value="Sorry"`, `value="shipping" required checked`)
	second := s.Amy.PressOn(form, "ask", "amount", "95")
	s.Amy.Get(shell.Root+"/todo").Lacks(t, no)
	s.Amy.Get(first.At).Has(t, consoletest.PayoutAt(second))
	s.Amy.Get(first.At).Lacks(t, `id="again"`)
}

func TestLimitsSayWhatTheyDo(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	form := s.Wang.Get(consoletest.StandardPolicy)
	firm := s.Wang.Confirmed(s.Wang.PressOn(form, "limits", "amount_max", "１０", "firm", "yes"))
	for group, page := range map[string]consoletest.Shown{"limits-approval": form, "limits-refused": firm} {
		if words := consoletest.WordsAt(t, page, group); !strings.Contains(words, consoletest.Fragment("limits.amount_max")) {
			t.Errorf("%s lacks the limit per payout: %s", group, words)
		}
	}
	s.Ask(s.Wang, "11").HasStatus(t, http.StatusUnprocessableEntity)
	s.Wang.Get(shell.Root+"/team").Has(t, consoletest.English("team.exemption.except.typed"))
}

func TestAdministratorCanSendAnyLink(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.LedgerState{Name: "claim", SetUp: (*consoletest.FormSite).AwaitClaim})
	s.Refusal.Store(nil)
	s.AddAdministrator()
	admin, at := s.Session(s.Sessions[0]), shell.PayoutAddress(s.Payouts[0])
	admin.Confirmed(admin.Act(consoletest.StandardPolicy, "payee", "payee_source", "platform"))
	s.Session(apitest.Owner).Get(at).Lacks(t, `value="show"`)
	admin.PressOn(admin.Get(at), "show").Has(t, consoletest.TestClaimURL("m1", s.Payouts[0], 1))
	admin.Get(at).Has(t, consoletest.English("claimlink.shown"))
}

func TestInputAsItIsPasted(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Lang: "en"}
	v.About.Profile.Currency = "CNY"
	for text, want := range map[string]string{"5,000": "5000.00", "￥５，０００": "5000.00", "6\u200b": "6.00", "5,50": "5.50", "1,234.5": "1234.50", "5.005": ""} {
		if got, _ := parts.Money(v, text); got.Amount != want {
			t.Errorf("%q is %q, want %q", text, got.Amount, want)
		}
	}
	s := consoletest.NewClearingSite(t)
	for _, order := range []string{"o1\u200b", "ｏ１"} {
		s.Amy.Get(shell.Root+"/pay?order="+url.QueryEscape(order)).Has(t, `name="amount"`)
	}
	s.Ask(s.Amy, "6", "payee_kind", "bank", "payee", "13812340001", "payee_name", "Li").Has(t, consoletest.Fragment("pay.payee.kind.doubt"), `name="payee_checked"`)
	s.Ask(s.Amy, "6", "payee", "6222021200000000013", "payee_name", "Li").Has(t, "6222 0212 0000 0000 013", "Bank ****0013")

	s.Wang.PressOn(s.Wang.Get(shell.Root+"/edit/order?new=7001"), "save", "total", "80")
	s.Amy.Get(shell.Root+"/pay?order=7002").Has(t, consoletest.English("pay.missing.uploaded"), consoletest.English("pay.missing.newest"), "new=7002")
	if strings.Contains(s.Amy.Get(shell.Root+"/pay?order=7002").HTML, `id="contact"`) {
		t.Error("an order number is taken for a phone")
	}
	s.Amy.Get(shell.Root+"/pay?order=13812340001").Has(t, `id="contact"`)
}

func TestReviewShowsWhatToJudge(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.Wang.Confirmed(s.Wang.Act(consoletest.StandardPolicy, "payee", "payee_source", "typed"))
	var paid consoletest.Shown
	for i, holder := range []string{"Li Lei", "Han Mei", "li lei"} {
		order := fmt.Sprint("r", i)
		s.Must(nil, s.Platform().PutOrder(t.Context(), order, types.OrderFacts{State: "completed", Customer: "buyer-" + order, Item: "Teapot", Total: apitest.CNY("80.00")}))
		page := s.Amy.Act(shell.Root+"/pay", "ask", "order", order, "amount", "6", "reason", "shipping", "payee", fmt.Sprint("1381234000", i), "payee_name", holder)
		if i == 0 {
			paid = s.EnterCode(s.Amy, page)
		} else {
			s.Amy.Confirmed(page)
		}
	}
	page := s.Wang.Get(shell.Root + "/todo")
	page.Has(t, "Teapot", display.ReasonLabel("en", "shipping", ""))
	page.Lacks(t, " checked>")
	if n := strings.Count(page.HTML, "<span>bu****r"); n != 3 {
		t.Errorf("%d rows have a masked customer, want 3", n)
	}
	if n := strings.Count(page.HTML, consoletest.English("todo.same_holder", "n", 1)); n != 2 {
		t.Errorf("%d rows are marked, want 2", n)
	}
	s.Wang.Get(paid.At).Has(t, "Teapot", `class="recurs"`)
	s.Wang.Get(paid.At).Lacks(t, consoletest.Heading("label.payee_origin.added"), `id="warnings"`)
	s.Session(apitest.Auditor).Get(paid.At).Has(t, consoletest.Heading("label.payee_origin.added"), `id="warnings"`)
}

func TestChineseExportNamesAnAddedReason(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	page := s.Wang.Confirmed(s.Wang.Act(consoletest.StandardPolicy, "reasons", "new_reason", "少发赠品"))
	s.Amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "6", "reason", regexp.MustCompile(`custom_\w+`).FindString(page.HTML))
	s.Wang.Lang = "zh-Hans"
	file := s.Wang.Post(shell.Root+"/exports", "what", "payouts", "format", "csv")
	file.Has(t, `"少发赠品","少发赠品"`, "+08:00")
	file.Lacks(t, "custom_")
}

func TestHomeDrawsNoEmptyChart(t *testing.T) {
	t.Parallel()
	consoletest.NewSite(t).BrowserAs(apitest.Owner).Get(shell.Root+"/home").Has(t, consoletest.English("home.trend.empty"))
}
