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

// choosePolicy returns the policy of a profile, and refuses a name under which the merchant would not get the
// limits that were meant. name is "" if the request has none.
func (s *Handlers) choosePolicy(ctx context.Context, place, name string, c domain.Currency, was domain.Profile) (string, error) {
	isNew := was == domain.Profile{}
	if !isNew && (name == "" || name == was.Policy) {
		return was.Policy, nil
	}
	if name == defaults.BuiltinName(c) {
		return name, nil
	}
	all, err := s.Ledger.PolicyNames(ctx)
	if err != nil {
		return "", err
	}
	fitting := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return !s.fits(name, c) })
	own := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return !s.isOwn(name) })
	refuse := func(why string) (string, error) {
		choices := slices.DeleteFunc(fitting, func(name string) bool { return defaults.IsBuiltin(name) || provisional.IsPolicy(name) })
		choices = append(choices[:min(len(choices), policiesNamed)], defaults.BuiltinName(c))
		return "", route.BadRequest(place, why+" set policy (--policy) to one of "+strings.Join(choices, ", "))
	}
	standard, builtin := policy.TemplateName, defaults.BuiltinName(c)
	switch {
	case slices.Contains(all, name): // one in another currency stops the opening and every payout
		return name, nil
	case name == standard && isNew && len(own) == 0: // its opening publishes it
		return standard, nil
	case name != "":
		return refuse("no policy " + name + " is published; publish it first, or")
	case s.isEdited(builtin) && len(own) == 0: // the platform keeps its limits there
		return builtin, nil
	case slices.Contains(fitting, standard):
		return standard, nil
	case len(own) > 0:
		return refuse("the merchant needs a policy, because the platform has published its own;")
	}
	return builtin, nil
}

func (s *Handlers) isPublished(name string) bool {
	_, published := s.Ledger.Policy(name)
	return published
}

// fits reports whether a policy is published, and a merchant of the currency can pay under it.
func (s *Handlers) fits(name string, c domain.Currency) bool {
	p, published := s.Ledger.Policy(name)
	currency := p.Policy.Currency()
	return published && (currency == "" || currency == c)
}

// isEdited reports whether a policy is published, and differs from the built-in one.
func (s *Handlers) isEdited(name string) bool {
	p, published := s.Ledger.Policy(name)
	return published && !defaults.IsUnedited(p.Policy)
}

// isOwn reports whether a policy that is published is the platform's own work.
func (s *Handlers) isOwn(name string) bool {
	if name == policy.TemplateName {
		return s.isEdited(name)
	}
	return !defaults.IsBuiltin(name) && !provisional.IsPolicy(name)
}
