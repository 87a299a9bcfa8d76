package merchants

import (
	"cmp"
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// missingBuiltin returns the built-in policy if the merchant is the first to need it, and otherwise nil.
//
// It also stands in for the template's name, but only when the service is opening: the first merchant
// may be registered before that policy is published.
func (s *Handlers) missingBuiltin(ctx context.Context, c *route.Call, opening bool) (*domain.PublishPolicy, error) {
	var profile domain.Profile
	var needed bool
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		profile = m.Profile
		builtin := profile.Policy == defaults.BuiltinName(profile.Currency)
		needed = builtin || opening && profile.Policy == policy.TemplateName && m.Adopted.Version == 0
	}); err != nil || !needed {
		return nil, err
	}
	if _, published := s.Ledger.Policy(profile.Policy); published {
		return nil, nil
	}
	return &domain.PublishPolicy{Name: profile.Policy, Policy: defaults.BuiltinPolicyIn(profile.Currency, c.Lang), IfAbsent: true}, nil
}

// publishBuiltin publishes the result of missingBuiltin. From then on it is a policy like any other, so a
// later release cannot change how it decides.
func (s *Handlers) publishBuiltin(ctx context.Context, builtin *domain.PublishPolicy) error {
	if builtin == nil {
		return nil
	}
	_, err := workflow.Do(ctx, s.Ledger, ledger.Request{
		Key: workflow.KeyOrNew(""), Actor: domain.Actor{Role: domain.RolePlatform, ID: "builtin"}, Command: *builtin,
	})
	return err
}

// tryUnder is the dry run of a command that would first publish the built-in policy.
func (s *Handlers) tryUnder(ctx context.Context, c *route.Call, command domain.Command, builtin *domain.PublishPolicy) (*route.Written[types.Changed], error) {
	r, receipt := c.Request(workflow.DryKey, command), ledger.Receipt{Merchant: c.Merchant}
	var invalid error
	err := s.Ledger.Try(ctx, r, func(m *domain.Merchant, meta domain.Meta, _ *domain.PolicyPublished) {
		receipt.Events, meta, invalid = domain.Decide(m, command, meta, &domain.PolicyPublished{Name: builtin.Name, Version: 1, Policy: builtin.Policy})
		receipt.First, receipt.Last, receipt.EffectiveAt = m.Rev+1, m.Rev+int64(len(receipt.Events)), meta.EffectiveAt
	})
	if err := cmp.Or(err, invalid, workflow.Refusal(r, receipt)); err != nil {
		return nil, err
	}
	return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), nil
}
