package domain

import (
	"slices"
	"strings"
)

// Needs names the records that a command is likely to read. For a decision it is a hint, which saves
// [Merchant.WithRecords] further attempts. For a RequestPayout, Needs and NeedsMore name all that a
// replay of its decision reads.
func Needs(c Command) []ColdKey {
	if n, ok := c.(needer); ok {
		return n.needs()
	}
	if id, _, _ := bookingOf(c); id != "" {
		return []ColdKey{{ColdBooking, id}}
	}
	s := c.spec()
	if s.payout == "" {
		return nil
	}
	keys := []ColdKey{{ColdPayout, s.payout}}
	for _, other := range s.others {
		if other != s.payout && other != "" {
			keys = append(keys, ColdKey{ColdPayout, other})
		}
	}
	return keys
}

// NeedsMore names what a command reads besides, now that its payout is in memory:
// an outcome or a dispute of a closed payout changes the payout's order, and its
// customer's window where it had ended without payment. Any step reads the payout's chain.
func (m *Merchant) NeedsMore(c Command) (keys []ColdKey) {
	if n, ok := c.(laterNeeder); ok {
		return m.appendLaterParts(n.needsMore(m), c)
	}
	return m.appendLaterParts(m.appendChainOf(nil, c.spec().payout), c)
}

// appendMissing appends the order, the customer and the chain of a payout, where they are not
// in memory.
func (m *Merchant) appendMissing(keys []ColdKey, payout string) []ColdKey {
	p := m.findPayout(payout)
	if p == nil {
		return keys
	}
	add := func(kind, id string) {
		if k := (ColdKey{kind, id}); id != "" && !m.Holds(k) && !slices.Contains(keys, k) {
			keys = append(keys, k)
		}
	}
	add(ColdOrder, p.Order)
	for _, k := range appendChain(nil, p.Chain) {
		add(k.Kind, k.ID)
	}
	if p.State.GaveBack() {
		add(ColdCustomer, p.Customer.Pseudonym)
		add(ColdCustomer, p.countedAccount())
	}
	return keys
}

func (t *PayoutTerms) needs() []ColdKey {
	var keys []ColdKey
	if no := t.orderNo(); no != "" {
		keys = append(keys, ColdKey{ColdOrder, no})
	}
	keys = appendParts(keys, t.Order.parts())
	if t.Customer != nil && t.Customer.Pseudonym != "" {
		keys = append(keys, ColdKey{ColdCustomer, t.Customer.Pseudonym})
		for also := range strings.FieldsSeq(t.Customer.Also) {
			keys = append(keys, ColdKey{ColdCustomer, also})
		}
	}
	if id := t.countedAccount(); id != "" {
		keys = append(keys, ColdKey{ColdCustomer, id})
	}
	return append(appendAffected(keys, t.Replaces, ""), disputeKeys(t.Earlier)...)
}
