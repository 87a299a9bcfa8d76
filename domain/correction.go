package domain

import "slices"

// A payout that is waiting or paid cannot be replaced. A request that says why it should be takes the step
// that a person would take first, with that person's rights. Either both happen, or neither does.

// Because is a value of PayoutTerms.Because.
type Because string

// Why a request replaces a payout that is waiting or paid.
const (
	BecauseMistake     Because = "mistake"      // it is cancelled if it waits, and is never owed
	BecauseLowered     Because = "lowered"      // the owner rejects it, and pays less
	BecauseNotReceived Because = "not_received" // if it is paid, a case opens
)

// doubtedByAgent is Payout.DoubtedBy while the only complaint is one that an agent has passed on.
const doubtedByAgent = string(RoleAgent)

// correct decides a request that has Because. Its refusal is no PayoutRefused, because no stored state could
// replay that.
func (c RequestPayout) correct(m *Merchant, meta Meta) ([]Event, error) {
	first, err := c.firstStep(m, meta)
	if err != nil || slices.ContainsFunc(first, isRefusal) {
		return first, err
	}
	if first == nil {
		return c.answer(m, meta, nil)
	}
	after := m.after(first, meta)
	events, err := c.answer(after, meta, nil)
	if err != nil || events == nil {
		return nil, err
	}
	if e, refused := events[0].(PayoutRefused); refused {
		return []Event{CommandRefused{Command: CommandName(c), Failures: e.Failures, Remedy: after.remedyOfRequest(&e, c, meta)}}, nil
	}
	return append(first, events...), nil
}

// firstStep decides what happens to the replaced payout. It returns no events if the rules of any
// replacement suffice.
func (t *PayoutTerms) firstStep(m *Merchant, meta Meta) ([]Event, error) {
	if !slices.Contains([]Because{BecauseMistake, BecauseLowered, BecauseNotReceived}, t.Because) {
		return nil, &Invalid{"because", "must be mistake, lowered or not_received"}
	}
	if t.Replaces == "" {
		return nil, &Invalid{"because", "is allowed only with replaces"}
	}
	if m.chainOf(t) == nil {
		return nil, nil
	}
	switch p := m.findPayout(t.Replaces); {
	case t.Because == BecauseMistake && p.IsOpen():
		return CancelPayout{Payout: p.No}.decide(m, meta)
	case t.Because == BecauseLowered && p.IsOpen():
		return t.lower(m, p, meta)
	case t.Because == BecauseNotReceived && p.isReceived():
		return OpenDispute{Payout: p.No, Kind: DisputeNotReceived}.decide(m, meta)
	}
	return nil, nil
}

// lower gives both amounts as the reason, which the requester can read in any language.
func (t *PayoutTerms) lower(m *Merchant, p *Payout, meta Meta) ([]Event, error) {
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(RejectPayout{}, p.No, failures...), nil
	}
	if t.Money.Minor >= p.Money.Minor {
		return nil, &Invalid{"money", "must be less than the " + p.Money.String() + " that was requested"}
	}
	return RejectPayout{Payout: p.No, Why: p.Money.String() + " → " + t.Money.String()}.decide(m, meta)
}

// noteMistake folds that a payout is a mistake. If its correction has another amount, so are the earlier
// attempts to pay the wrong one.
func (m *Merchant) noteMistake(wrong, correction *Payout) {
	wrong.Mistaken = true
	if wrong.Money == correction.Money {
		return
	}
	for _, no := range wrong.chain().Payouts {
		if p := m.findPayout(no); p != nil && p.Money == wrong.Money {
			p.Mistaken = true
		}
	}
}

// after returns a preview with events applied.
func (m *Merchant) after(events []Event, meta Meta) *Merchant {
	next := m.preview()
	next.copyAccount(meta.Actor)
	for _, e := range events {
		next.try(e, meta)
	}
	return next
}

func (p *Payout) isPassedOn() bool { return p.isHeld() && p.DoubtedBy == doubtedByAgent }

func (p *Payout) isDoubtedByStaff() bool {
	return p.isHeld() && p.DoubtedBy != "" && p.DoubtedBy != SideCustomer
}

// unprovenBeside is PayoutTerms.Unproven. A plain replacement in the owner's own case keeps the result of
// earlier releases.
func (m *Merchant) unprovenBeside(t *PayoutTerms) string {
	if t.Replaces == "" {
		return ""
	}
	unproven := (*Payout).isPassedOn
	if t.Because != "" {
		unproven = (*Payout).isDoubtedByStaff
	}
	if p := m.candidateFor(t).others.newest(unproven); p != nil {
		return p.No
	}
	return ""
}

// replacedInLimits returns the chain whose place in the counts and whose age the request takes, or nil.
func (r *request) replacedInLimits() *Chain {
	if r.terms.Unproven != "" {
		return nil
	}
	return r.chain
}

// checkPassedOn keeps an agent from accepting a risk by following up a case that rests on an agent's word.
func checkPassedOn(r *request) {
	c := r.candidate
	if p := c.others.newest((*Payout).isPassedOn); p != nil && r.agent && c.followsPaid(p) {
		r.fail(atRisk(doubtDisputed, p.No))
	}
}
