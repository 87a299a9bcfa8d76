package team

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// policyError describes a validation error in a policy document. The parser's messages are
// in English, so other languages get the line, the key and the values that the key accepts.
func policyError(v *shell.Visit, m policy.Mistake) string {
	if v.Lang == explain.English {
		return strings.TrimPrefix(m.String(), ":")
	}
	key := m.What // a message about a value starts with its key
	if end := strings.IndexAny(key, " :."); end >= 0 {
		key = key[:end]
	}
	expected := expectedValue(v, key)
	if expected == "" {
		return v.Say("policy.invalid.line", "line", m.Line)
	}
	return v.Say("policy.invalid", "line", m.Line, "key", key, "expected", expected)
}

// expectedValue describes the valid values of a policy key; "" for an unknown key.
func expectedValue(v *shell.Visit, key string) string {
	switch key {
	case "name":
		return v.Say("policy.expected.text")
	case "currency":
		return v.Say("problem.field.currency")
	case "payee_not_on_order":
		return v.Say("policy.expected.choice", "choices", strings.Join(domain.PayeeModes(), ", "))
	case "owner_self_approval":
		return v.Say("policy.expected.choice", "choices", strings.Join(domain.SelfApprovalModes(), ", "))
	case "payee_source":
		return v.Say("policy.expected.choice", "choices", strings.Join(domain.PayeeSources(), ", "))
	}
	keys := policy.Keys()
	i := slices.IndexFunc(keys, func(k policy.Key) bool { return k.Name == key })
	if i < 0 {
		return ""
	}
	switch k := keys[i]; k.Kind() {
	case policy.Count:
		least, most := k.Range()
		return v.Say("policy.expected.count", "least", least, "most", most)
	case policy.Rules:
		var rules []string
		for _, r := range domain.Overridable {
			rules = append(rules, string(r))
		}
		return v.Say("policy.expected.rules", "choices", strings.Join(rules, ", "))
	case policy.Labels:
		example, _, _ := strings.Cut(strings.Trim(k.Example, "{}"), ",")
		return v.Say("policy.expected.labels", "example", cmp.Or(example, "other: "+v.Label(explain.Reason, "other")))
	default:
		return v.Say("policy.expected." + string(k.Kind()))
	}
}
