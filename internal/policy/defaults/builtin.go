package defaults

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

const builtinPrefix = "builtin-"

// BuiltinName names the built-in policy of a currency.
func BuiltinName(c domain.Currency) string { return builtinPrefix + string(c) }

// IsBuiltin reports whether a name is the BuiltinName of a currency.
func IsBuiltin(name string) bool {
	currency, prefixed := strings.CutPrefix(name, builtinPrefix)
	_, known := domain.Currency(currency).Scale()
	return prefixed && known
}

// BuiltinPolicy is published where a merchant needs a policy and has none. Who is eligible is the platform's to
// say: a marketplace's rules would lock an ordinary shop out.
func BuiltinPolicy(c domain.Currency) domain.Policy {
	p := policy.Marketplace(c)
	p.EligibleModes, p.EligibleTypes, p.IneligibleModes, p.IneligibleTypes = nil, nil, nil, nil
	p.SelfAfterSales, p.WalletRequired = false, false
	if c != "CNY" { // the labels are Chinese
		p.Label, p.ReasonLabels = "", nil
	}
	return p
}

// BuiltinPolicyIn is BuiltinPolicy with labels in the script of whoever opens the shop. Customers read the labels
// too, so a shop that pays in yuan and was opened in English gets Simplified Chinese.
func BuiltinPolicyIn(c domain.Currency, lang explain.Lang) domain.Policy {
	p := BuiltinPolicy(c)
	switch {
	case lang == explain.Simplified, lang == explain.Traditional:
		setLabels(&p, lang)
	case c == "CNY":
		setLabels(&p, explain.Simplified)
	}
	return p
}

// IsUnedited reports whether a policy is the built-in one, in any language.
func IsUnedited(p domain.Policy) bool {
	return slices.ContainsFunc(explain.Langs(), func(lang explain.Lang) bool {
		return policy.Diff("en", BuiltinPolicyIn(p.Currency(), lang), p) == nil
	})
}

func setLabels(p *domain.Policy, lang explain.Lang) {
	p.Label, p.ReasonLabels = texts.In(string(lang)).Say("setup.policy.label"), map[string]string{}
	for _, reason := range p.ReasonsAllowed {
		p.ReasonLabels[reason] = explain.Label(lang, explain.Reason, reason) // unchanged, so that other languages still translate it
	}
}
