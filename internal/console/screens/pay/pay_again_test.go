package pay

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestOnlyItsRequesterReusesAnAccount(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewClearingSite(t), t.Context()
	put := func(order, customer string) {
		s.Must(nil, s.Platform().PutOrder(ctx, order, types.OrderFacts{State: "completed", Customer: customer, Total: apitest.CNY("800.00")}))
	}
	put("r1", "lily")
	put("r2", "lily")
	first := s.EnterCode(s.Amy, s.Amy.Act(shell.Root+"/pay", "ask", "order", "r1", "amount", "80", "reason", "shipping", "payee", "13812340001", "payee_name", "Li Lei"))
	s.Wang.Confirmed(s.Wang.Act(first.At, "reject"))
	again := func(as client.Token, order, payee string) (string, error) {
		asked, err := s.As(as).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{OrderNo: order, Money: apitest.CNY("70.00"), Reason: "shipping", Payee: payee, PayeeOf: consoletest.PayoutAt(first)})
		if err != nil {
			return "", err
		}
		return asked.Value.PayoutNo, nil
	}
	rejected := func(as client.Token, order, payee string) {
		t.Helper()
		if _, err := again(as, order, payee); !shell.RejectsField(err, "payee_of") {
			t.Errorf("got %v, want payee_of to be rejected", err)
		}
	}
	rejected(apitest.Owner, "r1", "")
	rejected(apitest.Agent, "r2", "")
	rejected(apitest.Agent, "r1", "alipay:13812340002, Han Mei")

	no, err := again(apitest.Agent, "r1", "")
	s.Must(nil, err)
	was, err := s.Owner().Payout(ctx, consoletest.PayoutAt(first))
	s.Must(nil, err)
	if now, err := s.Owner().Payout(ctx, no); err != nil || now.PayeeID != was.PayeeID || now.PayeeOrigin != "added" {
		t.Errorf("the new payout is %+v, %v; want the typed account %s", now, err, was.PayeeID)
	}
	put("r1", "rose")
	rejected(apitest.Agent, "r1", "")
}

func TestPayAgainReplacesWhateverIsEdited(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first, amy := s.Returned("o1", "12.00", "shipping"), s.BrowserAs(apitest.Agent)
	form, otherTab := amy.PayAgain(first), amy.PayAgain(first)
	form.Has(t, `id="replaces"`, `value="12.00"`)
	form.Lacks(t, `name="unpaid"`, `name="account"`, `id="at-risk"`)

	second := amy.PressOn(form, "ask", "amount", "15", "reason", "quality")
	if got := s.Payout(consoletest.PayoutAt(second)).Replaces; got != first {
		t.Errorf("the new payout replaces %q, want %s", got, first)
	}
	second.Has(t, `id="chain"`, `<p class="what"><a href="`+shell.PayoutAddress(first)+`"`, consoletest.Fragment("record.step.replacement"))
	amy.Get(shell.PayoutAddress(first)).Lacks(t, `id="again"`, `id="unpaid"`)
	amy.Get(form.At).Has(t, `id="not-replaceable"`)
	amy.PressOn(otherTab, "ask", "amount", "13").HasStatus(t, http.StatusUnprocessableEntity)
	amy.Act(second.At, "cancel").Has(t, consoletest.English("confirm.cancel.replacement", "payout", first))
}

func TestRefusedRequestIsOnlyRefilled(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	form := amy.PayAgain(s.Refuse("o1"))
	form.Lacks(t, `id="replaces"`)
	made := amy.PressOn(form, "ask", "amount", "5")
	if p := s.Payout(consoletest.PayoutAt(made)); p.Replaces != "" || p.Status != "AWAITING_SMS" {
		t.Errorf("the payout is %s and replaces %q", p.Status, p.Replaces)
	}
}

func TestPayAsksAboutUnpaidPayouts(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first, amy := s.Returned("o1", "5.00", "shipping"), s.BrowserAs(apitest.Agent)
	form := amy.Get(shell.Root + "/pay?order=o1")
	all, ticked := consoletest.Answers(t, form, "unpaid")
	if !slices.Equal(all, []string{first, "additional " + first}) || ticked != nil {
		t.Fatalf("the answers are %q, ticked %q", all, ticked)
	}
	amy.PressOn(form, "ask", "amount", "5", "reason", "shipping").Has(t, consoletest.English("pay.unpaid.missing"))

	second := s.Returned("o1", "6.00", "quality")
	again := amy.PressOn(form, "ask", "amount", "5", "reason", "shipping", "unpaid", all[1])
	again.Has(t, consoletest.English("pay.unpaid.changed"))
	all, ticked = consoletest.Answers(t, again, "unpaid")
	if len(all) != 3 || ticked != nil {
		t.Fatalf("after another return the answers are %q, ticked %q", all, ticked)
	}
	additional := amy.PressOn(again, "ask", "unpaid", all[2])
	if p := s.Payout(consoletest.PayoutAt(additional)); p.Replaces != "" || s.Payout(first).UnpaidSince == nil {
		t.Errorf("the additional payout replaces %q", p.Replaces)
	}
	amy.Confirmed(amy.Act(additional.At, "cancel"))

	replacement := amy.PressOn(amy.Get(form.At), "ask", "amount", "7", "reason", "other", "unpaid", second)
	if got := s.Payout(consoletest.PayoutAt(replacement)).Replaces; got != second {
		t.Errorf("the payout replaces %q, want %s", got, second)
	}
}

