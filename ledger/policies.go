package ledger

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// policyPatience bounds what somebody waits who only asks for a policy.
const policyPatience = time.Second

// Policy is the latest version of a policy of the platform, false if there is none
// of that name.
func (l *Ledger) Policy(name string) (domain.PolicyPublished, bool) {
	if l.several != nil {
		ctx, cancel := context.WithTimeout(context.Background(), policyPatience)
		defer cancel()
		_ = l.freshPolicies(ctx) // what was known last is still the best answer
	}
	if p := l.policy(name); p != nil {
		return *p, true
	}
	return domain.PolicyPublished{}, false
}

// PolicyNames lists the published policies, in order.
func (l *Ledger) PolicyNames(ctx context.Context) ([]string, error) {
	if err := l.freshPolicies(ctx); err != nil {
		return nil, err
	}
	return slices.Sorted(maps.Keys(*l.policies.Load())), nil
}

// PayeeSource is the payee_source of the policy that decides a merchant's next request. It waits
// for the merchant's turn only if some policy has one.
func (l *Ledger) PayeeSource(ctx context.Context, merchant string) (string, error) {
	if l.several != nil {
		_ = l.freshPolicies(ctx) // the decision reports a failure
	}
	for _, p := range *l.policies.Load() {
		if p.Policy.PayeeSource == "" {
			continue
		}
		var name string
		err := l.View(ctx, merchant, func(m *domain.Merchant) { name = m.Profile.Policy })
		if own := l.policy(name); own != nil && own.Policy.PayeeSource != "" {
			return own.Policy.PayeeSource, err
		}
		return domain.PayeeSourceNone, err
	}
	return domain.PayeeSourceNone, nil
}
