package merchants

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/policy"
)

func builtinName(c domain.Currency) string { return "builtin-" + string(c) }

// smallUnits lists currencies by how many of their units make a yuan, rounded down to a power of ten.
var smallUnits = map[int64]string{
	10:   "ALL AMD BDT CRC DZD HUF INR ISK JMD JPY KES KZT LKR NPR PKR RSD RUB XAF XOF XPF",
	100:  "ARS CLP COP IQD KHR KRW MMK MNT NGN RWF TZS UGX",
	1000: "GNF IDR IRR LAK LBP PYG UZS VND",
}

// builtinPolicy is the default policy without a marketplace's eligibility rules.
func builtinPolicy(c domain.Currency) domain.Policy {
	p := domain.DefaultPolicy(c)
	p.EligibleModes, p.EligibleTypes, p.IneligibleModes, p.IneligibleTypes = nil, nil, nil, nil
	p.SelfAfterSales, p.WalletRequired, p.AgreementVersion = false, false, "1.1"
	if c != "CNY" { // the labels are Chinese
		p.Label, p.ReasonLabels = "", nil
	}
	for factor, currencies := range smallUnits {
		if strings.Contains(currencies, string(c)) {
			for _, limit := range []*domain.Money{p.AmountMax, p.ApprovalFloor, p.SMSExemptMax, p.SMSExemptDailyAmount, p.MerchantDailyAmount, p.CustomerDailyAmount} {
				limit.Minor *= factor
			}
		}
	}
	return p
}

// publishBuiltin publishes the built-in policy if the merchant is the first to need it. From then on
// it is a policy like any other, so a later release cannot change how it decides.
//
// It also stands in for the template's name, but only when the service is opening: a platform may
// register its merchants before it publishes that policy.
func (s *Handlers) publishBuiltin(ctx context.Context, merchant string, opening bool) error {
	var profile domain.Profile
	var needed bool
	if err := s.Ledger.View(ctx, merchant, func(m *domain.Merchant) {
		profile = m.Profile
		needed = profile.Policy == builtinName(profile.Currency) || opening && profile.Policy == policy.TemplateName && m.Adopted.Version == 0
	}); err != nil || !needed {
		return err
	}
	if _, published := s.Ledger.Policy(profile.Policy); published {
		return nil
	}
	_, err := workflow.Do(ctx, s.Ledger, ledger.Request{
		Key: workflow.KeyOrNew(""), Actor: domain.Actor{Role: domain.RolePlatform, ID: "builtin"},
		Command: domain.PublishPolicy{Name: profile.Policy, Policy: builtinPolicy(profile.Currency), IfAbsent: true},
	})
	return err
}