func TestReplacementAsksForItsAccount(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		as     client.Token
		answer int
		typed  string
		want   string // the end of the account
	}{
		{"same", apitest.Agent, 0, "", "0021"},
		{"order's", apitest.Agent, 1, "", "0013"},
		{"other", apitest.Agent, 2, "bank:6200000000000039, Lin Mei", "0039"},
		{"same, by the owner", apitest.Owner, 0, "", "0021"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := consoletest.NewFormSite(t, consoletest.OpenShop)
			s.Refusal.Store(nil)
			facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000013, Lin Mei", Total: apitest.CNY("800.00")}
			s.Must(nil, s.Platform().PutOrder(t.Context(), "r1", facts))
			first := s.Ask(apitest.Agent, types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("95.00"), Reason: "shipping", Payee: "bank:6200000000000021, Lin Mei"})
			s.Must(s.Owner().Reject(t.Context(), first.PayoutNo, "20 is enough"))

			b := s.Session(c.as)
			form := b.PayAgain(first.PayoutNo)
			form.Has(t, "0013", "0021", "20 is enough")
			all, ticked := consoletest.Answers(t, form, "account")
			if len(all) != 3 || ticked != nil {
				t.Fatalf("the answers are %q, ticked %q", all, ticked)
			}
			b.PressOn(form, "ask", "amount", "20").Has(t, consoletest.English("pay.account.missing"))
			b.PressOn(form, "ask", "amount", "20", "account", all[0], "payee", "bank:6200000000000039, Lin Mei").Has(t, consoletest.English("pay.account.both"))
			made := b.PressOn(form, "ask", "amount", "20", "account", all[c.answer], "payee", c.typed)
			if p := s.Payout(consoletest.PayoutAt(made)); p.Replaces != first.PayoutNo || !strings.Contains(p.Payee, c.want) {
				t.Errorf("the payout replaces %q and goes to %q, want %s", p.Replaces, p.Payee, c.want)
			}
		})
	}
}

func TestReplacementWarnsOfARefusedAccount(t *testing.T) {
	t.Parallel()
	for code, warned := range map[string]bool{"account_closed": true, "other": false} {
		s := consoletest.NewSite(t)
		platform := s.As(apitest.Platform).Merchant("m1")
		storeOrder := func(payee string) {
			err := platform.PutOrder(t.Context(), "r1", types.OrderFacts{State: "completed", Customer: "lily", Payee: payee, Total: apitest.CNY("800.00")})
			if err != nil {
				t.Fatal(err)
			}
		}
		storeOrder("bank:6200000000000021, Lin Mei")
		no := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("15.00"), Reason: "shipping"}, "PAID")
		_, err := platform.ResolvePayout(t.Context(), no, types.Outcome{Outcome: "returned", Code: code, Evidence: "a letter from the bank"})
		if err != nil {
			t.Fatal(err)
		}
		storeOrder("bank:6200000000000013, Lin Mei")
		form := s.UpToDate(apitest.Agent).PayAgain(no)
		form.Has(t, `value="same `+no)
		if strings.Contains(form.HTML, consoletest.English("pay.account.refused")) != warned {
			t.Errorf("after the code %s, warned is not %t", code, warned)
		}
	}
}

func TestFollowUpKeepsItsCase(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.LedgerState{Name: "case", SetUp: (*consoletest.FormSite).FollowUpCase})
	s.GiveBack(s.Payouts[1])
	s.Session(apitest.Owner).PayAgain(s.Payouts[1]).Has(t, `id="replaces"`, `name="case" value="`+s.Payouts[0])
}

func TestPayAgainInThePanel(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	own := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "shipping", External: "T-1"}, "PAID")
	s.GiveBack(own)
	otherTicket := s.Returned("o1", "6.00", "quality")
	b := s.Frame(consoletest.CredentialFor(s.Link("o1")))
	if all, _ := consoletest.Answers(t, b.Get(shell.Root+"/pay"), "unpaid"); len(all) != 3 {
		t.Errorf("the answers are %q, want both payouts and additional", all)
	}
	b.Get(parts.PayAgainAddress("o1", otherTicket)).HasStatus(t, http.StatusForbidden)
	made := b.PressOn(b.PayAgain(own), "ask", "amount", "4")
	if got := s.Payout(consoletest.PayoutAt(made)).Replaces; got != own {
		t.Errorf("the payout replaces %q, want %s", got, own)
	}
}

func TestPayAsksAboutAnOpenPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	waiting := consoletest.PayoutAt(amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "5", "reason", "shipping"))
	form := amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "7", "reason", "quality")
	form.Has(t, consoletest.English("pay.unpaid.missing"))
	all, _ := consoletest.Answers(t, form, "unpaid")
	if !slices.Equal(all, []string{parts.MistakePrefix + waiting, parts.AdditionalPrefix + waiting}) {
		t.Fatalf("the answers are %q", all)
	}
	replacing := amy.Act(shell.Root+"/pay", "check", "order", "o1", "amount", "7", "reason", "quality", "unpaid", waiting)
	replacing.Has(t, consoletest.English("advice.REPLACEMENT_FORBIDDEN/waiting"))
	if p := s.Payout(consoletest.PayoutAt(amy.PressOn(form, "ask", "unpaid", all[1]))); p.Status != "AWAITING_SMS" {
		t.Errorf("the additional payout is %s", p.Status)
	}
}

func TestPayAgainSentTwiceGetsItsFirstResponse(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Refusal.Store(nil)
	s.Must(nil, s.Orders(t.Context(), "twice"))
	no := s.Send(types.PayoutRequest{OrderNo: "twice", Money: apitest.CNY("10.00"), Reason: "shipping"}, "PAID")
	s.GiveBack(no)
	amy := s.Session(apitest.Agent)
	form := amy.PayAgain(no)
	first, second := amy.PressOn(form, "ask"), amy.PressOn(form, "ask")
	if second.Status != http.StatusOK || consoletest.PayoutAt(second) != consoletest.PayoutAt(first) {
		t.Errorf("the second response is %d at %s, the first at %s", second.Status, second.At, first.At)
	}
}

func TestPayAgainQuestionsTheOrdersAccount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	pay := func(order string) string {
		facts := types.OrderFacts{State: "completed", Customer: order, Payee: "bank:6200000000000021, Lin Mei", Total: apitest.CNY("800.00")}
		s.Must(nil, s.Platform().PutOrder(t.Context(), order, facts))
		return s.Send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY("15.00"), Reason: "shipping"}, "PAID")
	}
	returned, missing := pay("r1"), pay("r2")
	s.Amy.Get(shell.Root+"/pay?order=r1").Lacks(t, `id="extras" open`)
	s.GiveBack(returned)
	s.AwaitStatus(returned, "RETURNED")
	s.Amy.PayAgain(returned).Has(t, `id="extras" open`, consoletest.English("pay.account.refused"))

	opened := s.Wang.Act(shell.PayoutAddress(missing), "dispute", "kind", "not_received", "why", "nothing came")
	s.Wang.PressOn(opened, "uphold", "reason", "it did not arrive")
	form := s.Wang.PayAgain(missing).HTML
	folded := strings.Index(form, `id="extras">`)
	if folded >= 0 && folded < strings.Index(form, `name="payee"`) {
		t.Error("the field for another account is folded away")
	}
}

func TestPayNamesAClosing(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	s.GiveBack(no)
	_, err := s.Owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher")
	s.Must(nil, err)
	s.AwaitStatus(no, "RETURNED")
	s.Amy.Get(shell.Root+"/pay?order=r1").Has(t, "sent a voucher")
}

func TestPayAgainOffersWhatIsOwed(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	s.GiveBack(no)
	typo := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("80.00"), Reason: "quality", Replaces: no, PayeeOf: no}, "AWAITING_APPROVAL")
	s.Must(s.Owner().Reject(t.Context(), typo, "too much"))
	s.AwaitStatus(typo, "REJECTED")
	s.Amy.PayAgain(typo).Has(t, `value="20.00"`)
	s.Amy.Get(shell.TodoAddress).Has(t, "<b>¥20.00</b>")
	s.Amy.Get(parts.PayAgainAddress("r1", no)).Has(t, "too much")
}

func TestFormOfADismissedCaseIsNoFollowUp(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	form := s.Wang.Get(shell.Root + "/pay?order=r1&case=" + no + "-D1")
	form.Has(t, `id="follows"`)
	s.Wang.PressOn(opened, "dismiss", "reason", "it arrived")
	checked := s.Wang.PressOn(form, "check", "amount", "20", "reason", "quality", "payee", "6200000000000013 林梅")
	checked.Has(t, `name="unpaid" value="`+no)
}
