package merchants

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/policy/policyuse"
	"github.com/amends-ledger/amends/projections/wallet"
)

// targetOf returns the name under which a publication reaches the merchants that it is meant for and no others, and
// the policy that those have now.
func (s *Handlers) targetOf(ctx context.Context, in publication, p *domain.Policy) (name, replaces string, _ error) {
	isFirstEdit := defaults.IsBuiltin(in.name) && !s.isEdited(in.name)
	if in.merchant == "" && !isFirstEdit {
		return in.name, in.name, nil
	}
	all, err := s.policyUsers(ctx)
	if err != nil {
		return "", "", err
	}
	if in.merchant == "" {
		return in.name, in.name, s.checkBuiltinReaches(in.name, all)
	}
	i := slices.IndexFunc(all, func(u policyuse.User) bool { return u.Merchant == in.merchant })
	if i < 0 {
		return "", "", route.NoMerchant()
	}
	if c := string(p.Currency()); c != "" && c != all[i].Currency {
		return "", "", route.BadRequest("body.currency", "is "+c+", but merchant "+in.merchant+" pays in "+all[i].Currency)
	}
	reachesOthers := func(name string) bool {
		return slices.ContainsFunc(all, func(u policyuse.User) bool { return u.Policy == name && u.Merchant != in.merchant })
	}
	name = in.name
	isForNewMerchants := name == policy.TemplateName || defaults.IsBuiltin(name)
	if reachesOthers(name) || isForNewMerchants {
		name += "-" + in.merchant
	}
	if reachesOthers(name) {
		return "", "", route.BadRequest("body.name", "is shared with other merchants, and so is "+name+"; give the policy a name of its own")
	}
	return name, all[i].Policy, nil
}

// policyUsers needs no view on a ledger without merchants.
func (s *Handlers) policyUsers(ctx context.Context) ([]policyuse.User, error) {
	if first, err := s.firstCurrency(ctx); err != nil || first == "" {
		return nil, err
	}
	if err := s.Wait(ctx, query.Fresh{}, wallet.Name); err != nil {
		return nil, err
	}
	return policyuse.All(ctx, s.Views)
}

// checkBuiltinReaches refuses limits that are meant for the merchants without a policy of their own, and would miss them.
func (s *Handlers) checkBuiltinReaches(name string, all []policyuse.User) error {
	wouldMiss := func(u policyuse.User) bool {
		return u.Policy == policy.TemplateName && defaults.BuiltinName(domain.Currency(u.Currency)) == name
	}
	if !s.isEdited(policy.TemplateName) && slices.ContainsFunc(all, wouldMiss) {
		return route.BadRequest("body.name", "merchants that were registered without a policy have standard, which "+name+" would miss; publish the limits as standard first")
	}
	return nil
}

// assign puts a publication's merchant under the policy.
func (s *Handlers) assign(ctx context.Context, c *route.Call, in publication, name string) error {
	var profile domain.Profile
	if err := s.Ledger.View(ctx, in.merchant, func(m *domain.Merchant) { profile = m.Profile }); err != nil {
		return err
	}
	profile.Policy = name
	return s.follow(ctx, c, in.merchant, in.key, "assign", domain.UpdateMerchantProfile{Profile: profile})
}
