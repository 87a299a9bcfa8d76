package policy

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestTighterLimits(t *testing.T) {
	t.Parallel()
	yuan := func(n int64) *domain.Money { return &domain.Money{Minor: n * 100, Currency: "CNY"} }
	share := new(domain.Percent(30_0000))
	for _, c := range []struct {
		policy domain.Policy
		want   string
	}{
		{domain.Policy{AmountMax: yuan(100)}, "[]"},
		{domain.Policy{AmountMax: yuan(99)}, "[amount_max]"},
		{domain.Policy{PayeeReviewMax: yuan(99)}, "[]"},
		{domain.Policy{PayeeNotOnOrder: domain.PayeeRequireApproval}, "[payee_review_max]"},
		{domain.Policy{OrderPercentMax: share}, "[order_percent_max]"},
		{domain.Policy{OrderPercentMax: new(domain.Percent(100_0000))}, "[]"},
		{domain.Policy{ApprovalPercent: share}, "[approval_floor]"},
		{domain.Policy{ApprovalPercent: share, ApprovalFloor: yuan(99)}, "[approval_floor]"},
		{domain.Policy{ApprovalPercent: share, ApprovalFloor: yuan(100)}, "[]"},
		{
			domain.Policy{PlatformApprovalAbove: yuan(99), CustomerDailyAmount: yuan(99), MerchantDailyAmount: yuan(99)},
			"[platform_approval_above customer_daily_amount merchant_daily_amount]",
		},
	} {
		var keys []string
		for _, l := range TighterLimits(&c.policy, 100_00) {
			keys = append(keys, l.Key)
		}
		if got := fmt.Sprint(keys); got != c.want {
			t.Errorf("%+v: got %s, want %s", c.policy, got, c.want)
		}
	}
}
