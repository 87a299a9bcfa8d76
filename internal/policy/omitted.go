package policy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// None is the value that lifts a limit.
const None = "none"

// Default has the value of each key that a document omits. Only protections have one, because an omission must
// grant nothing: no exemption, no allowance, and no way around a limit that the document gives.
func Default(c domain.Currency) (p domain.Policy) {
	builtIn := domain.DefaultPolicy(c)
	for _, k := range Keys() {
		if k.Protects {
			k.copy(&p, &builtIn)
		}
	}
	return p
}

// WithDefault returns the policy with the default of one key, if it lacks that key.
func WithDefault(p domain.Policy, c domain.Currency, name string) domain.Policy {
	if k := KeyNamed(name); !k.Given(&p) {
		k.copy(&p, new(Default(c)))
	}
	return p
}

// DefaultValue is the key's default as a document has it.
func (k Key) DefaultValue(c domain.Currency) string { return k.written(new(Default(c))) }

// isLifted reports whether a policy lacks the key, although omitting it would give it another value.
func (k Key) isLifted(p, standard *domain.Policy) bool {
	return !k.Given(p) && !k.same(p, standard)
}

// lifts reports whether the document gives a key as none.
func (d *document) lifts(k Key) bool {
	value := d.top.Value(k.Name)
	return value != nil && value.Value == None && k.isLiftable()
}

// isLiftable is false for a key that has none among its ordinary values.
func (k Key) isLiftable() bool { return k.choices == nil || !slices.Contains(k.choices(), None) }

// approvable has the limits that an approval overrides by default, by their rule.
var approvable = []struct {
	rule domain.Rule
	keys []string
}{
	{domain.RuleAmountAboveMax, []string{"amount_max"}},
	{domain.RuleCustomerLimitExceeded, []string{"customer_daily_amount", "customer_count_max"}},
}

// protect returns the policy with the defaults of the keys that the document omits, where it lacks them. A limit
// brings what makes it bearable: an approval in place of a refusal, and the floor of approval_percent.
func (d *document) protect(p domain.Policy) domain.Policy {
	c := cmp.Or(d.currency, p.Currency())
	standard := Default(c)
	given, filled := map[string]bool{}, map[string]bool{}
	for _, k := range Keys() {
		given[k.Name] = k.Given(&p)
		if k.Protects && !given[k.Name] && !d.top.Has(k.Name) {
			k.copy(&p, &standard)
			filled[k.Name] = true
		}
	}
	for _, a := range approvable {
		isFirm := slices.ContainsFunc(a.keys, func(key string) bool { return given[key] }) // the rule would soften that limit too
		isNew := slices.ContainsFunc(a.keys, func(key string) bool { return filled[key] })
		if isNew && !isFirm && !slices.Contains(p.ApprovalRules, a.rule) {
			p.ApprovalRules = append(slices.Clip(p.ApprovalRules), a.rule)
		}
	}
	if filled["approval_percent"] {
		p.ApprovalFloor = cmp.Or(p.ApprovalFloor, domain.DefaultPolicy(c).ApprovalFloor)
	}
	if filled["customer_count_days"] && p.CustomerCountMax == 0 { // the limit is lifted, and a period alone is invalid
		p.CustomerCountDays = 0
	}
	return p
}

// fill gives the omitted keys their defaults.
func (d *document) fill() {
	d.policy = d.protect(d.policy)
	for _, k := range Keys() {
		if d.lifts(k) {
			k.clear(&d.policy)
		}
	}
	if d.currency == "" && slices.ContainsFunc(Keys(), func(k Key) bool { return k.Kind() == Amount && k.Given(&d.policy) }) {
		d.reader.Mistakes.Add(d.start(), "currency is missing, and the default limits depend on it; add one, such as currency: CNY")
	}
}

// Omissions returns mistakes if an omission from a valid document would loosen the previous version of its policy.
// Whoever means that has to write it. They name every omitted key that would change, so that correcting them also
// keeps what the previous version grants.
func Omissions(file string, data []byte, previous domain.Policy) []Mistake {
	var noted yamlnode.Mistakes
	d := readDocument(file, data, &noted)
	if noted.Count() > 0 {
		return noted.First
	}
	previous = d.protect(previous) // what comes with a limit that it lacked loosens nothing
	var looser, others []Key
	for _, k := range Keys() {
		switch {
		case d.top.Has(k.Name):
		case k.omissionLoosens(&previous, &d.policy):
			looser = append(looser, k)
		case !k.same(&previous, &d.policy):
			others = append(others, k)
		}
	}
	if len(looser) == 0 {
		return nil
	}
	// A long list is cut off. With the causes last, the document is refused until every key has been shown.
	for _, k := range slices.Concat(others, looser) {
		d.reader.Mistakes.Add(d.start(), "%s is omitted, so it would change to its default; write %s: %s to keep it, or give its new value",
			k.Name, k.Name, k.written(&previous))
	}
	return noted.First
}

func (k Key) omissionLoosens(old, new *domain.Policy) bool {
	const byTwoLists = "eligible_" // they work together, so neither has an effect of its own
	if strings.HasPrefix(k.Name, byTwoLists) && k.Given(old) {
		return len(new.EligibleModes)+len(new.EligibleTypes) == 0
	}
	return k.loosens(old, new)
}
