package domain

import (
	"slices"
	"strings"
)

// Needs names the records that a command is likely to read. For a decision it is a hint, which saves
// [Merchant.WithRecords] further attempts. For a RequestPayout, Needs and NeedsMore name all that its
// decision reads.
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

// NeedsMore names what a command reads besides, given the records that are in memory: its payout's
// order, promise and rivals, and its customer's window where it had ended without payment. Those records
// may lead to further ones, so ask again after loading any.
func (m *Merchant) NeedsMore(c Command) (keys []ColdKey) {
	if n, ok := c.(laterNeeder); ok {
		return m.appendLaterParts(n.needsMore(m), c)
	}
	if p := m.findPayout(c.spec().payout); p != nil {
		keys = m.appendRelated(keys, p)
	}
	return m.appendLaterParts(keys, c)
}

// appendPromiseOf appends the keys of the payouts of a payout's promise, once that is in memory.
func (m *Merchant) appendPromiseOf(keys []ColdKey, payout string) []ColdKey {
	if p := m.findPayout(payout); p != nil {
		return appendPromise(keys, p)
	}
	return keys
}

func appendPromise(keys []ColdKey, p *Payout) []ColdKey {
	for _, no := range Each(p.Promise) {
		keys = append(keys, ColdKey{ColdPayout, no})
	}
	return keys
}

// appendPayoutsOn appends the keys of the promises on an order, once that is in memory.
func (m *Merchant) appendPayoutsOn(keys []ColdKey, orderNo string) []ColdKey {
	for no := range m.findOrder(orderNo).numbers() {
		keys = m.appendPromiseOf(append(keys, ColdKey{ColdPayout, no}), no)
	}
	return keys
}

// appendRelated appends the keys of the other payouts that the rules compare a payout with.
func (m *Merchant) appendRelated(keys []ColdKey, p *Payout) []ColdKey {
	keys = appendPromise(keys, p)
	o := m.findOrder(p.Order)
	if o.hasOnly(p) {
		return keys
	}
	for _, part := range o.linked() {
		keys = m.appendPayoutsOn(append(keys, ColdKey{ColdOrder, part}), part)
	}
	return m.appendPayoutsOn(keys, p.Order)
}

// appendMissing appends the order, the customer and the related payouts of a payout, where they are not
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
	for _, k := range m.appendRelated(nil, p) {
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
