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
		builtin := slices.Contains(defaults.BuiltinNames(profile.Currency), profile.Policy)
		needed = builtin || opening && profile.Policy == policy.TemplateName && m.Adopted.Version == 0
	}); err != nil || !needed {
		return err
	}
	if _, published := s.Ledger.Policy(profile.Policy); published {
		return nil
	}
	_, err := workflow.Do(ctx, s.Ledger, ledger.Request{
		Key: workflow.KeyOrNew(""), Actor: domain.Actor{Role: domain.RolePlatform, ID: "builtin"},
		Command: domain.PublishPolicy{Name: profile.Policy, Policy: defaults.BuiltinPolicy(profile.Currency), IfAbsent: true},
	})
	return err
}
