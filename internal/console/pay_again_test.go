package console

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestOnlyItsRequesterReusesAnAccount(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	put := func(order, customer string) {
		s.must(nil, s.platform().PutOrder(ctx, order, types.OrderFacts{State: "completed", Customer: customer, Total: apitest.CNY("800.00")}))
	}
	put("r1", "lily")
	put("r2", "lily")
	first := s.enterCode(s.amy, s.amy.act(Root+"/pay", "ask", "order", "r1", "amount", "80", "reason", "shipping", "payee", "13812340001", "payee_name", "Li Lei"))
	s.wang.confirmed(s.wang.act(first.at, "reject"))
	again := func(as client.Token, order, payee string) (string, error) {
		asked, err := s.As(as).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{OrderNo: order, Money: apitest.CNY("70.00"), Reason: "shipping", Payee: payee, PayeeOf: payoutAt(first)})
		if err != nil {
			return "", err
		}
		return asked.Value.PayoutNo, nil
	}
	rejected := func(as client.Token, order, payee string) {
		t.Helper()
		if _, err := again(as, order, payee); !rejectsField(err, "payee_of") {
			t.Errorf("got %v, want payee_of to be rejected", err)
		}
	}
	rejected(apitest.Owner, "r1", "")
	rejected(apitest.Agent, "r2", "")
	rejected(apitest.Agent, "r1", "alipay:13812340002, Han Mei")

	no, err := again(apitest.Agent, "r1", "")
	s.must(nil, err)
	was, err := s.owner().Payout(ctx, payoutAt(first))
	s.must(nil, err)
	if now, err := s.owner().Payout(ctx, no); err != nil || now.PayeeID != was.PayeeID || now.PayeeOrigin != "added" {
		t.Errorf("the new payout is %+v, %v; want the typed account %s", now, err, was.PayeeID)
	}
	put("r1", "rose")
	rejected(apitest.Agent, "r1", "")
}

// payAgain follows the offer on a payout's page.
func (b *browser) payAgain(no string) shown {
	b.s.t.Helper()
	offer := readDocument(b.s.t, b.get(payoutAddress(no))).find("id", "again")
	if offer == nil {
		b.s.t.Fatalf("%s does not offer Pay again", no)
	}
	return b.get(attribute(offer, "href"))
}

// answers are the values of a page's ticks of one name, and those that are ticked.
func answers(t *testing.T, page shown, name string) (all, ticked []string) {
	t.Helper()
	for n := range readDocument(t, page).root.Descendants() {
		if !isTick(n) || attribute(n, "name") != name {
			continue
		}
		all = append(all, attribute(n, "value"))
		if hasAttribute(n, "checked") {
			ticked = append(ticked, attribute(n, "value"))
		}
	}
	return all, ticked
}

func TestPayAgainReplacesWhateverIsEdited(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first, amy := s.returned("o1", "12.00", "shipping"), s.as(apitest.Agent)
	form, otherTab := amy.payAgain(first), amy.payAgain(first)
	form.has(t, `id="replaces"`, `value="12.00"`)
	form.lacks(t, `name="unpaid"`, `name="account"`, `id="at-risk"`)

	second := amy.pressOn(form, "ask", "amount", "15", "reason", "quality")
	if got := s.payout(payoutAt(second)).Replaces; got != first {
		t.Errorf("the new payout replaces %q, want %s", got, first)
	}
	second.has(t, `id="chain"`, `<p class="what"><a href="`+payoutAddress(first)+`"`, fragment("record.step.replacement"))
	amy.get(payoutAddress(first)).lacks(t, `id="again"`, `id="unpaid"`)
	amy.get(form.at).has(t, `id="not-replaceable"`)
	amy.pressOn(otherTab, "ask", "amount", "13").hasStatus(t, http.StatusUnprocessableEntity)
	amy.act(second.at, "cancel").has(t, english("confirm.cancel.replacement", "payout", first))
}

func TestRefusedRequestIsOnlyRefilled(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	amy := s.as(apitest.Agent)
	form := amy.payAgain(s.refuse("o1"))
	form.lacks(t, `id="replaces"`)
	made := amy.pressOn(form, "ask", "amount", "5")
	if p := s.payout(payoutAt(made)); p.Replaces != "" || p.Status != "AWAITING_SMS" {
		t.Errorf("the payout is %s and replaces %q", p.Status, p.Replaces)
	}
}

