package policy

import (
	"reflect"
	"slices"
	"sort"

	"github.com/amends-ledger/amends/domain"
)

// Kind says how the value of a key is written.
type Kind string

// Kinds of values.
const (
	Amount  Kind = "amount"  // "200.00", in the document's currency
	Percent Kind = "percent" // "30" or "12.5"
	Count   Kind = "count"   // a whole number from 1 on
	Flag    Kind = "flag"    // true or false
	Codes   Kind = "codes"   // a list of codes
	Rules   Kind = "rules"   // a list of rule codes
	Text    Kind = "text"    // a word or a few, in quotes where YAML would read something else
	Labels  Kind = "labels"  // a code and its name on each line
)

// Effect is what a change of a limit does to merchants.
type Effect string

// Effects. Of what only moves something, such as a label, there is none.
const (
	Looser  Effect = "looser"
	Tighter Effect = "tighter"
	Neutral Effect = ""
)

// Key is one limit of a policy.
type Key struct {
	Name    string // as in the document, in domain.Policy's JSON and in refusals
	Section string // what it belongs to, for people
	Unit    string // of a count: "days", "payouts", …
	Meaning string // what it does; sentences
	Reason  string // why the default is what it is; "" where there is nothing to say
	Example string // in YAML, for a key that the default policy leaves out
	More    Effect // of a greater value, or of one more entry

	// Protects says that the key's default is the built-in policy's value. Any other key is off by default.
	Protects bool
	// AbsentIsTightest says that none is the strictest value, as of an exemption. Otherwise none does not limit.
	AbsentIsTightest bool
	// BuiltIn is what holds where a stored policy lacks a count; 0 if nothing does.
	BuiltIn int

	// Rule enforces a main limit, unless that is a threshold.
	Rule domain.Rule
	// Console is the place of a main limit. Other keys are edited as YAML.
	Console Place
	// Backfill is the key's position, from 1, among those that the plan of a backfill accepts; 0 if it is not accepted.
	Backfill int

	field   func(*domain.Policy) any // a pointer to the field
	choices func() []string          // the values that a text may have, in order from the default; nil: any
}

var allKeys = slices.Concat(whoKeys, orderKeys, limitKeys, payeeKeys, claimKeys, exemptionKeys, smsKeys, timeKeys, wordKeys)

// Keys lists every key, in the order of documents.
func Keys() []Key { return slices.Clone(allKeys) }

// KeyNamed panics if there is no such key, so the name must not come from a user.
func KeyNamed(name string) Key {
	return allKeys[slices.IndexFunc(allKeys, func(k Key) bool { return k.Name == name })]
}

// BackfillKeys lists the keys that the plan of a backfill accepts.
func BackfillKeys() []Key { return ordered(func(k Key) int { return k.Backfill }) }

// ordered lists the keys that have a position, by position.
func ordered(position func(Key) int) []Key {
	all := slices.DeleteFunc(Keys(), func(k Key) bool { return position(k) == 0 })
	slices.SortFunc(all, func(a, b Key) int { return position(a) - position(b) })
	return all
}

// Field points to the key's value in p. Its type depends on Kind.
func (k Key) Field(p *domain.Policy) any { return k.field(p) }

// Amount is the key's value in p; nil if p lacks it, or it is of another kind.
func (k Key) Amount(p *domain.Policy) *domain.Money {
	if f, ok := k.field(p).(**domain.Money); ok {
		return *f
	}
	return nil
}

// Kind of the key's value.
func (k Key) Kind() Kind {
	switch k.field(&domain.Policy{}).(type) {
	case **domain.Money:
		return Amount
	case **domain.Percent:
		return Percent
	case *int:
		return Count
	case *bool:
		return Flag
	case *[]string:
		return Codes
	case *[]domain.Rule:
		return Rules
	case *string:
		return Text
	case *map[string]string:
		return Labels
	}
	panic("policy: the field of key " + k.Name + " has a type that no kind of value stands for")
}

// Range is the least and the greatest value that a count may have.
func (k Key) Range() (least, most int) {
	allowed := func(n int) bool {
		p := domain.Policy{CustomerCountMax: 1, CustomerCountDays: 1} // they need each other
		*k.field(&p).(*int) = n
		return p.Validate() == nil
	}
	const enough = 1 << 30 // no count is allowed to be as large
	for least = 1; !allowed(least); least++ {
		if least == enough {
			panic("policy: no value of " + k.Name + " is allowed")
		}
	}
	return least, least + sort.Search(enough, func(n int) bool { return !allowed(least + n + 1) })
}

// value is the key's field in p.
func (k Key) value(p *domain.Policy) reflect.Value { return reflect.ValueOf(k.field(p)).Elem() }

// Given tells whether the policy sets the key. An empty list does not.
func (k Key) Given(p *domain.Policy) bool {
	v := k.value(p)
	if v.Kind() == reflect.Slice || v.Kind() == reflect.Map {
		return v.Len() > 0
	}
	return !v.IsZero()
}

// clear takes the key out of the policy.
func (k Key) clear(p *domain.Policy) { k.value(p).SetZero() }

// copy gives a policy another one's value of the key.
func (k Key) copy(to, from *domain.Policy) { k.value(to).Set(k.value(from)) }

// Units of counts.
const (
	days      = "days"
	hours     = "hours"
	minutes   = "minutes"
	seconds   = "seconds"
	payouts   = "payouts"
	customers = "customers"
	tries     = "tries"
	codes     = "codes"
	digits    = "digits"
)
