package defaults

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Published returns the latest version of a policy, like ledger.Ledger.Policy.
type Published func(name string) (domain.PolicyPublished, bool)

// BuiltinNames are the names of the built-in policy's versions, oldest first. The merchants of a version must
// decide as before, so a ledger that has published it gets the next one under another name.
func BuiltinNames(c domain.Currency) []string {
	first := "builtin-" + string(c)
	return []string{first, first + "-2", first + "-3"}
}

// BuiltinFor names the policy of a new merchant that is registered without one. A built-in policy
// that the platform has changed is the platform's choice.
func BuiltinFor(c domain.Currency, latest Published) string {
	names := BuiltinNames(c)
	for _, name := range names {
		if p, published := latest(name); !published || !isEarlierBuiltin(&p, c) {
			return name
		}
	}
	return names[len(names)-1]
}

// isEarlierBuiltin reports whether a policy is the built-in one of an earlier release, unchanged.
func isEarlierBuiltin(p *domain.PolicyPublished, c domain.Currency) bool {
	reasons := p.Policy.ReasonsAllowed
	released := slices.Equal(reasons, domain.DefaultPolicy(c).ReasonsAllowed) || slices.Equal(reasons, Policy(c).ReasonsAllowed)
	return p.Version == 1 && released && p.Policy.AgreementVersion == Agreement && !p.Policy.ClosedWalletStops
}

// BuiltinPolicy is published under the name that BuiltinFor returns.
func BuiltinPolicy(c domain.Currency) domain.Policy {
	p := ShopPolicy(c)
	// Programs register these merchants without wallet_open, and their requests name no other payouts.
	p.WalletRequired, p.ClosedWalletStops, p.NameUnsettled = false, true, false
	if c != "CNY" { // the labels are Chinese
		p.Label, p.ReasonLabels = "", nil
	}
	return p
}
