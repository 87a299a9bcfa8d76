package domain

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// LostOrderAwaited records that a lost payout was booked without its order. Until LostOrderNamed,
// a request for its amount may repeat it, and needs an approval unless its order is newer.
type LostOrderAwaited struct {
	Payout string `json:"payout_no"`
	Money  Money  `json:"money"`
}

// LostOrderNamed records the order of a lost payout that was booked without one. The payout counts
// for that order from now on.
type LostOrderNamed struct {
	Payout  string      `json:"payout_no"`
	Money   Money       `json:"money"` // less what disputes have recovered
	OrderNo string      `json:"order_no"`
	Order   *OrderFacts `json:"order,omitempty"`
	Reason  string      `json:"reason,omitempty"` // if absent, any further payout for the order is a suspected duplicate
}

// Orderless is a lost payout that awaits its order.
type Orderless struct {
	Amount   int64     // minor units
	Customer string    // pseudonym; "" if unknown
	BookedAt time.Time `json:",omitzero"`
	LostAt   time.Time `json:",omitzero"`  // of the restore, or else of the booking; its order is no newer
	Checked  bool      `json:",omitempty"` // see CheckGap.Manual
}

// nameOrder decides BookLostPayout for a payout that awaits its order.
func (c BookLostPayout) nameOrder(m *Merchant, p *Payout, meta *Meta) []Event {
	terms := c.terms()
	if terms.orderNo() == "" {
		return nil
	}
	named := LostOrderNamed{Payout: p.No, Money: Money{p.Money.Minor - p.Recovered, p.Money.Currency}, OrderNo: terms.orderNo(), Order: c.Order}
	if reason := cmp.Or(c.Reason, p.Reason); reason != reasonUnknown {
		named.Reason = reason
	}
	if p.State != Paid || p.Promise != nil {
		return []Event{named}
	}
	return append([]Event{named}, c.replaceRepeated(m, meta)...)
}

// replaceRepeated links a lost payout to the unpaid one that it evidently replaced. Otherwise that
// one would be listed after the restore, and be paid a second time.
func (c BookLostPayout) replaceRepeated(m *Merchant, meta *Meta) []Event {
	terms := c.terms()
	terms.AdditionalTo = c.AdditionalTo
	unpaid := cmp.Or(m.repeated(&terms, meta.EffectiveAt), m.waitingInPlaceOf(&terms))
	if named := m.findPayout(c.Replaces); named != nil {
		promise := m.PromiseOf(named)
		if promise.owes(meta.EffectiveAt) && terms.mayJoin(promise) {
			unpaid = promise.representative()
		}
	}
	if unpaid == nil || unpaid.atRail() { // that one is not paid again without an approver
		return nil
	}
	return []Event{m.lastOfChain(unpaid).replacedBy(c.Payout)}
}

// waitingInPlaceOf returns a replacement that waits to pay what a lost payout has paid, or nil.
func (m *Merchant) waitingInPlaceOf(lost *PayoutTerms) *Payout {
	for _, promise := range m.promisesOn(m.findOrder(lost.orderNo())) {
		waiting := promise.newest((*Payout).isAhead)
		if waiting == nil || waiting.Chain == nil || !promise.predatesGap() {
			continue
		}
		if lost.mayJoin(promise) && m.repeats(lost, promise) {
			return waiting
		}
	}
	return nil
}

// requestedWithoutKnowing returns the payouts of a lost one's purchase that were requested while it had no
// order. Even a request that named it could not know what it was for.
func (m *Merchant) requestedWithoutKnowing(lost *Payout) (all []rival) {
	for _, promise := range m.promisesOn(m.linkedPurchase(lost.Order)) {
		for _, p := range promise.payouts {
			if p.requestedAfter(lost) {
				all = append(all, rival{p, riskLost})
			}
		}
	}
	return all
}

// requestedAfter is false for a lost payout, because the order of bookings is not that of the requests.
func (p *Payout) requestedAfter(booked *Payout) bool { return p.Began > booked.Began && !p.WasLost() }

func (s *Subject) knownAs(pseudonym string) bool {
	return s.Pseudonym == pseudonym || slices.Contains(strings.Fields(s.Also), pseudonym)
}

func (m *Merchant) forgetOrderless(no string) {
	if delete(m.Orderless, no); len(m.Orderless) == 0 {
		m.Orderless = nil // as a snapshot restores it
	}
}

func (e LostOrderAwaited) spec() eventSpec { return eventSpec{"LostOrderAwaited", 1, e.Payout, none} }
func (e LostOrderNamed) spec() eventSpec   { return eventSpec{"LostOrderNamed", 1, e.Payout, none} }

func (e LostOrderAwaited) apply(m *Merchant, meta Meta) {
	if m.Orderless == nil {
		m.Orderless = map[string]Orderless{}
	}
	m.Orderless[e.Payout] = Orderless{
		Amount: e.Money.Minor, Customer: m.findPayout(e.Payout).Customer.Pseudonym,
		BookedAt: meta.EffectiveAt, LostAt: cmp.Or(m.UnreadGap.RestoredAt, meta.EffectiveAt),
	}
}

func (e LostOrderNamed) apply(m *Merchant, _ Meta) {
	m.forgetOrderless(e.Payout)
	p, o := m.findPayout(e.Payout), m.order(e.OrderNo)
	p.Order, p.Reason = e.OrderNo, cmp.Or(e.Reason, p.Reason)
	o.Count++
	o.Undecided++
	o.Amount += e.Money.Minor
	o.Payouts = append(o.Payouts, OrderPayout{Payout: p.No, Reason: e.Reason, Lost: true, Amount: e.Money.Minor})
	o.state(e.Order)
	m.idle(ColdPayout, p.No, &p.resident)
	if o.Open == 0 {
		m.idle(ColdOrder, p.Order, &o.resident)
	}
}
