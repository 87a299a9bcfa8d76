package domain

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

// ReadOrderState is what a source's word for a state of an order means under this
// policy: what the policy says, else what marketplaces mean by it. A word that neither
// knows is returned as it is.
func (p *Policy) ReadOrderState(said string) (state string, known bool) {
	if len(p.OrderStates) > 0 {
		if state, known = p.OrderStates[said]; known {
			return state, true
		}
		for word, state := range p.OrderStates { // at most one fits: validateStates
			if SameWord(word, said) {
				return state, true
			}
		}
	}
	if state, known = ReadOrderState(said); known {
		return state, true
	}
	return said, false
}

// IsSale reports whether an order in this state became a sale: it was paid for, and neither
// cancelled nor refunded before its shipment.
func (p *Policy) IsSale(said string) bool {
	switch state, _ := p.ReadOrderState(said); state {
	case OrderBeforePayment, OrderCancelled:
		return false
	case OrderRefunded:
		return !isOneOf(said, refundedUnshipped)
	}
	return true
}

// orderState is ReadOrderState, and whether nothing is paid in this state. The policy's
// list may name a state, or one of a source's words for it.
func (p *Policy) orderState(said string) (state string, denied, known bool) {
	state, known = p.ReadOrderState(said)
	for _, word := range p.OrderStatesDenied {
		if word == state || SameWord(word, said) || settlesItself(state) && OrderState(word) == state {
			return state, true, known
		}
	}
	return state, false, known
}

// settlesItself tells the states that the default policy denies. All words for one of
// them mean the same to a policy; who denies "processing", however, may well pay on
// what is "paid".
func settlesItself(state string) bool {
	switch state {
	case OrderBeforePayment, OrderLocked, OrderCancelling, OrderCancelled, OrderRefunded:
		return true
	}
	return false
}

func (p *Policy) validateStates() error {
	const field = "order_states"
	if len(p.OrderStates) > maxListed {
		return &Invalid{field, "must have at most " + strconv.Itoa(maxListed) + " entries"}
	}
	words := map[string]string{}
	for _, word := range slices.Sorted(maps.Keys(p.OrderStates)) {
		if err := checkID(field, word, MaxReferenceBytes); err != nil {
			return err
		}
		folded := FoldWord(word)
		switch other, twice := words[folded]; {
		case folded == "":
			return &Invalid{field, strconv.Quote(word) + " must contain a letter or digit"}
		case twice:
			return &Invalid{field, strconv.Quote(other) + " and " + strconv.Quote(word) + " are duplicates"}
		}
		words[folded] = word
		if state := p.OrderStates[word]; !slices.Contains(OrderStates(), state) {
			return &Invalid{field, strconv.Quote(word) + " maps to the unknown state " + strconv.Quote(state) + "; use one of: " + strings.Join(OrderStates(), ", ")}
		}
	}
	return nil
}
