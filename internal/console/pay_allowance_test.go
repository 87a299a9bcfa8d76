package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestRefundDoesNotChangeTheReasonOfASentForm(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
	document := testpolicy.JSON(withAllowance())
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.must(nil, s.platform().PutOrder(ctx, "o1", types.OrderFacts{State: "refunded", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	amy := s.as(apitest.Agent)
	for _, c := range []struct {
		reason   string
		accepted bool
	}{{"quality", false}, {"return_shipping", true}} {
		page := amy.post(Root+"/pay", "key", client.NewKey(), "do", "ask", "order", "o1", "amount", "12", "reason", c.reason)
		accepted := page.status == http.StatusOK && strings.Contains(page.at, "/records/")
		if accepted != c.accepted {
			t.Errorf("%s: status %d at %s", c.reason, page.status, page.at)
		}
	}
}

func TestPayKnowsOfAnAllowanceWhoseReasonIsOff(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.publish(func(p *domain.Policy) {
		*p = withAllowance()
		p.ReasonsAllowed = []string{domain.ReasonQuality}
	})
	s.must(nil, s.platform().PutOrder(t.Context(), "o1", types.OrderFacts{State: "refunded", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	page := s.as(apitest.Agent).get(Root + "/pay?order=o1")
	page.has(t, "is turned off as a reason")
	if strings.Contains(page.html, english("pay.allowance.off")) {
		t.Error("Pay asks for an allowance that is set")
	}
}

func TestPayAgainIsNotOfferedBeyondTheAllowance(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.publish(func(p *domain.Policy) { *p = withAllowance() })
	no := s.returned("o1", "20.00", domain.ReasonReturnShipping)
	offered := func(path string) bool {
		return strings.Contains(s.upToDate(apitest.Agent).get(path).html, "from="+no)
	}
	pages := []string{payoutAddress(no), todoAddress}
	if !offered(pages[0]) || !offered(pages[1]) {
		t.Fatal("Pay again is not offered within the allowance")
	}
	s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("12.00"), Reason: domain.ReasonReturnShipping, AdditionalTo: &[]string{no}}, "PAID")
	for _, path := range pages {
		s.upToDate(apitest.Agent).get(path).has(t, "only ¥18.00 is left")
		if offered(path) {
			t.Errorf("%s offers 20.00 again", path)
		}
	}
}

func TestToDoOffersNoApprovalOnARefundedOrder(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.publish(func(p *domain.Policy) { *p = withAllowance() })
	put := func(state string) {
		s.must(nil, s.platform().PutOrder(t.Context(), "r1", types.OrderFacts{State: state, Customer: "lily", Total: apitest.CNY("80.00")}))
	}
	offered := func() bool {
		return strings.Contains(s.upToDate(apitest.Owner).get(todoAddress).html, `value="approve"`)
	}
	put("completed")
	no := s.ask(apitest.Agent, types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("50.00"), Reason: "quality"}).PayoutNo
	if !offered() {
		t.Fatal("the payout cannot be approved")
	}
	s.recheckOrders()
	put("refunded")
	if offered() {
		t.Error("Approve is offered after the refund")
	}

	owner := s.upToDate(apitest.Owner)
	page := owner.get(todoAddress)
	page.has(t, `value="reject"`, fragment("todo.approval.blocked.why"), "refunded")
	page.lacks(t, english("payment.less"))
	owner.confirmed(owner.post(todoAddress, "key", client.NewKey(), "do", "reject", "payout", no))
	p, err := s.platform().Payout(t.Context(), no)
	if err != nil || p.Status != string(domain.Rejected) {
		t.Errorf("the payout is %s: %v", p.Status, err)
	}
}

func TestPayAgainDoesNotSelectAnotherReason(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.publish(func(p *domain.Policy) { *p = withAllowance() })
	no := s.returned("o1", "15.00", domain.ReasonQuality)
	s.must(nil, s.platform().PutOrder(t.Context(), "o1", types.OrderFacts{State: "refunded", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	amy, selected := s.upToDate(apitest.Agent), `value="return_shipping" required checked`
	again := amy.get(payAgainAddress("o1", no))
	again.has(t, `id="lost-reason"`, `value="return_shipping"`)
	again.lacks(t, selected)
	amy.get(Root+"/pay?order=o1").has(t, selected)
}

// addAllowance is the default policy, under the agreement that the test's shop has accepted.
func withAllowance() domain.Policy {
	p := domain.DefaultPolicy("CNY")
	p.AgreementVersion = "1"
	return p
}
