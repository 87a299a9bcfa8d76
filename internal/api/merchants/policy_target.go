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

// checkReach refuses a publication that would miss the merchants that it is meant for, or reach others. It returns
// the policy that those have now.
func (s *Handlers) checkReach(ctx context.Context, in publication, c domain.Currency) (replaces string, _ error) {
	if in.merchant == "" {
		return in.name, s.checkStandardReaches(ctx, in.name, c)
	}
	var profile domain.Profile
	if err := s.Ledger.View(ctx, in.merchant, func(m *domain.Merchant) { profile = m.Profile }); err != nil {
		return "", err
	}
	if profile.Policy == "" {
		return "", route.NoMerchant()
	}
	if c != "" && c != profile.Currency {
		return "", route.BadRequest("body.currency", "is "+string(c)+", but merchant "+in.merchant+" pays in "+string(profile.Currency))
	}
	all, err := s.policyUsers(ctx)
	if err != nil {
		return "", err
	}
	hasSeveral, isForNewMerchants := len(all) > 1, in.name == policy.TemplateName || defaults.IsBuiltin(in.name)
	reachesLater := hasSeveral && isForNewMerchants
	if reachesLater || slices.ContainsFunc(all, func(u policyuse.User) bool { return u.Policy == in.name && u.Merchant != in.merchant }) {
		return "", route.BadRequest("body.name", "the policy "+in.name+" is also for other merchants; to change only "+in.merchant+
			", publish the limits under a name of their own; to change all, name no merchant (--merchant -)")
	}
	return profile.Policy, nil
}

func (s *Handlers) policyUsers(ctx context.Context) ([]policyuse.User, error) {
	if err := s.Wait(ctx, query.Fresh{}, wallet.Name); err != nil {
		return nil, err
	}
	return policyuse.All(ctx, s.Views)
}

// checkStandardReaches refuses a first standard that no merchant has, while merchants pay under limits that nobody chose.
func (s *Handlers) checkStandardReaches(ctx context.Context, name string, c domain.Currency) error {
	builtin := defaults.BuiltinName(c)
	if name != policy.TemplateName || s.isPublished(name) || !s.isPublished(builtin) || s.isEdited(builtin) {
		return nil
	}
	all, err := s.policyUsers(ctx)
	isUsed := func(name string) bool {
		return slices.ContainsFunc(all, func(u policyuse.User) bool { return u.Policy == name })
	}
	if err != nil || isUsed(name) || !isUsed(builtin) {
		return err
	}
	return route.BadRequest("body.name", "standard would reach no merchant, because those registered without a policy have "+builtin+
		"; publish the limits as "+builtin+", or under a new name that you then assign")
}

// assign puts a publication's merchant under the policy.
func (s *Handlers) assign(ctx context.Context, c *route.Call, in publication) error {
	var profile domain.Profile
	if err := s.Ledger.View(ctx, in.merchant, func(m *domain.Merchant) { profile = m.Profile }); err != nil {
		return err
	}
	profile.Policy = in.name
	return s.follow(ctx, c, in.merchant, in.key, "assign", domain.UpdateMerchantProfile{Profile: profile})
}
