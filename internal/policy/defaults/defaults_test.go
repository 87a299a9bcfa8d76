package defaults

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestAmountsFitTheCurrency(t *testing.T) {
	for currency, want := range map[domain.Currency][]string{
		"CNY": {"0.10", "200.00", "30.00", "50000.00", "50.00", "5000.00"},
		"KWD": {"0.100", "200.000", "30.000", "50000.000", "50.000", "5000.000"},
		"JPY": {"1", "2000", "300", "500000", "500", "50000"},
		"KRW": {"1", "20000", "3000", "5000000", "5000", "500000"},
		"IDR": {"0.10", "200000.00", "30000.00", "50000000.00", "50000.00", "5000000.00"},
	} {
		p, q := BuiltinPolicy(currency), Quota("amy", currency)
		var got []string
		for _, m := range []*domain.Money{p.AmountMin, p.AmountMax, p.AllowanceAmount, p.MerchantDailyAmount, q.PerPayout, q.MonthlyAmount} {
			got = append(got, m.Amount())
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", currency, diff)
		}
		if err := p.Validate(); err != nil || !p.ClosedWalletStops {
			t.Errorf("%s: %v, closed_wallet_stops %t", currency, err, p.ClosedWalletStops)
		}
	}
}

func TestSetAllowance(t *testing.T) {
	amount := &domain.Money{Minor: 12_00, Currency: "CNY"}
	for name, c := range map[string]struct {
		before, after domain.Policy
		amount        *domain.Money
	}{
		"listed reasons": {
			domain.Policy{ReasonsAllowed: []string{"shipping", "other"}},
			domain.Policy{ReasonsAllowed: []string{"shipping", "return_shipping", "other"}, AllowanceReason: "return_shipping", AllowanceAmount: amount},
			amount,
		},
		"any reason but it": {
			domain.Policy{ReasonsDenied: []string{"return_shipping", "other"}},
			domain.Policy{ReasonsDenied: []string{"other"}, AllowanceReason: "return_shipping", AllowanceAmount: amount},
			amount,
		},
		"another reason": {
			domain.Policy{AllowanceReason: "repair", AllowanceAmount: &domain.Money{Minor: 1, Currency: "CNY"}},
			domain.Policy{AllowanceReason: "repair", AllowanceAmount: amount},
			amount,
		},
		"off": {domain.Policy{AllowanceReason: "repair", AllowanceAmount: amount}, domain.Policy{}, nil},
	} {
		SetAllowance(&c.before, c.amount)
		if diff := cmp.Diff(c.after, c.before); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAllowanceOfAShortPolicyAllowsItsReason(t *testing.T) {
	_, p, mistakes := policy.Parse("", []byte("name: strict\ncurrency: CNY\nreasons_allowed: [shipping]\n"))
	SetAllowance(&p, &domain.Money{Minor: 20_00, Currency: "CNY"})
	if diff := cmp.Diff([]string{"shipping", "return_shipping"}, p.ReasonsAllowed); mistakes != nil || diff != "" {
		t.Errorf("mistakes %v, reasons (-want +got):\n%s", mistakes, diff)
	}
}

func TestNewShopsCoverIsAnAgentsDailyQuota(t *testing.T) {
	for _, currency := range []domain.Currency{"CNY", "JPY"} {
		p := OwnerPolicy(currency, "order", "en")
		total, minutes, ok := Cover(&p)
		if want := *Quota("amy", currency).DailyAmount; total != want || minutes != 240 || !ok || *p.PayeeReviewMax != *p.AmountMax {
			t.Errorf("the cover is %s for %d minutes, and the review limit %s; want %s", total, minutes, p.PayeeReviewMax, want)
		}
		p.SMSCoverMinutesMax = 60
		if _, minutes, _ := Cover(&p); minutes != 60 {
			t.Errorf("the cover lasts %d minutes, and the policy allows 60", minutes)
		}
	}
	if _, _, ok := Cover(new(BuiltinPolicy("CNY"))); ok {
		t.Error("a policy without covers gets one")
	}
}

// The console's policy differs from the built-in one only by what a user has answered.
func TestOneSetOfDefaults(t *testing.T) {
	runsItAlone := []string{
		"CodeBeforeApproval", "OwnerSelfApproval", "SMSCoverMax", "TypedOrders", "PayeeReviewMax", "PayeeSource", "ClaimLinksToStaff", "Label", "ReasonLabels",
	}
	for name, c := range map[string]struct {
		got      domain.Policy
		answered []string
	}{
		"labelled": {BuiltinPolicyIn("CNY", "en"), []string{"Label", "ReasonLabels"}},
		"set-up":   {OwnerPolicy("CNY", "order", "en"), runsItAlone},
	} {
		if diff := cmp.Diff(BuiltinPolicy("CNY"), c.got, cmpopts.IgnoreFields(domain.Policy{}, c.answered...)); diff != "" {
			t.Errorf("%s (-default +got):\n%s", name, diff)
		}
	}
}

func TestBuiltinLabelsAreInTheShopsScript(t *testing.T) {
	for _, c := range []struct {
		currency domain.Currency
		lang     explain.Lang
		want     string
	}{
		{"CNY", "zh-Hans", "补运费"}, {"CNY", "zh-Hant", "補運費"}, {"CNY", "en", "补运费"}, {"TWD", "zh-Hant", "補運費"}, {"GBP", "en", ""},
	} {
		p := BuiltinPolicyIn(c.currency, c.lang)
		if got := p.ReasonLabels[domain.ReasonShipping]; got != c.want {
			t.Errorf("%s in %s: shipping is labelled %q, want %q", c.currency, c.lang, got, c.want)
		}
		if !IsUnedited(p) || !IsUnedited(BuiltinPolicy(c.currency)) { // earlier releases published the latter
			t.Errorf("%s in %s: the built-in policy counts as edited", c.currency, c.lang)
		}
		if p.OrderCountMax++; IsUnedited(p) {
			t.Errorf("%s in %s: a changed limit counts as unedited", c.currency, c.lang)
		}
	}
}
