package merchants

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/policy"
)

func builtinName(c domain.Currency) string { return "builtin-" + string(c) }

// renewedName stands in for builtinName if a release without allowances has published that. Its
// merchants must decide as before, so it cannot get a new version.
func renewedName(c domain.Currency) string { return builtinName(c) + "-2" }

// builtinFor names the policy of a new merchant that is registered without one. A built-in policy
// that the platform has changed is the platform's choice.
func (s *Handlers) builtinFor(c domain.Currency) string {
	p, published := s.Ledger.Policy(builtinName(c))
	if published && p.Version == 1 && slices.Equal(p.Policy.ReasonsAllowed, domain.DefaultPolicy(c).ReasonsAllowed) && p.Policy.AgreementVersion == defaults.Agreement {
		return renewedName(c)
	}
	return builtinName(c)
}

func builtinPolicy(c domain.Currency) domain.Policy {
	p := defaults.ShopPolicy(c)
	p.WalletRequired = false // programs register these merchants without wallet_open
	if c != "CNY" {          // the labels are Chinese
		p.Label, p.ReasonLabels = "", nil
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
		builtin := profile.Policy == builtinName(profile.Currency) || profile.Policy == renewedName(profile.Currency)
		needed = builtin || opening && profile.Policy == policy.TemplateName && m.Adopted.Version == 0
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