func TestPayAsksAboutUnpaidPayouts(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first, amy := s.returned("o1", "5.00", "shipping"), s.as(apitest.Agent)
	form := amy.get(Root + "/pay?order=o1")
	all, ticked := answers(t, form, "unpaid")
	if !slices.Equal(all, []string{first, "additional " + first}) || ticked != nil {
		t.Fatalf("the answers are %q, ticked %q", all, ticked)
	}
	amy.pressOn(form, "ask", "amount", "5", "reason", "shipping").has(t, english("pay.unpaid.missing"))

	second := s.returned("o1", "6.00", "quality")
	again := amy.pressOn(form, "ask", "amount", "5", "reason", "shipping", "unpaid", all[1])
	again.has(t, english("pay.unpaid.changed"))
	all, ticked = answers(t, again, "unpaid")
	if len(all) != 3 || ticked != nil {
		t.Fatalf("after another return the answers are %q, ticked %q", all, ticked)
	}
	additional := amy.pressOn(again, "ask", "unpaid", all[2])
	if p := s.payout(payoutAt(additional)); p.Replaces != "" || s.payout(first).UnpaidSince == nil {
		t.Errorf("the additional payout replaces %q", p.Replaces)
	}
	amy.confirmed(amy.act(additional.at, "cancel"))

	replacement := amy.pressOn(amy.get(form.at), "ask", "amount", "7", "reason", "other", "unpaid", second)
	if got := s.payout(payoutAt(replacement)).Replaces; got != second {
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
			s := newFormSite(t, openShop)
			s.refusal.Store(nil)
			facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000013, Lin Mei", Total: apitest.CNY("800.00")}
			s.must(nil, s.platform().PutOrder(t.Context(), "r1", facts))
			first := s.ask(apitest.Agent, types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("95.00"), Reason: "shipping", Payee: "bank:6200000000000021, Lin Mei"})
			s.must(s.owner().Reject(t.Context(), first.PayoutNo, "20 is enough"))

			b := s.session(c.as)
			form := b.payAgain(first.PayoutNo)
			form.has(t, "0013", "0021", "20 is enough")
			all, ticked := answers(t, form, "account")
			if len(all) != 3 || ticked != nil {
				t.Fatalf("the answers are %q, ticked %q", all, ticked)
			}
			b.pressOn(form, "ask", "amount", "20").has(t, english("pay.account.missing"))
			b.pressOn(form, "ask", "amount", "20", "account", all[0], "payee", "bank:6200000000000039, Lin Mei").has(t, english("pay.account.both"))
			made := b.pressOn(form, "ask", "amount", "20", "account", all[c.answer], "payee", c.typed)
			if p := s.payout(payoutAt(made)); p.Replaces != first.PayoutNo || !strings.Contains(p.Payee, c.want) {
				t.Errorf("the payout replaces %q and goes to %q, want %s", p.Replaces, p.Payee, c.want)
			}
		})
	}
}

func TestReplacementWarnsOfARefusedAccount(t *testing.T) {
	t.Parallel()
	for code, warned := range map[string]bool{"account_closed": true, "other": false} {
		s := newSite(t)
		platform := s.As(apitest.Platform).Merchant("m1")
		storeOrder := func(payee string) {
			err := platform.PutOrder(t.Context(), "r1", types.OrderFacts{State: "completed", Customer: "lily", Payee: payee, Total: apitest.CNY("800.00")})
			if err != nil {
				t.Fatal(err)
			}
		}
		storeOrder("bank:6200000000000021, Lin Mei")
		no := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("15.00"), Reason: "shipping"}, "PAID")
		_, err := platform.ResolvePayout(t.Context(), no, types.Outcome{Outcome: "returned", Code: code, Evidence: "a letter from the bank"})
		if err != nil {
			t.Fatal(err)
		}
		storeOrder("bank:6200000000000013, Lin Mei")
		form := s.upToDate(apitest.Agent).payAgain(no)
		form.has(t, `value="same `+no)
		if strings.Contains(form.html, english("pay.account.refused")) != warned {
			t.Errorf("after the code %s, warned is not %t", code, warned)
		}
	}
}

func TestFollowUpKeepsItsCase(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, ledgerState{"case", (*formSite).followUpCase})
	s.giveBack(s.payouts[1])
	s.session(apitest.Owner).payAgain(s.payouts[1]).has(t, `id="replaces"`, `name="case" value="`+s.payouts[0])
}

func TestPayAgainInThePanel(t *testing.T) {
	t.Parallel()
	s := newPanelSite(t, deskOrigin)
	own := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "shipping", External: "T-1"}, "PAID")
	s.giveBack(own)
	otherTicket := s.returned("o1", "6.00", "quality")
	b := s.frame(credentialFor(s.link("o1")))
	if all, _ := answers(t, b.get(Root+"/pay"), "unpaid"); len(all) != 3 {
		t.Errorf("the answers are %q, want both payouts and additional", all)
	}
	b.get(payAgainAddress("o1", otherTicket)).hasStatus(t, http.StatusForbidden)
	made := b.pressOn(b.payAgain(own), "ask", "amount", "4")
	if got := s.payout(payoutAt(made)).Replaces; got != own {
		t.Errorf("the payout replaces %q, want %s", got, own)
	}
}

