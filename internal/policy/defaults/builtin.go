package defaults

import (
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

const builtinPrefix = "builtin-"

// BuiltinName names the default policy of a currency that the policy standard is not in.
func BuiltinName(c domain.Currency) string { return builtinPrefix + string(c) }

// IsBuiltin reports whether a name is the BuiltinName of a currency.
func IsBuiltin(name string) bool {
	currency, prefixed := strings.CutPrefix(name, builtinPrefix)
	_, known := domain.Currency(currency).Scale()
	return prefixed && known
}

// BuiltinPolicy is the default with the current agreement. It is published where a merchant needs a policy and has none.
func BuiltinPolicy(c domain.Currency) domain.Policy {
	p := policy.Default(c)
	p.AgreementVersion = domain.DefaultAgreement
	return p
}
