package console

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestPayAsksAboutARestThatIsOwed(t *testing.T) {
	t.Parallel()
	for _, paysRest := range []bool{true, false} {
		s := newSite(t)
		no, amy, owner := s.pay("o1", "2.00"), s.as(apitest.Agent), s.as(apitest.Owner)
		send := func(action, reason string) shown {
			return amy.act(Root+"/pay", action, "order", "o1", "amount", "18", "reason", reason)
		}
		send("check", "other").lacks(t, `name="rest"`)
		opened := owner.act(payoutAddress(no), "dispute", "kind", "underpaid", "why", "too little", "claimed", "18")
		owner.act(opened.at, "uphold", "reason", "she is right")
		send("check", "shipping").has(t, english("pay.rest.counts"))
		form := send("ask", "other")
		form.has(t, english("pay.unpaid.missing"), english("todo.dispute.rest"))
		answer := "other"
		if paysRest {
			answer = no
		}
		made := payoutAt(amy.pressOn(form, "ask", "rest", answer))
		code, err := s.Code(t.Context(), made)
		if err != nil {
			t.Fatal(err)
		}
		amy.act(payoutAddress(made), "confirm", "code", code)
		poll.Until(t, "it is paid", func() bool { return s.payout(made).Status == "PAID" })
		if paysRest {
			owner.get(todoAddress).lacks(t, english("todo.dispute.rest"))
			amy.get(Root+"/pay?order=o1").lacks(t, `name="rest"`)
		} else {
			owner.get(todoAddress).has(t, english("todo.dispute.rest"))
		}
	}
}

// fullOrder has 12.00, 25.00 and a red packet of 8.00 under the default limits, and a complaint that 15.00 is missing.
func fullOrder(s *site, order string) (caseID string) {
	s.t.Helper()
	ctx, platform := s.t.Context(), s.As(apitest.Platform).Merchant("m1")
	s.publish(func(p *domain.Policy) {
		agreement := p.AgreementVersion
		*p = domain.DefaultPolicy("CNY")
		p.AgreementVersion = agreement
	})
	facts := types.OrderFacts{State: "completed", Customer: "buyer-" + order, Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now())}
	if err := platform.PutOrder(ctx, order, facts); err != nil {
		s.t.Fatal(err)
	}
	s.pay(order, "12.00")
	disputed := s.send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY("25.00"), Reason: "quality"}, "PAID")
	packet := types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), External: "packet", Note: "red packet"}
	if _, err := s.As(apitest.Owner).Merchant("m1").RecordPaidElsewhere(ctx, order, packet); err != nil {
		s.t.Fatal(err)
	}
	complaint := types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "40.00 was promised", Claimed: new(apitest.CNY("15.00"))}
	if _, err := platform.Contest(ctx, disputed, complaint); err != nil {
		s.t.Fatal(err)
	}
	return disputed + "-D1"
}

// wantRestPaidOnce also fails if an attempt has left a row.
func wantRestPaidOnce(s *site, caseID string) {
	s.t.Helper()
	got, err := s.As(apitest.Platform).Merchant("m1").Replay(s.t.Context(), caseID)
	if err != nil {
		s.t.Fatal(err)
	}
	c := got.Compensation
	if len(c.Rows) != 4 || c.Totals.Received.Amount != "52.00" || c.Totals.Owed.Amount != "0.00" || c.Rows[3].Approved == nil {
		s.t.Errorf("the totals are %+v, and the rows %+v", c.Totals, c.Rows)
	}
}

func TestFollowUpAsksBeforeItIsSubmitted(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	id, amy, owner := fullOrder(s, "7100"), s.as(apitest.Agent), s.as(apitest.Owner)
	s.as(apitest.Platform).act(caseAddress(id)+"?merchant=m1", "uphold", "reason", "the chat")
	s.upToDate(apitest.Owner).get(todoAddress).lacks(t, english(doubtTwice))
	address := Root + "/pay?order=7100&reason=quality&case=" + id
	amy.get(address).has(t, english("pay.question.elsewhere"))
	form := amy.get(address + "&amount=15.00")
	form.has(t, english("pay.question.elsewhere"))
	form = amy.pressOn(form, "ask")
	form.has(t, english("pay.question.elsewhere"))
	rest := payoutAt(amy.pressOn(form, "ask", "additional_to", domain.ElsewhereNo("packet")))
	if s.payout(rest).Status == "AWAITING_SMS" {
		code, err := s.Code(t.Context(), rest)
		if err != nil {
			t.Fatal(err)
		}
		amy.act(payoutAddress(rest), "confirm", "code", code)
	}
	owner.get(todoAddress).lacks(t, english(doubtTwice))
	s.approveAndPay(rest)
	wantRestPaidOnce(s, id)
}

func TestReturnedRestIsPaidAgainInFull(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
	disputed := s.pay("o1", "5.00")
	s.must(s.platform().Contest(ctx, disputed, types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "more was promised", Claimed: new(apitest.CNY("15.00"))}))
	s.as(apitest.Platform).act(caseAddress(disputed+"-D1")+"?merchant=m1", "uphold", "reason", "the chat")
	request := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("15.00"), Reason: "quality", AdditionalTo: &[]string{disputed}}
	rest := s.send(request, "PAID")
	s.giveBack(rest)

	request.Money, request.Replaces = apitest.CNY("5.00"), rest
	_, err := s.owner().RequestPayout(ctx, request)
	if refusal, ok := errors.AsType[*types.Problem](err); !ok || !strings.Contains(refusal.Hint, english("unpaid.close")) {
		t.Errorf("a smaller replacement: %v", err)
	}

	owner, address := s.upToDate(apitest.Owner), payAgainAddress("o1", rest)
	tooSmall := english("advice.REPLACEMENT_FORBIDDEN/less_than_owed")
	owner.get(address).lacks(t, tooSmall)
	owner.pressOn(owner.get(address), "check", "amount", "5.00").has(t, tooSmall)
	owner.pressOn(owner.get(address), "check", "amount", "15.00").lacks(t, tooSmall)

	shop, err := s.owner().Get(ctx)
	s.must(shop, err)
	s.must(s.platform().Debit(ctx, types.Movement{Money: shop.Available, Reference: "all"}))
	s.must(s.platform().Credit(ctx, types.Movement{Money: apitest.CNY("10.00"), Reference: "too little"}))
	s.upToDate(apitest.Owner).get(address).lacks(t, tooSmall) // the obstacle is the wallet
}
