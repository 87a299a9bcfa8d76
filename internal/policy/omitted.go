package policy

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// None is the value that lifts a limit.
const None = "none"

// Default has the value of each key that a document omits. Who is eligible, and under which agreement, is the
// platform's to say: a default there would lock an ordinary shop out.
func Default(c domain.Currency) domain.Policy {
	p := domain.DefaultPolicy(c)
	p.EligibleModes, p.EligibleTypes, p.IneligibleModes, p.IneligibleTypes = nil, nil, nil, nil
	p.SelfAfterSales, p.WalletRequired = false, false
	if c != "CNY" { // the labels are Chinese
		p.Label, p.ReasonLabels = "", nil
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

// fill gives the omitted keys their defaults.
func (d *document) fill() {
	standard := Default(d.currency)
	omitted := slices.DeleteFunc(Keys(), func(k Key) bool { return d.top.Has(k.Name) })
	for _, k := range omitted {
		k.copy(&d.policy, &standard)
	}
	for _, k := range omitted {
		if k.Needs != "" && !KeyNamed(k.Needs).Given(&d.policy) {
			k.clear(&d.policy)
		}
	}
	if d.currency == "" && slices.ContainsFunc(Keys(), func(k Key) bool { return k.Kind() == Amount && k.Given(&d.policy) }) {
		d.reader.Mistakes.Add(d.start(), "currency is missing, and the default limits depend on it; add one, such as currency: CNY")
	}
}

// Omissions returns a mistake for each key whose omission from a valid document would loosen the previous
// version of its policy, or take reasons away that it allows. Whoever means that has to write it.
func Omissions(file string, data []byte, previous domain.Policy) []Mistake {
	var noted yamlnode.Mistakes
	d := readDocument(file, data, &noted)
	if noted.Count() > 0 {
		return noted.First
	}
	for _, k := range Keys() {
		if !d.top.Has(k.Name) && k.mustBeNamed(&previous, &d.policy) {
			d.reader.Mistakes.Add(d.start(), "%s is omitted, so it would change to its default; write %s: %s to keep it, or give its new value",
				k.Name, k.Name, k.written(&previous))
		}
	}
	return noted.First
}

func (k Key) mustBeNamed(old, new *domain.Policy) bool {
	const byTwoLists = "eligible_" // they work together, so neither has an effect of its own
	switch {
	case strings.HasPrefix(k.Name, byTwoLists) && k.Given(old):
		return len(new.EligibleModes)+len(new.EligibleTypes) == 0
	case k.Name == "reasons_allowed": // a shop's own reasons would be refused
		return !k.same(old, new)
	case k.Needs == "approval_percent" && old.ApprovalPercent == nil: // the floor of a new limit loosens nothing
		return false
	}
	return k.loosens(old, new)
}
