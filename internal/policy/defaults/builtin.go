package defaults

import (
	"strings"

	"github.com/amends-ledger/amends/domain"
)

const builtinPrefix = "builtin-"

// BuiltinName names the policy of a merchant that is registered without one.
func BuiltinName(c domain.Currency) string { return builtinPrefix + string(c) }

// IsBuiltin reports whether a name is the BuiltinName of a currency.
func IsBuiltin(name string) bool {
	currency, prefixed := strings.CutPrefix(name, builtinPrefix)
	_, known := domain.Currency(currency).Scale()
	return prefixed && known
}

// BuiltinPolicy is published under BuiltinName.
func BuiltinPolicy(c domain.Currency) domain.Policy {
	p := ShopPolicy(c)
	if c != "CNY" { // the labels are Chinese
		p.Label, p.ReasonLabels = "", nil
	}
	return p
}
