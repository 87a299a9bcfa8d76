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

// approvable has the limits that an approval overrides by default, by their rule.
var approvable = []struct {
	rule domain.Rule
	keys []string
}{
	{domain.RuleAmountAboveMax, []string{"amount_max"}},
	{domain.RuleCustomerLimitExceeded, []string{"customer_daily_amount", "customer_count_max"}},
}

// Protect returns the policy with the defaults of the named protections, where it lacks them. A limit
// brings what makes it bearable: an approval in place of a refusal, and the floor of approval_percent.
func Protect(p domain.Policy, c domain.Currency, names ...string) domain.Policy {
	standard := domain.DefaultPolicy(c)
	given, filled := map[string]bool{}, map[string]bool{}
	for _, k := range Keys() {
		given[k.Name] = k.Given(&p)
		if k.Protects && !given[k.Name] && slices.Contains(names, k.Name) {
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
		p.ApprovalFloor = cmp.Or(p.ApprovalFloor, standard.ApprovalFloor)
	}
	if filled["customer_count_days"] && p.CustomerCountMax == 0 { // the limit is lifted, and a period alone is invalid
		p.CustomerCountDays = 0
	}
	return p
}

// lifts reports whether the document gives a key as none.
func (d *document) lifts(k Key) bool {
	value := d.top.Value(k.Name)
	return value != nil && value.Value == None && k.isLiftable()
}

// isLiftable is false for a key that has none among its ordinary values.
func (k Key) isLiftable() bool { return k.choices == nil || !slices.Contains(k.choices(), None) }

// omitted names the protections that the document does not mention.
func (d *document) omitted() (names []string) {
	for _, k := range Keys() {
		if k.Protects && !d.top.Has(k.Name) {
			names = append(names, k.Name)
		}
	}
	return names
}

// fill gives the omitted protections their defaults.
func (d *document) fill() {
	d.policy = Protect(d.policy, d.currency, d.omitted()...)
	for _, k := range Keys() {
		if d.lifts(k) {
			k.clear(&d.policy)
		}
	}
	if d.currency == "" && slices.ContainsFunc(Keys(), func(k Key) bool { return k.Kind() == Amount && k.Given(&d.policy) }) {
		d.reader.Mistakes.Add(d.start(), "currency is missing, and the default limits depend on it; add one, such as currency: CNY")
	}
}

// Omissions returns a mistake for each key whose omission from a valid document would loosen the
// previous version of its policy. Whoever means that has to write it.
func Omissions(file string, data []byte, previous domain.Policy) []Mistake {
	var noted yamlnode.Mistakes
	d := readDocument(file, data, &noted)
	if noted.Count() > 0 {
		return noted.First
	}
	// What comes with a limit that the previous version lacked loosens nothing.
	previous = Protect(previous, cmp.Or(d.currency, currencyOf(&previous)), d.omitted()...)
	for _, k := range Keys() {
		if d.top.Has(k.Name) || !k.omissionLoosens(&previous, &d.policy) {
			continue
		}
		d.reader.Mistakes.Add(d.start(), "%s is omitted, which would loosen the published version; write %s: %s to keep it, or give its new value",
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
