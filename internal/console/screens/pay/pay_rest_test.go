package pay

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestPayAsksAboutARestThatIsOwed(t *testing.T) {
	t.Parallel()
	for _, paysRest := range []bool{true, false} {
		s := consoletest.NewSite(t)
		no, amy, owner := s.Pay("o1", "2.00"), s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner)
		send := func(action, reason string) consoletest.Shown {
			return amy.Act(shell.Root+"/pay", action, "order", "o1", "amount", "18", "reason", reason)
		}
		send("check", "other").Lacks(t, `name="rest"`)
		opened := owner.Act(shell.PayoutAddress(no), "dispute", "kind", "underpaid", "why", "too little", "claimed", "18")
		owner.Act(opened.At, "uphold", "reason", "she is right")
		send("check", "shipping").Has(t, consoletest.English("pay.rest.counts"))
		form := send("ask", "other")
		form.Has(t, consoletest.English("pay.unpaid.missing"), consoletest.English("todo.dispute.rest"))
		answer := "other"
		if paysRest {
			answer = no
		}
		made := consoletest.PayoutAt(amy.PressOn(form, "ask", "rest", answer))
		code, err := s.Code(t.Context(), made)
		if err != nil {
			t.Fatal(err)
		}
		amy.Act(shell.PayoutAddress(made), "confirm", "code", code)
		poll.Until(t, "it is paid", func() bool { return s.Payout(made).Status == "PAID" })
		if paysRest {
			owner.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.dispute.rest"))
			amy.Get(shell.Root+"/pay?order=o1").Lacks(t, `name="rest"`)
		} else {
			owner.Get(shell.TodoAddress).Has(t, consoletest.English("todo.dispute.rest"))
		}
	}
}

// fullOrder has 12.00, 25.00 and a red packet of 8.00 under the default limits, and a complaint that 15.00 is missing.
func fullOrder(s *consoletest.Site, order string) (caseID string) {
	s.T.Helper()
	ctx, platform := s.T.Context(), s.As(apitest.Platform).Merchant("m1")
	s.Publish(func(p *domain.Policy) {
		agreement := p.AgreementVersion
		*p = domain.DefaultPolicy("CNY")
		p.AgreementVersion = agreement
	})
	facts := types.OrderFacts{State: "completed", Customer: "buyer-" + order, Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now())}
	if err := platform.PutOrder(ctx, order, facts); err != nil {
		s.T.Fatal(err)
	}
	s.Pay(order, "12.00")
	disputed := s.Send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY("25.00"), Reason: "quality"}, "PAID")
	packet := types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), External: "packet", Note: "red packet"}
	if _, err := s.As(apitest.Owner).Merchant("m1").RecordPaidElsewhere(ctx, order, packet); err != nil {
		s.T.Fatal(err)
	}
	complaint := types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "40.00 was promised", Claimed: new(apitest.CNY("15.00"))}
	if _, err := platform.Contest(ctx, disputed, complaint); err != nil {
		s.T.Fatal(err)
	}
	return disputed + "-D1"
}

// wantRestPaidOnce also fails if an attempt has left a row.
func wantRestPaidOnce(s *consoletest.Site, caseID string) {
	s.T.Helper()
	got, err := s.As(apitest.Platform).Merchant("m1").Replay(s.T.Context(), caseID)
	if err != nil {
		s.T.Fatal(err)
	}
	c := got.Compensation
	if len(c.Rows) != 4 || c.Totals.Received.Amount != "52.00" || c.Totals.Owed.Amount != "0.00" || c.Rows[3].Approved == nil {
		s.T.Errorf("the totals are %+v, and the rows %+v", c.Totals, c.Rows)
	}
}

func TestFollowUpAsksBeforeItIsSubmitted(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	id, amy, owner := fullOrder(s, "7100"), s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner)
	s.BrowserAs(apitest.Platform).Act(parts.CaseAddress(id)+"?merchant=m1", "uphold", "reason", "the chat")
	s.UpToDate(apitest.Owner).Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.doubt.twice"))
	address := shell.Root + "/pay?order=7100&reason=quality&case=" + id
	amy.Get(address).Has(t, consoletest.English("pay.question.elsewhere"))
	form := amy.Get(address + "&amount=15.00")
	form.Has(t, consoletest.English("pay.question.elsewhere"))
	form = amy.PressOn(form, "ask")
	form.Has(t, consoletest.English("pay.question.elsewhere"))
	rest := consoletest.PayoutAt(amy.PressOn(form, "ask", "additional_to", domain.ElsewhereNo("packet")))
	if s.Payout(rest).Status == "AWAITING_SMS" {
		code, err := s.Code(t.Context(), rest)
		if err != nil {
			t.Fatal(err)
		}
		amy.Act(shell.PayoutAddress(rest), "confirm", "code", code)
	}
	owner.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.doubt.twice"))
	s.ApproveAndPay(rest)
	wantRestPaidOnce(s, id)
	form.Has(t, `id="follows"`, `value="15.00"`)
	s.UpToDate(apitest.Agent).Get(address+"&amount=15.00").Lacks(t, `id="follows"`, `value="15.00"`)
}

func TestReturnedRestIsPaidAgainInFull(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	disputed := s.Pay("o1", "5.00")
	s.Must(s.Platform().Contest(ctx, disputed, types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "more was promised", Claimed: new(apitest.CNY("15.00"))}))
	s.BrowserAs(apitest.Platform).Act(parts.CaseAddress(disputed+"-D1")+"?merchant=m1", "uphold", "reason", "the chat")
	request := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("15.00"), Reason: "quality", AdditionalTo: &[]string{disputed}}
	rest := s.Send(request, "PAID")
	s.GiveBack(rest)

	request.Money, request.Replaces = apitest.CNY("5.00"), rest
	_, err := s.Owner().RequestPayout(ctx, request)
	if refusal, ok := errors.AsType[*types.Problem](err); !ok || !strings.Contains(refusal.Hint, consoletest.English("unpaid.close")) {
		t.Errorf("a smaller replacement: %v", err)
	}

	owner, address := s.UpToDate(apitest.Owner), parts.PayAgainAddress("o1", rest)
	tooSmall := consoletest.English("advice.REPLACEMENT_FORBIDDEN/less_than_owed")
	owner.Get(address).Lacks(t, tooSmall)
	owner.PressOn(owner.Get(address), "check", "amount", "5.00").Has(t, tooSmall)
	owner.PressOn(owner.Get(address), "check", "amount", "15.00").Lacks(t, tooSmall)

	shop, err := s.Owner().Get(ctx)
	s.Must(shop, err)
	s.Must(s.Platform().Debit(ctx, types.Movement{Money: shop.Available, Reference: "all"}))
	s.Must(s.Platform().Credit(ctx, types.Movement{Money: apitest.CNY("10.00"), Reference: "too little"}))
	s.UpToDate(apitest.Owner).Get(address).Lacks(t, tooSmall) // the obstacle is the wallet
}
