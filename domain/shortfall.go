package domain

import (
	"cmp"
	"slices"
)

// Upholding a complaint of too small an amount admits a debt that no payout has. It stays with the case
// until the rest is paid, or a person closes it.

// Shortfall is what an underpaid case asks for. A value is never changed.
type Shortfall struct {
	Dispute string
	Order   string
	Claimed int64 // what was missing, in minor units; 0 if no complaint names an amount
	Since   int64 // revision of the complaint
	// FollowUp is the payout that the outcome links. It counts even if it is older than the complaint.
	FollowUp string `json:",omitempty"`
}

// DisputeSettled records that nothing more is owed for an underpaid case that was upheld with rest_owed.
// The rest was paid, here or elsewhere, or a person decided not to pay it, or a later case took its place.
type DisputeSettled struct {
	Dispute  string `json:"dispute"`
	Payout   string `json:"payout_no"`
	FollowUp string `json:"follow_up,omitempty"` // the payout that completed the rest
	RestPaid *Money `json:"rest_paid,omitempty"` // by that payout and any before it
	Why      string `json:"why,omitempty"`       // the person's reason, never shown to the customer
	// PaidElsewhere has the numbers of the records that a person says have paid the rest outside the ledger.
	PaidElsewhere *[]string `json:"paid_elsewhere,omitempty"`
	OrderNo       string    `json:"order_no,omitempty"` // of those records
}

// noteShortfall folds a complaint before its side becomes a party. The first amount from outside counts, or
// else the merchant's own.
func (m *Merchant) noteShortfall(k *Case, side string, claimed *Money) {
	if k.Kind != DisputeUnderpaid {
		return
	}
	s := *cmp.Or(k.Shortfall, &Shortfall{Dispute: k.ID, Order: k.Order, Since: m.Rev})
	takesOver := !k.External && side != SideMerchant
	counts := s.Claimed == 0 || takesOver
	if claimed != nil && counts {
		s.Claimed = claimed.Minor
	}
	k.Shortfall = &s
}

// linking returns the shortfall with the follow-up of its case's outcome.
func (s Shortfall) linking(followUp string) *Shortfall {
	s.FollowUp = followUp
	return &s
}

// disputedPromise is the promise that a shortfall is about. That of a refused request has paid nothing.
func (m *Merchant) disputedPromise(s *Shortfall) (*Payout, Promise) {
	no := PayoutOfDispute(s.Dispute)
	disputed := cmp.Or(m.findPayout(no), &Payout{No: no})
	return disputed, m.PromiseOf(disputed)
}

// isPaidBy reports whether a payout of another promise than the disputed one is known to be for the rest.
func (s *Shortfall) isPaidBy(p *Payout, promise, disputed Promise) bool {
	return promise.includes(s.FollowUp) || p.Began >= s.Since && promise.names(disputed)
}

// paidToward adds up what has reached the customer for the rest: on top of the disputed payout, or in its
// place and beyond its amount.
func (m *Merchant) paidToward(s *Shortfall) (paid Money, enough bool) {
	paid, _ = m.partsPaid(s)
	return paid, paid.Minor > 0 && paid.Minor >= s.Claimed
}

// partsPaid returns the sum of paidToward, and those of its payouts that came on top.
func (m *Merchant) partsPaid(s *Shortfall) (paid Money, onTop []string) {
	paid.Currency = m.Profile.Currency
	for _, promise := range m.promisesNear(s) {
		p := promise.newest((*Payout).isHeld)
		if p == nil {
			continue
		}
		part, isOnTop := m.partOfRest(s, p, promise)
		paid.Minor += part
		if isOnTop {
			onTop = append(onTop, p.No)
		}
	}
	return paid, onTop
}

// promisesNear returns the promises that may pay a rest.
func (m *Merchant) promisesNear(s *Shortfall) []Promise {
	promises := m.promisesOn(m.linkedPurchase(s.Order))
	isLinked := func(pr Promise) bool { return pr.includes(s.FollowUp) }
	if linked := m.findPayout(s.FollowUp); linked != nil && !slices.ContainsFunc(promises, isLinked) {
		promises = append(promises, m.PromiseOf(linked)) // a refused request may have had the wrong order
	}
	return promises
}

// partOfRest returns how much of a promise's payout is for a rest.
func (m *Merchant) partOfRest(s *Shortfall, p *Payout, promise Promise) (minor int64, onTop bool) {
	disputed, own := m.disputedPromise(s)
	switch {
	case promise.includes(disputed.No):
		if p.Began >= s.Since || promise.includes(s.FollowUp) {
			return max(0, p.Money.Minor-disputed.Money.Minor), false
		}
	case s.isPaidBy(p, promise, own):
		return p.Money.Minor, true
	}
	return 0, false
}

// declarePartsPaid adds to AdditionalTo what was paid toward a rest that the request pays more of. Within what
// is still missing, it cannot be a duplicate of those.
func (t *PayoutTerms) declarePartsPaid(m *Merchant) {
	for _, named := range Each(t.declared()) {
		s := m.owedFor(named)
		if s == nil || t.Entry == EntryAutomated {
			continue
		}
		paid, parts := m.partsPaid(s)
		for _, no := range parts {
			if t.Money.Minor <= s.Claimed-paid.Minor && !t.confirms(no) && len(Each(t.AdditionalTo)) < MaxAdditionalTo {
				t.AdditionalTo = Several(append(slices.Clone(Each(t.AdditionalTo)), no))
			}
		}
	}
}

