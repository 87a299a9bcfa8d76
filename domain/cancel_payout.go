package domain

import "slices"

// CancelPayout cancels a payout that has not been submitted to a rail.
type CancelPayout struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
	// StillUnpaid says that the customer is still owed the money.
	StillUnpaid bool `json:"still_unpaid,omitempty"`
	// Others are cancelled with it, such as the rest of its batch. If one is refused, none is cancelled.
	Others *[]string `json:"others,omitempty"`
	// Order is as in ApprovePayout, or nil if it could not be looked up.
	Order *OrderFacts `json:"-"`
}

// maxCancelledOthers is as many payouts as share a code.
const maxCancelledOthers = 200

// PayoutCancelled records a cancellation and releases what PayoutRequested reserved.
type PayoutCancelled struct {
	Payout string `json:"payout_no"`
	Money  Money  `json:"money"`
	Why    string `json:"why,omitempty"`
	// Automatic is set if nobody decided on this payout: its requester's ID went to a successor,
	// the service was closed, or a dispute found that its account is somebody else's.
	Automatic bool `json:"automatic,omitempty"`
	// StillUnpaid is as in PayoutRejected.
	StillUnpaid bool `json:"still_unpaid,omitempty"`
}

func (c CancelPayout) spec() spec {
	return spec{name: "CancelPayout", kind: ordinary, payout: c.Payout, others: Each(c.Others)}
}

func (c CancelPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if len(Each(c.Others)) > maxCancelledOthers {
		return nil, &Invalid{"others", "must have at most " + itoa(maxCancelledOthers) + " entries"}
	}
	var events []Event
	numbers, order := append([]string{c.Payout}, Each(c.Others)...), c.Order
	for i, no := range numbers {
		p, failures := m.payout(no)
		switch {
		case failures != nil:
			return refuse(c, no, failures...), nil
		case !m.actsFor(meta.Actor, p):
			return refuse(c, no, Failure{Rule: RulePermissionMissing, Name: meta.Actor.String()}), nil
		case p.State == Cancelled, slices.Contains(numbers[:i], no):
		case !p.isAhead():
			return refuse(c, no, p.wrongState()), nil
		default:
			unpaid := m.declineLeavesUnpaid(p, Cancelled, c.StillUnpaid, order)
			events = append(events, PayoutCancelled{Payout: no, Money: p.Money, Why: c.Why, StillUnpaid: unpaid})
		}
		order = nil // it is that of the first
	}
	return events, nil
}

func (e PayoutCancelled) spec() eventSpec {
	return eventSpec{"PayoutCancelled", 1, e.Payout, declare(e, EffectStop)}
}

func (e PayoutCancelled) effect() Effect { return Effect{Ends: Cancelled, Released: e.Money} }

func (e PayoutCancelled) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	m.release(p, Cancelled, meta.EffectiveAt)
	m.noteUnpaid(p, e, meta.EffectiveAt)
	m.noteDeclined(p)
}
