package records

import (
	"cmp"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestApproverSeesTheFiguresThatLimitThePayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	ctx, boss, placed := t.Context(), s.Session(apitest.Owner), clocktest.Now().Add(-time.Hour)
	sale := func(no, total, refund, version string) *types.OrderFacts {
		return &types.OrderFacts{Customer: "buyer-" + no, Total: apitest.CNY(total), Refunded: new(apitest.CNY(refund)), Version: version, PlacedAt: &placed}
	}
	ask := func(no, amount string, order *types.OrderFacts) (payoutNo string) {
		q := types.PayoutRequest{OrderNo: no, Money: apitest.CNY(amount), Reason: "shipping", Order: order}
		asked, _ := s.Platform().RequestPayout(ctx, q, client.As("agent/amy"))
		return asked.Value.PayoutNo
	}
	for no, c := range map[string]struct {
		storedRefund, statedTotal, laterRefund string
		refund, remaining                      string
		stricter                               bool
	}{
		"total":     {"0.00", "180.00", "", "", "¥30.00", true},
		"later":     {"0.00", "180.00", "20.00", "20.00", "¥10.00", true},
		"agreement": {"0.00", "200.00", "", "", "¥50.00", false},
		"news":      {"0.00", "200.00", "20.00", "20.00", "¥30.00", false},
	} {
		s.Must(nil, s.Platform().PutOrder(ctx, no, *sale(no, "200.00", c.storedRefund, "")))
		payoutNo := ask(no, "150.00", sale(no, c.statedTotal, "0.00", "3"))
		s.AwaitStatus(payoutNo, "AWAITING_APPROVAL")
		if c.laterRefund != "" {
			ask(no, "999.00", sale(no, "200.00", c.laterRefund, "4"))
		}
		page, stored := boss.Get(shell.PayoutAddress(payoutNo)), consoletest.English("payment.history.stored", "paid", "¥200.00", "refunded", "¥"+cmp.Or(c.laterRefund, c.storedRefund))
		page.Has(t, "<dt>"+consoletest.English("pay.left")+"</dt><dd>"+c.remaining+"</dd>")
		if c.stricter {
			page.Has(t, stored)
		} else {
			page.Lacks(t, "The stored order says")
		}
		wantTaskFigures(s, payoutNo, c.statedTotal, c.refund)
	}
}

// wantTaskFigures compares the order's total and its refund, which may be "", in a payout's approval task.
func wantTaskFigures(s *consoletest.FormSite, payoutNo, total, refund string) {
	s.T.Helper()
	all, err := s.Owner().Tasks(s.T.Context())
	s.Must(nil, err)
	var got []string
	for _, task := range all.Tasks {
		if task.PayoutNo == payoutNo {
			got = append(got, display.AmountOf(task.OrderTotal), display.AmountOf(task.OrderRefunded))
		}
	}
	if len(got) != 2 || got[0] != total || got[1] != refund {
		s.T.Errorf("the task of %s has %q, want %s and %q", payoutNo, got, total, refund)
	}
}
