package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestAdditionalPayoutIsNotSuggestedAsTheFollowUp(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "wrong_payee", "why", "not her card")
	q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("25.00"), Reason: "other", Payee: "bank:6200000000000021, 林梅", AdditionalTo: &[]string{no}}
	additional := s.send(q, "PAID")
	page := s.wang.get(opened.at)
	page.has(t, `<option value="`+additional+`">`)
	page.lacks(t, english("case.ask.not_received.uphold.next"))
}

func TestOwnerAndAdministratorEntersAComplaint(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.as(apitest.Owner).get(payoutAddress(no)).lacks(t, `name="side"`)
	page := s.wang.get(payoutAddress(no))
	page.has(t, `name="side"`)
	s.wang.pressOn(page, "dispute", "kind", "not_received", "why", "nothing came", "side", "customer").has(t, english("case.ask.not_received.uphold.next"))
	joined := s.wang.pressOn(s.wang.get(page.at), "dispute", "kind", "wrong_payee", "why", "a mistyped card")
	joined.has(t, "nothing came", "a mistyped card")
	d, err := s.owner().Dispute(t.Context(), domain.DisputeID(no, 1))
	s.must(nil, err)
	if got := d.History[0].Side; got != domain.SideCustomer {
		t.Errorf("the complaint is of the side %q", got)
	}
}

func TestLargerPayoutOutsideThePromiseIsNotSuggested(t *testing.T) {
	t.Parallel()
	v := &visit{caller: types.Caller{Operations: []string{"list-payout-events"}}}
	d := types.Dispute{PayoutNo: "A", Kind: domain.DisputeNotReceived, Money: apitest.CNY("10.00")}
	for first, want := range map[string]bool{"A": true, "B": false} {
		p := types.Payout{PayoutNo: "B", Money: apitest.CNY("25.00"), Promise: &types.Promise{Payouts: []types.PromisePayout{{PayoutNo: first}}}}
		got, err := followsUp(v, &p, &d)
		if err != nil || got != want {
			t.Errorf("in the promise of %s: got %t, %v", first, got, err)
		}
	}
}

func TestUpholdingSaysThatTheMoneyIsStillOwed(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	s.wang.get(Root+"/pay?order=r1").has(t, english("todo.dispute"))
	opened.has(t, english("case.ask.not_received.uphold.next"))
	s.wang.pressOn(opened, "uphold", "reason", "it did not").has(t, `id="outcome"`)
	s.wang.get(todoAddress).has(t, english("todo.unpaid"))
}

func TestComplaintAboutAReplacedPayoutLeadsToItsReplacement(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	s.giveBack(no)
	again := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("20.00"), Reason: "quality", Replaces: no, PayeeOf: no}, "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	opened.has(t, english("case.instead", "payout", again))
	opened.lacks(t, english("case.ask.not_received.uphold.next"))
}

func TestFollowUpAsksAboutTheReturnedPayout(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.wang.act(payoutAddress(no), "dispute", "kind", "underpaid", "why", "only one of two cups")
	form := Root + "/pay?order=r1&case=" + domain.DisputeID(no, 1)
	s.wang.get(form).lacks(t, `name="unpaid"`)
	s.wang.confirmed(s.wang.act(payoutAddress(no), "returned", "evidence", "a letter from the bank"))
	s.wang.get(form).has(t, `name="unpaid" value="`+no+`"`)
}

func TestUpheldUnderpaymentStaysInToDo(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	uphold := func(order, amount string) (string, shown) {
		no := s.sendToCard("", order, amount, "6200000000000013", "PAID")
		opened := s.wang.act(payoutAddress(no), "dispute", "kind", "underpaid", "why", "only one of two cups", "claimed", "18")
		upheld := s.wang.act(opened.at, "uphold", "reason", "she is right")
		upheld.has(t, `id="pay-follow-up"`, `class="due">¥18.00`)
		s.wang.get(todoAddress).has(t, english("todo.dispute.rest"), "¥18.00")
		s.wang.get(todoAddress).lacks(t, english("todo.dispute"))
		return no, upheld
	}
	no, upheld := uphold("r1", "2.00")
	s.wang.get(Root+"/pay?order=r1&case="+domain.DisputeID(no, 1)).has(t, `id="follows"`)
	rest := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("18.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "PAID")
	s.wang.get(todoAddress).lacks(t, english("todo.dispute.rest"))
	s.wang.get(upheld.at).has(t, rest, english("overview.follow_up"), "<dd>¥20.00</dd>")

	_, upheld = uphold("r2", "3.00")
	s.wang.confirmed(s.wang.pressOn(upheld, "close_rest", "close_why", "a voucher")).lacks(t, `id="close-rest"`, `id="pay-follow-up"`)
	s.wang.get(todoAddress).lacks(t, english("todo.dispute.rest"))
}

func TestUpholdingPointsToARestPaidBeforeTheComplaint(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	rest := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("7.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "PAID")
	complain := func(about string) string {
		return s.wang.act(payoutAddress(about), "dispute", "kind", "underpaid", "why", "too little", "claimed", "7").at
	}
	opened := complain(no)
	s.wang.get(opened).has(t, english("case.underpaid.paid", "money", "¥7.00"))
	s.wang.act(opened, "uphold", "reason", "she is right", "follow_up", rest)
	s.wang.get(todoAddress).lacks(t, english("todo.dispute.rest"))
	s.wang.act(complain(rest), "uphold", "reason", "she is right").has(t, english("case.underpaid.stays"))
}

func TestCaseSaysThatItsFollowUpIsPaid(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("3.00"), Reason: "shipping", Earlier: no, PayeeOf: no}, "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "underpaid", "why", "too little", "claimed", "12").at
	advice := english("case.underpaid.paid", "money", "¥3.00")
	s.wang.get(opened).has(t, english("case.claimed"), advice)
	rest := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("12.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "PAID")
	page := s.wang.get(opened)
	page.has(t, english("case.paid_since"), english("case.underpaid.ends", "money", "¥12.00"))
	page.lacks(t, english("case.claimed"), advice)
	s.wang.get(payoutAddress(no)+"/replay").has(t, english("overview.undecided.paid", "money", "¥12.00"))
	s.wang.act(opened, "uphold", "follow_up", rest).lacks(t, english("case.underpaid.stays"))
}

func TestCaseSaysWhoPaysAFollowUp(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	at := caseAddress(s.addCase(s.pay("o1", "12.30")))
	s.site.as(apitest.Platform).get(at).has(t, english("case.follow_up.staff"))
	s.site.as(apitest.Owner).get(at).lacks(t, english("case.follow_up.staff"))
}

func TestCaseBeginsWithTheComplaint(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	at := caseAddress(s.addCase(s.pay("o1", "12.30")))
	owner := s.session(apitest.Owner)
	page := owner.get(at)
	if first := wordsAt(t, page, "case"); !strings.Contains(first, "客服答应再补 8 元") {
		t.Errorf("the case begins with: %s", first)
	}
	page.has(t, `<details id="audit-rows">`)
	owner.get(attribute(readDocument(t, page).find("id", "pay-follow-up"), "href")).has(t, `value="8.00"`, " required checked")
}
