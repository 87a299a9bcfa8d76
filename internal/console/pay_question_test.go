package console

import (
	"net/http"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestPayAsksAboutAPaidPayoutThatIsAlike(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first, amy := s.pay("o1", "5.00"), s.as(apitest.Agent)
	check := func(amount, reason string) shown {
		return amy.act(Root+"/pay", "check", "order", "o1", "amount", amount, "reason", reason)
	}
	check("6", "quality").lacks(t, `name="unpaid"`)
	for _, form := range []shown{check("5", "quality"), check("6", "shipping")} {
		all, ticked := answers(t, form, "unpaid")
		if !slices.Equal(all, []string{first, additionalPrefix + first}) || ticked != nil {
			t.Fatalf("the answers are %q, ticked %q", all, ticked)
		}
		form.has(t, "amy paid ¥5.00")
	}
	form := check("5", "shipping")
	if p := s.payout(payoutAt(amy.pressOn(form, "ask", "unpaid", additionalPrefix+first))); p.Replaces != "" {
		t.Errorf("the payout on top replaces %s", p.Replaces)
	}
	amy.pressOn(form, "ask", "unpaid", additionalPrefix+first, "key", client.NewKey()).has(t, english("pay.unpaid.changed"))
}

func TestPayAsksAboutTheCustomersOtherOrder(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	for _, order := range []string{"a", "b"} {
		facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000021, Lin Mei", Total: apitest.CNY("800.00")}
		s.must(nil, s.platform().PutOrder(t.Context(), order, facts))
	}
	first := s.send(types.PayoutRequest{OrderNo: "a", Money: apitest.CNY("5.00"), Reason: "shipping"}, "PAID")
	form := s.amy.act(Root+"/pay", "check", "order", "b", "amount", "5", "reason", "shipping")
	form.has(t, "amy paid ¥5.00", `name="additional_to" value="`+first)
	form.lacks(t, `name="unpaid"`)
	s.amy.pressOn(form, "ask", "additional_to", first).has(t, `name="code"`)
}

func TestPayCorrectsAMistake(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	amy := s.as(apitest.Agent)
	typo := payoutAt(amy.act(Root+"/pay", "ask", "order", "o1", "amount", "18", "reason", "shipping"))
	form := amy.get(Root + "/pay?order=o1")
	correct := func(amount, key string) shown {
		return amy.pressOn(form, "ask", "amount", amount, "reason", "shipping", "unpaid", mistakePrefix+typo, "key", key)
	}
	correct("99999", "one").hasStatus(t, http.StatusUnprocessableEntity)
	if got := s.payout(typo).Status; got != "AWAITING_SMS" {
		t.Errorf("after a refused correction, the mistake is %s", got)
	}
	made, again := correct("8", "two"), correct("8", "two")
	if p := s.payout(typo); p.Status != "CANCELLED" || p.ReplacedBy != payoutAt(made) || again.at != made.at {
		t.Errorf("the mistake is %s, replaced by %q; the form led to %s and %s", p.Status, p.ReplacedBy, made.at, again.at)
	}

	owners := payoutAt(s.as(apitest.Owner).act(Root+"/pay", "ask", "order", "o2", "amount", "7", "reason", "shipping"))
	if all, _ := answers(t, amy.get(Root+"/pay?order=o2"), "unpaid"); !slices.Equal(all, []string{additionalPrefix + owners}) {
		t.Errorf("the answers about somebody else's payout are %q", all)
	}
}

func TestPayResendsWhatDidNotArrive(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first, amy := s.pay("o1", "5.00"), s.as(apitest.Agent)
	fields := []string{"order", "o1", "amount", "5", "reason", "shipping"}
	amy.act(Root+"/pay", "ask", append(fields, "unpaid", first)...).hasStatus(t, http.StatusUnprocessableEntity) // it was not shown as paid
	form := amy.act(Root+"/pay", "check", fields...)
	made, again := amy.pressOn(form, "ask", "unpaid", first), amy.pressOn(form, "ask", "unpaid", first)
	if p := s.payout(payoutAt(made)); p.Status != "AWAITING_APPROVAL" || p.Promise.PromiseNo != first || again.at != made.at {
		t.Errorf("the payout is %s, of promise %s; sent again, the form led to %s", p.Status, p.Promise.PromiseNo, again.at)
	}
	s.as(apitest.Owner).get(todoAddress).has(t, first+"-D1")
}

func TestAgentPassesOnThatItDidNotArrive(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no, amy := s.pay("o1", "5.00"), s.as(apitest.Agent)
	page := amy.get(payoutAddress(no))
	page.lacks(t, `id="open-case"`)
	page.has(t, `class="done"`)
	amy.pressOn(page, "not_received", "why", "nothing on her card").lacks(t, `id="not-received"`, `class="done"`)
	s.as(apitest.Owner).get(caseAddress(no+"-D1")).has(t, "nothing on her card")
}

func TestOwnerPaysLess(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "80.00", "6200000000000013", "AWAITING_APPROVAL")
	s.amy.get(payoutAddress(no)).lacks(t, `id="pay-less"`)
	s.wang.get(todoAddress).has(t, "less=yes")
	form := s.wang.get(attribute(readDocument(t, s.wang.get(payoutAddress(no))).find("id", "pay-less"), "href"))
	s.wang.pressOn(form, "ask", "amount", "80").has(t, english("pay.less.wrong"))
	lower := s.payout(payoutAt(s.wang.pressOn(form, "ask", "amount", "60")))
	if was := s.payout(no); was.Status != "REJECTED" || lower.Replaces != no || lower.PayeeID != was.PayeeID {
		t.Errorf("the request is %s, and the lower payout is %+v", was.Status, lower)
	}
	s.amy.get(todoAddress).has(t, english("todo.lowered", "money", "¥60.00"))
	unpaid := english("todo.lowered.unpaid", "money", "¥60.00")
	s.amy.get(todoAddress).lacks(t, unpaid)
	s.wang.confirmed(s.wang.act(payoutAddress(lower.PayoutNo), "cancel"))
	s.amy.get(todoAddress).has(t, unpaid)
}

func TestAgentTellsTheCustomerOfALoweredPayout(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "80.00", "6200000000000013", "AWAITING_APPROVAL")
	asked := s.wang.pressOn(s.wang.get(payAgainAddress("r1", no)+"&less=yes"), "ask", "amount", "20")
	s.amy.get(todoAddress).lacks(t, english("todo.next.tell"))
	lower := payoutAt(s.enterCode(s.wang, asked))
	s.awaitStatus(lower, "PAID")
	s.amy.get(todoAddress).has(t, english("todo.lowered.paid", "money", "¥20.00"), english("todo.next.tell"), payoutAddress(lower))
	s.amy.get(payoutAddress(lower)).has(t, `id="message"`)
}

func TestPayCorrectsAMistakeBesideAPaidPayout(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	paid, amy := s.pay("o1", "5.00"), s.as(apitest.Agent)
	typo := payoutAt(amy.act(Root+"/pay", "ask", "order", "o1", "amount", "15", "reason", "quality"))
	form := amy.act(Root+"/pay", "ask", "order", "o1", "amount", "5", "reason", "quality", "unpaid", mistakePrefix+typo)
	form.has(t, `name="additional_to" value="`+paid)
	made := amy.pressOn(form, "ask", "additional_to", paid)
	if p := s.payout(typo); p.Status != "CANCELLED" || p.ReplacedBy != payoutAt(made) {
		t.Errorf("the mistake is %s, replaced by %q; the form led to %s", p.Status, p.ReplacedBy, made.at)
	}
}
