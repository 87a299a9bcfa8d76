package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/provisional"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Plan is what the upgrade changes.
type Plan struct {
	Policies []PolicyRepair
	Profiles []ProfileRepair
	// OnlyMerchant gets the orders that are shared. It is "" if the ledger has several, or none.
	OnlyMerchant string

	parts []string // the IDs of those that it completes
}

// PolicyRepair is the next version of a policy.
type PolicyRepair struct {
	Was  domain.PolicyPublished
	Next domain.Policy
}

// ProfileRepair sets a policy name that was never published back to the policy that decides.
type ProfileRepair struct{ Merchant, Named, Deciding string }

// plan returns nil if the ledger needs no upgrade.
func (s *survey) plan() *Plan {
	if !s.isPending() {
		return nil
	}
	plan := &Plan{parts: []string{approvalsID}}
	currencies := map[string]map[domain.Currency]bool{} // of each policy's merchants
	for _, id := range slices.Sorted(maps.Keys(s.merchants)) {
		m := s.merchants[id]
		name := m.profile.Policy
		if s.policies[name] == nil && m.deciding != "" {
			plan.Profiles = append(plan.Profiles, ProfileRepair{Merchant: id, Named: name, Deciding: m.deciding})
			name = m.deciding
		}
		if currencies[name] == nil {
			currencies[name] = map[domain.Currency]bool{}
		}
		currencies[name][m.profile.Currency] = true
		if len(s.merchants) == 1 {
			plan.OnlyMerchant = id
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.policies)) {
		p := s.policies[name]
		isChosen := p.level >= safeLevel && !p.byUpgrade
		if isChosen || p.isImporting() {
			continue
		}
		currency := p.Policy.Currency()
		if used := slices.Collect(maps.Keys(currencies[name])); len(used) == 1 {
			currency = cmp.Or(currency, used[0])
		}
		if next := s.repair(p, currency); policy.Diff("en", p.Policy, next) != nil {
			plan.Policies = append(plan.Policies, PolicyRepair{Was: p.PolicyPublished, Next: next})
		}
	}
	if s.done[defaultsID] {
		plan.Profiles, plan.OnlyMerchant = nil, ""
	} else {
		plan.parts = []string{defaultsID, approvalsID}
	}
	return plan
}

// isImporting reports whether an import may still be resumed under the policy. From level 8 on, a
// finished one has published a second version.
func (p *storedPolicy) isImporting() bool {
	const limitsAfterImport = 8
	return provisional.IsPolicy(p.Name) && p.Version == 1 && p.level >= limitsAfterImport
}

// repair adds the protections that 0.11.0 warned about, and those against paying twice or above the order. Any other
// omitted limit stays lifted. Without a currency no amount is added, because it would lock out the merchants of all but one.
func (s *survey) repair(stored *storedPolicy, c domain.Currency) domain.Policy {
	p := stored.Policy
	// An omission may have been meant, so a limit with a rule asks for an approval, and does not refuse.
	add := func(key string, wanted bool, rules ...domain.Rule) {
		next := policy.WithDefault(p, c, key)
		if !wanted || s.declined[key] || policy.Diff("en", p, next) == nil {
			return
		}
		rules = slices.DeleteFunc(rules, func(r domain.Rule) bool { return slices.Contains(p.ApprovalRules, r) })
		next.ApprovalRules = slices.Concat(p.ApprovalRules, rules)
		if next.Validate() == nil {
			p = next
		}
	}
	if !s.done[defaultsID] {
		basics := !s.declined[stored.gapName()]
		add("amount_max", basics && c != "", domain.RuleAmountAboveMax)
		add("order_states_denied", basics)
		add("name_unsettled", true)
		add("payee_not_on_order", true)
		add("supervisor_approval_max", p.AmountMax != nil)
		add("closed_wallet_stops", !p.WalletRequired)
	}
	// What an earlier version had, a person has removed.
	add("order_percent_max", !stored.hadOrderLimit, domain.RuleOrderAmountExceeded)
	// Its rule also guards payouts that are under way or in doubt, and listing it would let an approval pass those.
	// The requester lifts the refusal by naming the earlier payout.
	add("duplicate_minutes", !stored.hadDuplicateCheck)
	return p
}

var upgrader = domain.Actor{Role: domain.RolePlatform, ID: "upgrade"}

// GiveOrders makes the shared orders those of a merchant, and can be repeated.
type GiveOrders func(ctx context.Context, merchant string, limits *domain.Policy) error

// Apply needs a ledger that older releases can no longer write to. After a failure, read a new plan
// and apply that. Several nodes may apply theirs at once.
func (p *Plan) Apply(ctx context.Context, l *ledger.Ledger, give GiveOrders) error {
	do := func(r ledger.Request) error {
		r.Key, r.Actor = approvalsID+"/"+r.Key, upgrader
		if _, err := workflow.Do(ctx, l, r); err != nil {
			return fmt.Errorf("%s: %w", domain.CommandName(r.Command), err)
		}
		return nil
	}
	all, err := p.requests(ctx, l)
	if err != nil {
		return err
	}
	for _, r := range all {
		if err := do(r); err != nil {
			return err
		}
	}
	if p.OnlyMerchant != "" {
		var limits domain.Policy
		if err := l.View(ctx, p.OnlyMerchant, func(m *domain.Merchant) { limits = m.Adopted.Policy }); err != nil {
			return err
		}
		if err := give(ctx, p.OnlyMerchant, &limits); err != nil {
			return err
		}
	}
	for _, id := range p.parts {
		if err := do(ledger.Request{Key: id, Command: domain.RecordAccess{Action: domain.AccessConnectionSaved, Interface: "upgrade", ID: id}}); err != nil {
			return err
		}
	}
	return nil
}

// requests leaves out what somebody has changed since the plan was read.
func (p *Plan) requests(ctx context.Context, l *ledger.Ledger) (all []ledger.Request, _ error) {
	for _, r := range p.Policies {
		if latest, _ := l.Policy(r.Was.Name); latest.Version == r.Was.Version {
			key := "policy/" + strconv.Itoa(r.Was.Version) + "/" + digest(r.Was.Name)
			all = append(all, ledger.Request{Key: key, Command: domain.PublishPolicy{Name: r.Was.Name, Policy: r.Next}})
		}
	}
	for _, r := range p.Profiles {
		var profile domain.Profile
		var revision int64
		if err := l.View(ctx, r.Merchant, func(m *domain.Merchant) { profile, revision = m.Profile, m.Rev }); err != nil {
			return nil, err
		}
		if _, published := l.Policy(profile.Policy); !published {
			profile.Policy = r.Deciding
			key := "profile/" + strconv.FormatInt(revision, 10)
			all = append(all, ledger.Request{Merchant: r.Merchant, Key: key, Command: domain.UpdateMerchantProfile{Profile: profile}})
		}
	}
	return all, nil
}

// digest keeps a key short, whatever the length of the name.
func digest(name string) string { return uuid.NewSHA1(uuid.NameSpaceOID, []byte(name)).String() }
