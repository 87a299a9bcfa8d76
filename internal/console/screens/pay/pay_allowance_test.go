package pay

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestRefundDoesNotChangeTheReasonOfASentForm(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	document := testpolicy.JSON(consoletest.WithAllowance())
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.Must(nil, s.Platform().PutOrder(ctx, "o1", types.OrderFacts{State: "refunded", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	amy := s.BrowserAs(apitest.Agent)
	for _, c := range []struct {
		reason   string
		accepted bool
	}{{"quality", false}, {"return_shipping", true}} {
		page := amy.Post(shell.Root+"/pay", "key", client.NewKey(), "do", "ask", "order", "o1", "amount", "12", "reason", c.reason)
		accepted := page.Status == http.StatusOK && strings.Contains(page.At, "/records/")
		if accepted != c.accepted {
			t.Errorf("%s: status %d at %s", c.reason, page.Status, page.At)
		}
	}
}

func TestPayKnowsOfAnAllowanceWhoseReasonIsOff(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Publish(func(p *domain.Policy) {
		*p = consoletest.WithAllowance()
		p.ReasonsAllowed = []string{domain.ReasonQuality}
	})
	s.Must(nil, s.Platform().PutOrder(t.Context(), "o1", types.OrderFacts{State: "refunded", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	page := s.BrowserAs(apitest.Agent).Get(shell.Root + "/pay?order=o1")
	page.Has(t, "is turned off as a reason")
	if strings.Contains(page.HTML, consoletest.English("pay.allowance.off")) {
		t.Error("Pay asks for an allowance that is set")
	}
}

func TestPayAgainIsNotOfferedBeyondTheAllowance(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Publish(func(p *domain.Policy) { *p = consoletest.WithAllowance() })
	no := s.Returned("o1", "20.00", domain.ReasonReturnShipping)
	offered := func(path string) bool {
		return strings.Contains(s.UpToDate(apitest.Agent).Get(path).HTML, "from="+no)
	}
	pages := []string{shell.PayoutAddress(no), shell.TodoAddress}
	if !offered(pages[0]) || !offered(pages[1]) {
		t.Fatal("Pay again is not offered within the allowance")
	}
	s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("12.00"), Reason: domain.ReasonReturnShipping, AdditionalTo: &[]string{no}}, "PAID")
	for _, path := range pages {
		s.UpToDate(apitest.Agent).Get(path).Has(t, "only ¥18.00 is left")
		if offered(path) {
			t.Errorf("%s offers 20.00 again", path)
		}
	}
}

func TestToDoOffersNoApprovalOnARefundedOrder(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Publish(func(p *domain.Policy) { *p = consoletest.WithAllowance() })
	put := func(state string) {
		s.Must(nil, s.Platform().PutOrder(t.Context(), "r1", types.OrderFacts{State: state, Customer: "lily", Total: apitest.CNY("80.00")}))
	}
	offered := func() bool {
		return strings.Contains(s.UpToDate(apitest.Owner).Get(shell.TodoAddress).HTML, `value="approve"`)
	}
	put("completed")
	no := s.Ask(apitest.Agent, types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("50.00"), Reason: "quality"}).PayoutNo
	if !offered() {
		t.Fatal("the payout cannot be approved")
	}
	s.RecheckOrders()
	put("refunded")
	if offered() {
		t.Error("Approve is offered after the refund")
	}

	owner := s.UpToDate(apitest.Owner)
	page := owner.Get(shell.TodoAddress)
	page.Has(t, `value="reject"`, consoletest.Fragment("todo.approval.blocked.why"), "refunded")
	page.Lacks(t, consoletest.English("payment.less"))
	owner.Confirmed(owner.Post(shell.TodoAddress, "key", client.NewKey(), "do", "reject", "payout", no))
	p, err := s.Platform().Payout(t.Context(), no)
	if err != nil || p.Status != string(domain.Rejected) {
		t.Errorf("the payout is %s: %v", p.Status, err)
	}
}

func TestPayAgainDoesNotSelectAnotherReason(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Publish(func(p *domain.Policy) { *p = consoletest.WithAllowance() })
	no := s.Returned("o1", "15.00", domain.ReasonQuality)
	s.Must(nil, s.Platform().PutOrder(t.Context(), "o1", types.OrderFacts{State: "refunded", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	amy, selected := s.UpToDate(apitest.Agent), `value="return_shipping" required checked`
	again := amy.Get(parts.PayAgainAddress("o1", no))
	again.Has(t, `id="lost-reason"`, `value="return_shipping"`)
	again.Lacks(t, selected)
	amy.Get(shell.Root+"/pay?order=o1").Has(t, selected)
}
