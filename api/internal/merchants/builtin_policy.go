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

// builtinNames are the names of the built-in policy's versions, oldest first. The merchants of a version must
// decide as before, so a ledger that has published it gets the next one under another name.
func builtinNames(c domain.Currency) []string {
	return []string{builtinName(c), builtinName(c) + "-2", builtinName(c) + "-3"}
}

// builtinFor names the policy of a new merchant that is registered without one. A built-in policy
// that the platform has changed is the platform's choice.
func (s *Handlers) builtinFor(c domain.Currency) string {
	names := builtinNames(c)
	for _, name := range names {
		if p, published := s.Ledger.Policy(name); !published || !isEarlierBuiltin(&p, c) {
			return name
		}
	}
	return names[len(names)-1]
}

// isEarlierBuiltin reports whether a policy is the built-in one of an earlier release, unchanged.
func isEarlierBuiltin(p *domain.PolicyPublished, c domain.Currency) bool {
	reasons := p.Policy.ReasonsAllowed
	released := slices.Equal(reasons, domain.DefaultPolicy(c).ReasonsAllowed) || slices.Equal(reasons, defaults.Policy(c).ReasonsAllowed)
	return p.Version == 1 && released && p.Policy.AgreementVersion == defaults.Agreement && !p.Policy.ClosedWalletStops
}

func builtinPolicy(c domain.Currency) domain.Policy {
	p := defaults.ShopPolicy(c)
	// Programs register these merchants without wallet_open, and their requests name no other payouts.
	p.WalletRequired, p.ClosedWalletStops, p.NameUnsettled = false, true, false
	if c != "CNY" { // the labels are Chinese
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
		builtin := slices.Contains(builtinNames(profile.Currency), profile.Policy)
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