// RestOwed reports whether an upheld case has left a rest of a payout to pay, and how much of that is still
// missing. The amount is 0 if no complaint named one. Call it within [Merchant.WithRecords].
func (m *Merchant) RestOwed(payoutNo string) (missing Money, owed bool) {
	s := m.owedFor(payoutNo)
	if s == nil {
		return Money{}, false
	}
	paid, _ := m.paidToward(s)
	return Money{max(0, s.Claimed-paid.Minor), paid.Currency}, true
}

// PayoutsTowardRest returns the payouts that would lower what [Merchant.RestOwed] reports if they were paid, and
// by how many minor units. Call it within [Merchant.WithRecords].
func (m *Merchant) PayoutsTowardRest(payoutNo string) map[string]int64 {
	s := m.owedFor(payoutNo)
	if s == nil {
		return nil
	}
	parts := map[string]int64{}
	for _, promise := range m.promisesNear(s) {
		for _, p := range promise.payouts {
			if part, _ := m.partOfRest(s, p, promise); part > 0 && !promise.has((*Payout).isHeld) {
				parts[p.No] = part
			}
		}
	}
	return parts
}

// restAfter returns RestOwed and RestPaid of an outcome. k may be nil.
func (m *Merchant) restAfter(k *Case, e *DisputeResolved) (owed bool, paid *Money) {
	if !e.upholdsShortfall(k) {
		return false, nil
	}
	sum, enough := m.paidToward(k.Shortfall.linking(e.FollowUp))
	if sum.Minor > 0 {
		paid = &sum
	}
	return !enough, paid
}

func (e *DisputeResolved) upholdsShortfall(k *Case) bool {
	return k != nil && k.Kind == DisputeUnderpaid && k.Shortfall != nil && e.Outcome == DisputeUpheld
}

// owedFor returns what a case about a payout number has left to pay, or nil.
func (m *Merchant) owedFor(no string) *Shortfall {
	if d := m.findDisputes(no); d != nil {
		return d.Owed
	}
	return nil
}

// superseding returns an outcome, after the end of the earlier debt that it decides again.
func (m *Merchant) superseding(e DisputeResolved) []Event {
	earlier := m.owedFor(e.Payout)
	if earlier == nil || !e.upholdsShortfall(m.openCase(e.Payout)) {
		return []Event{e}
	}
	return []Event{DisputeSettled{Dispute: earlier.Dispute, Payout: e.Payout}, e}
}

// closeShortfall ignores a case for which nothing is owed.
func (m *Merchant) closeShortfall(id, why string) []Event {
	no := PayoutOfDispute(id)
	if owed := m.owedFor(no); owed == nil || owed.Dispute != id {
		return nil
	}
	return []Event{DisputeSettled{Dispute: id, Payout: no, Why: why}}
}

// waitingToward names a payout toward a case's rest that can still be cancelled. Closing the rest would not stop it.
func (m *Merchant) waitingToward(id string) []Failure {
	s := m.owedFor(PayoutOfDispute(id))
	if s == nil || s.Dispute != id {
		return nil
	}
	_, disputed := m.disputedPromise(s)
	for _, promise := range m.promisesOn(m.linkedPurchase(s.Order)) {
		if p := promise.newest((*Payout).isAhead); p != nil && s.isPaidBy(p, promise, disputed) {
			return []Failure{forbidden("waiting", p.No)}
		}
	}
	return nil
}

// restsOf returns the payouts whose rest a payout may pay.
func (m *Merchant) restsOf(p *Payout) []string {
	numbers := append(slices.Clone(Each(p.AdditionalTo)), p.No)
	if d := m.findDisputes(p.No); d != nil && d.Settles != "" {
		numbers = append(numbers, PayoutOfDispute(d.Settles))
	}
	return numbers
}

// settleShortfalls ends the debts that a payment of the promise completes.
func (s *settlement) settleShortfalls(promise Promise) {
	paid := promise.newest((*Payout).isHeld)
	if paid == nil || s.was(paid).isHeld() {
		return
	}
	for _, p := range promise.payouts {
		for _, no := range s.after.restsOf(p) {
			owed := s.after.owedFor(no)
			if owed == nil {
				continue
			}
			if sum, enough := s.after.paidToward(owed); enough {
				s.record(DisputeSettled{Dispute: owed.Dispute, Payout: no, FollowUp: paid.No, RestPaid: &sum})
			}
		}
	}
}

func (e DisputeSettled) spec() eventSpec { return eventSpec{"DisputeSettled", 1, e.Payout, none} }

func (e DisputeSettled) apply(m *Merchant, _ Meta) {
	d := m.changeDisputes(e.Payout)
	d.Owed = nil
	m.useRecords(e)
	if e.FollowUp == "" && d.Upheld != nil {
		d.setUpheld(Upheld{Lost: d.Upheld.Lost})
	}
}
