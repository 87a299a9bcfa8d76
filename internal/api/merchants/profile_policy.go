package merchants

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/policy/provisional"
)

// policiesNamed is how many policies a refusal lists.
const policiesNamed = 10

// checkPolicyName refuses a name under which a merchant would not get the limits that were meant. name is ""
// if the request has none. A merchant gets the built-in policy unasked only while the platform has
// published none of its own.
func (s *Handlers) checkPolicyName(ctx context.Context, place, name string, c domain.Currency, was domain.Profile) error {
	isNew := was == domain.Profile{}
	keepsItsOwn := !isNew && (name == "" || name == was.Policy)
	if keepsItsOwn || name == defaults.BuiltinName(c) {
		return nil
	}
	all, err := s.Ledger.PolicyNames(ctx)
	if err != nil || slices.Contains(all, name) {
		return err
	}
	own := slices.DeleteFunc(all, func(name string) bool { return defaults.IsBuiltin(name) || provisional.IsPolicy(name) })
	isDefault := name == "" || name == policy.TemplateName
	if isNew && isDefault && len(own) == 0 {
		return nil
	}
	choices := strings.Join(append(own[:min(len(own), policiesNamed)], defaults.BuiltinName(c)), ", ")
	if name == "" {
		return route.BadRequest(place, "is required, because the platform has published its own; name one of "+choices)
	}
	return route.BadRequest(place, "no policy "+name+" is published; publish it first, or name one of "+choices)
}
