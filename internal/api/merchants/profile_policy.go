package merchants

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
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
	case slices.Contains(fitting, name):
		return name, nil
	case slices.Contains(all, name):
		return refuse("the policy " + name + " is not in " + string(c) + ";")
	case name != "" && (name != standard || !isNew || len(own) > 0):
		return refuse("no policy " + name + " is published; publish it first, or")
	case name == "" && s.isEdited(builtin) && !s.isEdited(standard): // the platform keeps its limits there
		return builtin, nil
	case slices.Contains(fitting, standard):
		return standard, nil
	case len(own) > 0:
		return refuse("the merchant needs a policy, because the platform has published its own;")
	case s.isPublished(standard):
		return builtin, nil
	}
	if first, err := s.firstCurrency(ctx); err != nil || first == "" || first == c {
		return standard, err
	}
	return refuse("the merchant needs a policy, because standard will be in the currency of the first merchant;")
}

// firstCurrency is that of the ledger's first merchant, or "" if it has none. It reads the log, because a new
// ledger's views may not be built yet.
func (s *Handlers) firstCurrency(ctx context.Context) (domain.Currency, error) {
	for rec, err := range s.Store.ReadAll(ctx, 0, eventstore.Filter{Types: []string{domain.TypeName(domain.MerchantRegistered{})}}, 1) {
		if err != nil {
			return "", err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		registered, _ := event.(domain.MerchantRegistered)
		return registered.Profile.Currency, err
	}
	return "", nil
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
