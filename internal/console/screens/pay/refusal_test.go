package pay

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestRefusalLeadsWithItsDecidingRule(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewClearingSite(t), t.Context()
	s.Must(nil, s.Orders(ctx, "typed"))
	q := types.PayoutRequest{OrderNo: "typed", Money: apitest.CNY("8000.00"), Reason: "shipping"}
	key := client.WithKey(client.NewKey())
	for range 2 { // the retry gets the stored response
		_, err := s.Owner().RequestPayout(ctx, q, key)
		p, ok := errors.AsType[*types.Problem](err)
		if !ok || p.Code != "AMOUNT_ABOVE_MAX" || p.Failures[0].LiftedBy != "approver" || p.Failures[p.Deciding].Rule != "ORDER_AMOUNT_EXCEEDED" || p.Largest == nil || *p.Largest != apitest.CNY("300.00") {
			t.Fatalf("got %#v", err)
		}
	}
	found, err := s.Owner().PayoutsPage(ctx, client.PayoutFilter{DecidingRule: "ORDER_AMOUNT_EXCEEDED"}, client.Page{})
	if err != nil || len(found.Payouts) != 1 || found.Payouts[0].FailureCode != "AMOUNT_ABOVE_MAX" {
		t.Fatalf("the records of the deciding rule: %+v, %v", found, err)
	}
	s.Wang.Expect(s.Wang.Get("/console/report?by=rule"), "/console/report", "rule=ORDER_AMOUNT_EXCEEDED")
	s.Wang.Expect(s.Wang.Get("/console/records?rule=ORDER_AMOUNT_EXCEEDED"), "/console/records", found.Payouts[0].PayoutNo)

	page := s.Amy.Post("/console/pay", "do", "check", "order", "typed", "amount", "8000", "reason", "shipping")
	lead, folded, _ := strings.Cut(page.HTML, `<details class="folded">`)
	if !strings.Contains(lead, "You can request at most") || strings.Contains(lead, "maximum payout") || !strings.Contains(folded, "maximum payout") {
		t.Errorf("the page: %s", page.HTML)
	}
	s.Audited(domain.PayoutRefused{}, [2]string{`"largest":{"amount":"`, `"largest":{"amount":"1`})
}

func TestApprovalOfOtherFiguresIsRefused(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewClearingSite(t), t.Context()
	no := consoletest.PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00")))
	p, err := s.Owner().Payout(ctx, no)
	s.Must(nil, err)
	_, err = s.Owner().ApproveFigures(ctx, no, "0000000000000000", "")
	if problem, ok := errors.AsType[*types.Problem](err); !ok || problem.Code != "APPROVAL_OUTDATED" || problem.Status != 409 || !p.Waiting.MayApprove {
		t.Fatalf("%v; waiting for %+v", err, p.Waiting)
	}
	s.Must(s.Owner().ApproveFigures(ctx, no, p.Waiting.Figures, ""))
}

func TestLowBalanceAdvisesATopUp(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Lang: "en", About: types.Merchant{Profile: types.MerchantProfile{Currency: "CNY"}}}
	steps := v.Remedy(&types.Failure{Rule: string(domain.RuleInsufficientBalance)}, new(apitest.CNY("115.00")), nil)
	if len(steps) != 2 || !strings.Contains(steps[1].Text, consoletest.Message("pay.exhausted.wallet")) {
		t.Errorf("the advice is %+v", steps)
	}
}
