package policy

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// A key without its rule would be shown as refusing, although the policy lets an approver lift it.
func TestEveryMainLimitHasItsRule(t *testing.T) {
	p := domain.Policy{ApprovalRules: domain.Overridable}
	for _, k := range Keys() {
		switch {
		case k.Console.Line == 0:
			if k.Rule != "" || k.Console.CapsPayout {
				t.Errorf("%s is described as a main limit, but has no line", k.Name)
			}
		case k.Approvable(&p) == (k.Console.Threshold || k.Console.Ceiling):
			t.Errorf("%s must either have a rule that approval_rules may list, or be a threshold or a ceiling", k.Name)
		case !slices.Contains([]Kind{Amount, Percent, Count}, k.Kind()):
			t.Errorf("%s: the console has no field of kind %s", k.Name, k.Kind())
		case k.Console.CapsPayout && k.Kind() != Amount:
			t.Errorf("%s caps a payout, but is no amount", k.Name)
		}
	}
}

func TestMainLimitsDependOnThePolicy(t *testing.T) {
	const usual = "approval_percent approval_floor order_percent_max order_count_max order_window_days " +
		"customer_count_max payee_customers_max customer_daily_amount merchant_daily_amount sms_exempt_max sms_cover_max"
	amount := &domain.Money{Minor: 1, Currency: "CNY"}
	for _, c := range []struct {
		policy domain.Policy
		want   string
	}{
		{domain.Policy{PayeeReviewMax: amount}, "amount_max " + usual},
		{domain.Policy{PayeeNotOnOrder: domain.PayeeRequireApproval}, "amount_max payee_review_max " + usual},
		{domain.Policy{PlatformApprovalAbove: amount, SupervisorApprovalMax: amount}, "amount_max platform_approval_above supervisor_approval_max " + usual},
	} {
		var names []string
		for _, k := range MainLimits(&c.policy) {
			names = append(names, k.Name)
		}
		if got := strings.Join(names, " "); got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestDays(t *testing.T) {
	p := domain.Policy{CustomerCountDays: 7}
	for name, want := range map[string]int{"customer_count_max": 7, "payee_customers_max": 30, "order_count_max": 0} {
		if got := KeyNamed(name).Days(&p); got != want {
			t.Errorf("%s: %d days, want %d", name, got, want)
		}
	}
}
