package domain

import "slices"

// A purchase may have payouts under several numbers: an order can be paid before it turns out to be
// a part of another. They stay where they are, and the rules count them together.

// maxOrderParts limits the records that one decision reads for the parts of an order.
const maxOrderParts = 500

// maxAskedOrderNo leaves room for what pasting adds to a number.
const maxAskedOrderNo = 4 * MaxReferenceBytes

func (o *OrderFacts) parts() []string {
	if o == nil {
		return nil
	}
	return Each(o.Parts)
}

func (o *OrderFacts) checkParts() error {
	parts := o.parts()
	if len(parts) > maxOrderParts {
		return &Invalid{"order.parts", "must have at most " + itoa(maxOrderParts) + " numbers"}
	}
	for i, no := range parts {
		if err := checkID("order.parts", no, MaxReferenceBytes); err != nil {
			return err
		}
		if no == o.ID || slices.Contains(parts[:i], no) {
			return &Invalid{"order.parts", "must not repeat a number"}
		}
	}
	return nil
}

// purchase returns what payouts did to an order and its parts, or nil. Do not modify the result.
func (m *Merchant) purchase(no string, facts *OrderFacts) *Order {
	return m.withParts(no, facts.parts())
}

// linkedPurchase is purchase where no facts are at hand.
func (m *Merchant) linkedPurchase(no string) *Order { return m.withParts(no, m.findOrder(no).linked()) }

// linked returns a copy of Order.Linked. o may be nil.
func (o *Order) linked() []string {
	if o == nil {
		return nil
	}
	return slices.Clone(o.Linked)
}

// linkParts folds the parts that a request names into Order.Linked, on both sides.
func (m *Merchant) linkParts(no string, facts *OrderFacts) {
	for _, other := range facts.parts() {
		own, part := m.findOrder(no), m.findOrder(other)
		if own != nil && part != nil && !slices.Contains(own.Linked, other) {
			own.Linked, part.Linked = append(own.linked(), other), append(part.linked(), no)
		}
	}
}

func (m *Merchant) withParts(no string, parts []string) *Order {
	if len(parts) == 0 {
		return m.findOrder(no)
	}
	all := m.Purchase(append(slices.Clone(parts), no))
	return &all
}

// Purchase adds up the payouts and recorded refunds under the numbers of one purchase, as the rules do. The
// orders must be in memory. Total and Stated are not set, because they belong to each order's facts.
func (m *Merchant) Purchase(numbers []string) (all Order) {
	for _, no := range numbers {
		o := m.findOrder(no)
		if o == nil {
			continue
		}
		all.Count += o.Count
		all.Amount += o.Amount
		all.Refunded = min(all.Refunded+o.Refunded, MaxMinor)
		all.Undecided += o.Undecided
		all.Declined = all.Declined || o.Declined
		all.Payouts = append(all.Payouts, o.Payouts...)
		all.Unpaid = append(all.Unpaid, o.Unpaid...)
	}
	return all
}

func appendParts(keys []ColdKey, parts []string) []ColdKey {
	for _, no := range parts {
		keys = append(keys, ColdKey{ColdOrder, no})
	}
	return keys
}

// appendLaterParts appends the parts that a step after the request reads: those of the order as it
// is now, and those that the request was decided on.
func (m *Merchant) appendLaterParts(keys []ColdKey, c Command) []ColdKey {
	p := m.findPayout(c.spec().payout)
	if p == nil {
		return keys
	}
	var current []*OrderFacts
	group := []*Payout{p}
	switch c := c.(type) {
	case ConfirmSMS:
		current = Each(c.Orders)
		group, _ = m.Sharing(p)
	case CompareSMS:
		current = Each(c.Orders)
		group, _ = m.Sharing(p)
	case ApprovePayout:
		keys = appendParts(keys, c.Order.parts())
	case ClaimPayout:
		keys = appendParts(keys, c.Order.parts())
	case SubmitPayout:
		keys = appendParts(keys, c.Order.parts())
	case RetryTransfer:
		keys = appendParts(keys, c.Order.parts())
	}
	for _, facts := range current {
		keys = appendParts(keys, facts.parts())
	}
	for _, q := range group {
		if q.Basis != nil {
			keys = appendParts(keys, q.Basis.Order.parts())
		}
	}
	return keys
}
