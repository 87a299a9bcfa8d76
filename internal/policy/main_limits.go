package policy

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Place is where and how the console shows a main limit: one that can decide an everyday payout.
// Its sentence is the message limits.KEY.
type Place struct {
	Line      int  // in the form of limits, from 1
	Rare      bool // it seldom decides a small shop's payout
	Threshold bool // a payout above it waits for an approval, and is never refused
	Ceiling   bool // it limits an owner's setting that saves SMS codes, and no payout
	// CapsPayout marks an amount that can stop an agent below their quota. Its message is team.tighter.KEY.
	CapsPayout bool

	period string                    // the key with the days in which a count applies
	onlyIf func(*domain.Policy) bool // nil: every policy shows it
}

// MainLimits lists the limits that can decide an everyday payout under a policy, in the console's order.
func MainLimits(p *domain.Policy) []Key {
	all := ordered(func(k Key) int { return k.Console.Line })
	return slices.DeleteFunc(all, func(k Key) bool { return k.Console.onlyIf != nil && !k.Console.onlyIf(p) })
}

// Approvable reports whether p lets an approval override a main limit that would otherwise refuse.
func (k Key) Approvable(p *domain.Policy) bool { return slices.Contains(p.ApprovalRules, k.Rule) }

// Days is the period of a main limit in p, or the default one if p lacks it. It is 0 for a limit without a period.
func (k Key) Days(p *domain.Policy) int {
	if k.Console.period == "" {
		return 0
	}
	period, filled := KeyNamed(k.Console.period), WithDefault(*p, p.Currency(), k.Console.period)
	return cmp.Or(*period.field(&filled).(*int), period.BuiltIn)
}
