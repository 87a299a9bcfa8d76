package domain

import (
	"slices"
	"sync"
)

// Effect is what an event does to its payout. The sum of Net over a payout's events is what its
// customer has received and kept.
type Effect struct {
	Kind   EffectKind // of the event's type; the other fields say what this event did
	Payout string

	Ends     PayoutState // the final state in which it leaves the payout; "" if it sets none
	From     PayoutState // the final state that Ends replaces; "" if the payout was open
	Released Money       // the hold that ends, whether its money is paid or becomes available again

	Category string // of the money that moved, such as CategoryPaid; "" if none did
	Net      Money  // the change of paid − returned − recovered
	Rail     string // that moved the money, if one did
	Day      string // the merchant's day to which the change belongs, if that is not the event's own
}

// Categories of an Effect and of a VoidedBooking.
const (
	CategoryPaid             = "paid"
	CategoryReturned         = "returned"          // by the bank
	CategoryReturnReversal   = "return_reversal"   // of a return that did not happen
	CategoryRecovered        = "recovered"         // from the customer
	CategoryRecoveryReversal = "recovery_reversal" // of a recovery that was too high, or a part of it
)

// EffectKind is what the events of a type can do to a payout. Kinds combine with |.
type EffectKind uint8

// declaredKind is none, or the result of declare.
type declaredKind EffectKind

// none is the kind of the events that neither end a payout nor change the money paid.
const none declaredKind = 0

// declare states the kind of an event's effect. It does not compile for an event without the method effect.
func declare[E effective](_ E, kind EffectKind) declaredKind { return declaredKind(kind) }

// hasEffect reports whether the event's type has one of the kinds.
func hasEffect(e Event, kinds EffectKind) bool { return EffectKind(e.spec().effect)&kinds != 0 }

// Kinds of effect. Each type of event has at most one.
const (
	EffectStop       EffectKind = 1 << iota // ends a payout that no provider has
	EffectFailure                           // ends a payout that its provider did not pay
	EffectPayment                           // ends a payout as paid, even one that had ended unpaid
	EffectCorrection                        // changes the money paid, after the payment
	EffectVoid                              // takes back what a test has moved, in that category and on that day
)

// Combinations of kinds.
const (
	EffectUnpaid = EffectStop | EffectFailure
	EffectEnd    = EffectUnpaid | EffectPayment
	EffectMoney  = EffectPayment | EffectCorrection | EffectVoid
	EffectAny    = EffectEnd | EffectMoney
)

// EffectOf returns what e does to its payout. It is zero if no event of that type ends a payout or
// changes the money paid.
func EffectOf(e Event) Effect {
	declared, ok := e.(effective)
	if !ok {
		return Effect{}
	}
	effect, s := declared.effect(), e.spec()
	effect.Kind, effect.Payout = EffectKind(s.effect), s.payout
	return effect
}

// Is reports whether the effect has one of the kinds.
func (e Effect) Is(kinds EffectKind) bool { return e.Kind&kinds != 0 }

// Booked returns the amount that is booked under Category. It is negative only for a voided test.
func (e Effect) Booked() Money {
	if lowersNet(e.Category) {
		return e.Net.negated()
	}
	return e.Net
}

// Total returns which of the totals paid, returned and recovered changes, and by how many minor
// units. A reversal lowers the total that it corrects.
func (e Effect) Total() (category string, change int64) {
	switch e.Category {
	case CategoryReturned, CategoryReturnReversal:
		return CategoryReturned, -e.Net.Minor
	case CategoryRecovered, CategoryRecoveryReversal:
		return CategoryRecovered, -e.Net.Minor
	}
	return e.Category, e.Net.Minor
}

func lowersNet(category string) bool {
	return category == CategoryReturned || category == CategoryRecovered
}

func (m Money) negated() Money { return Money{-m.Minor, m.Currency} }

// Types returns the sorted names of the events that have one of the kinds, for a view or a subscription.
func (kinds EffectKind) Types() []string {
	var names []string
	for name, kind := range effectKinds() {
		if kind&kinds != 0 {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// effectKinds maps the name of each type of event to its kind.
var effectKinds = sync.OnceValue(func() map[string]EffectKind {
	kinds := map[string]EffectKind{}
	for _, decode := range eventTypes {
		zero, _ := decode([]byte("null")) // which is valid for every type
		kinds[TypeName(zero)] = EffectKind(zero.spec().effect)
	}
	return kinds
})