func TestPayAsksAboutAnOpenPayout(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	amy := s.as(apitest.Agent)
	waiting := payoutAt(amy.act(Root+"/pay", "ask", "order", "o1", "amount", "5", "reason", "shipping"))
	form := amy.act(Root+"/pay", "ask", "order", "o1", "amount", "7", "reason", "quality")
	form.has(t, english("pay.unpaid.missing"))
	all, _ := answers(t, form, "unpaid")
	if !slices.Equal(all, []string{mistakePrefix + waiting, additionalPrefix + waiting}) {
		t.Fatalf("the answers are %q", all)
	}
	replacing := amy.act(Root+"/pay", "check", "order", "o1", "amount", "7", "reason", "quality", "unpaid", waiting)
	replacing.has(t, english("advice.REPLACEMENT_FORBIDDEN/waiting"))
	if p := s.payout(payoutAt(amy.pressOn(form, "ask", "unpaid", all[1]))); p.Status != "AWAITING_SMS" {
		t.Errorf("the additional payout is %s", p.Status)
	}
}

func TestPayAgainSentTwiceGetsItsFirstResponse(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	s.must(nil, s.Orders(t.Context(), "twice"))
	no := s.send(types.PayoutRequest{OrderNo: "twice", Money: apitest.CNY("10.00"), Reason: "shipping"}, "PAID")
	s.giveBack(no)
	amy := s.session(apitest.Agent)
	form := amy.payAgain(no)
	first, second := amy.pressOn(form, "ask"), amy.pressOn(form, "ask")
	if second.status != http.StatusOK || payoutAt(second) != payoutAt(first) {
		t.Errorf("the second response is %d at %s, the first at %s", second.status, second.at, first.at)
	}
}

func TestPayAgainQuestionsTheOrdersAccount(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	pay := func(order string) string {
		facts := types.OrderFacts{State: "completed", Customer: order, Payee: "bank:6200000000000021, Lin Mei", Total: apitest.CNY("800.00")}
		s.must(nil, s.platform().PutOrder(t.Context(), order, facts))
		return s.send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY("15.00"), Reason: "shipping"}, "PAID")
	}
	returned, missing := pay("r1"), pay("r2")
	s.amy.get(Root+"/pay?order=r1").lacks(t, `id="extras" open`)
	s.giveBack(returned)
	s.awaitStatus(returned, "RETURNED")
	s.amy.payAgain(returned).has(t, `id="extras" open`, english("pay.account.refused"))

	opened := s.wang.act(payoutAddress(missing), "dispute", "kind", "not_received", "why", "nothing came")
	s.wang.pressOn(opened, "uphold", "reason", "it did not arrive")
	form := s.wang.payAgain(missing).html
	folded := strings.Index(form, `id="extras">`)
	if folded >= 0 && folded < strings.Index(form, `name="payee"`) {
		t.Error("the field for another account is folded away")
	}
}

func TestPayNamesAClosing(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	s.giveBack(no)
	_, err := s.owner().CloseUnpaid(t.Context(), []string{no}, "sent a voucher")
	s.must(nil, err)
	s.awaitStatus(no, "RETURNED")
	s.amy.get(Root+"/pay?order=r1").has(t, "sent a voucher")
}

func TestPayAgainOffersWhatIsOwed(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	s.giveBack(no)
	typo := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("80.00"), Reason: "quality", Replaces: no, PayeeOf: no}, "AWAITING_APPROVAL")
	s.must(s.owner().Reject(t.Context(), typo, "too much"))
	s.awaitStatus(typo, "REJECTED")
	s.amy.payAgain(typo).has(t, `value="20.00"`)
	s.amy.get(todoAddress).has(t, "<b>¥20.00</b>")
	s.amy.get(payAgainAddress("r1", no)).has(t, "too much")
}

func TestFormOfADismissedCaseIsNoFollowUp(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	form := s.wang.get(Root + "/pay?order=r1&case=" + no + "-D1")
	form.has(t, `id="follows"`)
	s.wang.pressOn(opened, "dismiss", "reason", "it arrived")
	checked := s.wang.pressOn(form, "check", "amount", "20", "reason", "quality", "payee", "6200000000000013 林梅")
	checked.has(t, `name="unpaid" value="`+no)
}
