package console

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRefusalLeadsWithItsDecidingRule(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	s.must(nil, s.Orders(ctx, "typed"))
	q := types.PayoutRequest{OrderNo: "typed", Money: apitest.CNY("8000.00"), Reason: "shipping"}
	key := client.WithKey(client.NewKey())
	for range 2 { // the retry gets the stored response
		_, err := s.owner().RequestPayout(ctx, q, key)
		p, ok := errors.AsType[*types.Problem](err)
		if !ok || p.Code != "AMOUNT_ABOVE_MAX" || p.Failures[0].LiftedBy != "approver" || p.Failures[p.Deciding].Rule != "ORDER_AMOUNT_EXCEEDED" || p.Largest == nil || *p.Largest != apitest.CNY("300.00") {
			t.Fatalf("got %#v", err)
		}
	}
	found, err := s.owner().PayoutsPage(ctx, client.PayoutFilter{DecidingRule: "ORDER_AMOUNT_EXCEEDED"}, client.Page{})
	if err != nil || len(found.Payouts) != 1 || found.Payouts[0].FailureCode != "AMOUNT_ABOVE_MAX" {
		t.Fatalf("the records of the deciding rule: %+v, %v", found, err)
	}
	s.wang.expect(s.wang.get("/console/report?by=rule"), "/console/report", "rule=ORDER_AMOUNT_EXCEEDED")
	s.wang.expect(s.wang.get("/console/records?rule=ORDER_AMOUNT_EXCEEDED"), "/console/records", found.Payouts[0].PayoutNo)

	page := s.amy.post("/console/pay", "do", "check", "order", "typed", "amount", "8000", "reason", "shipping")
	lead, folded, _ := strings.Cut(page.html, `<details class="folded">`)
	if !strings.Contains(lead, "You can request at most") || strings.Contains(lead, "maximum payout") || !strings.Contains(folded, "maximum payout") {
		t.Errorf("the page: %s", page.html)
	}
	s.audited(domain.PayoutRefused{}, [2]string{`"largest":{"amount":"`, `"largest":{"amount":"1`})
}

func TestApprovalOfOtherFiguresIsRefused(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	no := payoutAt(s.enterCode(s.amy, s.ask(s.amy, "100.00")))
	p, err := s.owner().Payout(ctx, no)
	s.must(nil, err)
	_, err = s.owner().ApproveFigures(ctx, no, "0000000000000000", "")
	if problem, ok := errors.AsType[*types.Problem](err); !ok || problem.Code != "APPROVAL_OUTDATED" || problem.Status != 409 || !p.Waiting.MayApprove {
		t.Fatalf("%v; waiting for %+v", err, p.Waiting)
	}
	s.must(s.owner().ApproveFigures(ctx, no, p.Waiting.Figures, ""))
}

func TestLowBalanceAdvisesATopUp(t *testing.T) {
	t.Parallel()
	v := &visit{lang: "en", about: types.Merchant{Profile: types.MerchantProfile{Currency: "CNY"}}}
	steps := v.remedy(&types.Failure{Rule: string(domain.RuleInsufficientBalance)}, new(apitest.CNY("115.00")), nil)
	if len(steps) != 2 || !strings.Contains(steps[1].Text, message("pay.exhausted.wallet")) {
		t.Errorf("the advice is %+v", steps)
	}
}
