package claims

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestRehearsedKinds(t *testing.T) {
	for staged, want := range map[string]string{"": "alipay bank", "wechat": "alipay bank", "bank bank": "bank", "wechat alipay": "alipay"} {
		if got := strings.Join(rehearsedKinds(strings.Fields(staged)), " "); got != want {
			t.Errorf("with %q the sandbox offers %q, want %q", staged, got, want)
		}
	}
}

func TestStatusOfAReplacedPayout(t *testing.T) {
	alone := []domain.PromisePayout{{No: "A"}}
	replaced := []domain.PromisePayout{{No: "A"}, {No: "B"}}
	paidInstead := []domain.PromisePayout{{No: "A"}, {No: "B", Result: domain.ResultReceived}}
	paidBefore := []domain.PromisePayout{{No: "A", Result: domain.ResultReceived}, {No: "B"}}
	for _, c := range []struct {
		payout  domain.Payout
		promise []domain.PromisePayout
		want    Status
	}{
		{domain.Payout{No: "A", State: domain.Failed}, alone, Failed},
		{domain.Payout{No: "A", State: domain.Failed}, replaced, Replaced},
		{domain.Payout{No: "B", State: domain.Failed}, replaced, Failed},
		{domain.Payout{No: "A", State: domain.Submitted}, replaced, Processing},
		{domain.Payout{No: "A", State: domain.Submitted}, paidInstead, Replaced},
		{domain.Payout{No: "A", State: domain.Submitted, Confirming: true}, replaced, Confirm},
		{domain.Payout{No: "A", State: domain.Submitted, Confirming: true}, paidInstead, Replaced},
		{domain.Payout{No: "B", State: domain.Submitted, Confirming: true}, paidBefore, Replaced},
		{domain.Payout{No: "A", State: domain.Paid}, paidInstead, Paid},
		{domain.Payout{No: "A", State: domain.Paid, Delivery: domain.DeliveryMisdirected}, alone, Failed},
		{domain.Payout{No: "A", State: domain.Paid, Delivery: domain.DeliveryMisdirected}, paidInstead, Replaced},
	} {
		paid := slices.ContainsFunc(c.promise, func(p domain.PromisePayout) bool { return p.Result == domain.ResultReceived })
		if got := statusOf(&c.payout, domain.PromiseSummary{Payouts: c.promise}, paid); got != c.want {
			t.Errorf("%s is %s, in the promise %v: got %s, want %s", c.payout.No, c.payout.State, c.promise, got, c.want)
		}
	}
}
