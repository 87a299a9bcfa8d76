package claims

import (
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
	chain := &domain.Chain{Payouts: []string{"A", "B"}}
	for _, c := range []struct {
		payout domain.Payout
		want   Status
	}{
		{domain.Payout{No: "A", State: domain.Failed}, Failed},
		{domain.Payout{No: "A", State: domain.Failed, Chain: chain}, Replaced},
		{domain.Payout{No: "B", State: domain.Failed, Chain: chain}, Failed},
		{domain.Payout{No: "A", State: domain.Submitted, Chain: chain}, Processing},
		{domain.Payout{No: "A", State: domain.Paid, Chain: chain}, Paid},
		{domain.Payout{No: "A", State: domain.Paid, Delivery: domain.DeliveryMisdirected}, Failed},
	} {
		if got := statusOf(&c.payout); got != c.want {
			t.Errorf("%s is %s, with the chain %v: got %s, want %s", c.payout.No, c.payout.State, c.payout.Chain, got, c.want)
		}
	}
}
