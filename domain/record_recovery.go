package domain

import (
	"slices"
	"time"
)

// RecordRecovery records that money of a paid payout was paid back, and credits the wallet. It opens
// and upholds a case at once, so the recovery is listed and corrected like any other. If the
// payout has an overpayment, the money repays that instead. A break that shows the money is closed.
//
// If only an account statement shows a payout as returned, the command says who sent that money. Unless
// it was the provider, the return is taken back first.
type RecordRecovery struct {
	Payout        string `json:"payout_no"`
	Money         Money  `json:"money"`
	RepaidBy      string `json:"repaid_by,omitempty"`      // customer (the default), account_holder, staff or provider
	BankReference string `json:"bank_reference,omitempty"` // the bank's reference of the repayment
	Why           string `json:"why,omitempty"`            // internal note, never shown to the customer
}

func (c RecordRecovery) spec() spec {
	return spec{name: "RecordRecovery", kind: ordinary, payout: c.Payout}
}

func (c RecordRecovery) needs() []ColdKey { return disputeKeys(c.Payout) }

func (c RecordRecovery) needsMore(m *Merchant) []ColdKey {
	if m.findPayout(c.Payout) == nil {
		return nil
	}
	return append(m.appendMissing(nil, c.Payout), ColdKey{ColdBooking, bookingID(bookedCredit, m.nextDispute(c.Payout))})
}

func (c RecordRecovery) decide(m *Merchant, meta Meta) ([]Event, error) {
	id := m.nextDispute(c.Payout)
	resolve := ResolveDispute{
		Dispute: id, Payout: c.Payout, Outcome: DisputeUpheld, Recovered: &c.Money, Why: c.Why, RepaidBy: c.RepaidBy, BankReference: c.BankReference,
	}
	if resolve.RepaidBy == "" {
		resolve.RepaidBy = SideCustomer
	}
	if err := resolve.check(m.Profile.Currency); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.payout(c.Payout)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case p.State == Returned && p.Delivery == DeliveryCredited:
		return c.explainCredit(m, p, meta)
	case p.State != Paid:
		return refuse(c, c.Payout, p.wrongState()), nil
	case m.overpaid(p) > 0:
		return c.repayOverpayment(m, p)
	case m.openCase(c.Payout) != nil: // its complaint still needs an answer
		return nil, &Invalid{"payout_no", "has an open dispute: enter the amount when you resolve it"}
	}
	// After a restore, the credit of a lost case may have been booked again without it.
	if b := m.findBooking(bookingID(bookedCredit, id)); b != nil && !b.reversed() {
		return refuse(c, c.Payout, b.differs(id, c.Money)), nil
	}
	events, err := resolve.recover(m, p)
	if err != nil {
		return nil, err
	}
	opened := DisputeOpened{Dispute: id, Payout: c.Payout, AnswerBy: DisputeDeadline(time.Time{}, meta.EffectiveAt), Side: SidePlatform}
	return append([]Event{opened}, events...), nil
}

// explainCredit decides the command for a credit that was booked as a return.
func (c RecordRecovery) explainCredit(m *Merchant, p *Payout, meta Meta) ([]Event, error) {
	if c.Money != p.Money {
		return nil, &Invalid{"money", "must be the " + p.Money.String() + " that the statement shows"}
	}
	if m.openCase(p.No) != nil && c.RepaidBy != repaidByProvider {
		return nil, &Invalid{"payout_no", "has an open dispute: resolve it without an amount, and then record who sent the money"}
	}
	if c.RepaidBy == repaidByProvider {
		return []Event{ReturnNoted{Payout: p.No, Money: p.Money, Rail: p.Rail, Evidence: "the bank returned it", SenderOnly: true}}, nil
	}
	reversed := ReturnReversed{Payout: p.No, Money: p.Money, Rail: p.Rail, Evidence: "the credit was a repayment"}
	paid := m.preview()
	paid.try(reversed, meta)
	events, err := c.decide(paid, meta)
	if err != nil || slices.ContainsFunc(events, isRefusal) {
		return events, err
	}
	return append([]Event{reversed}, events...), nil
}

func isRefusal(e Event) bool {
	_, refused := e.(CommandRefused)
	return refused
}

// nextDispute is the ID of the next case about a payout number.
func (m *Merchant) nextDispute(no string) string {
	n := 1
	if d := m.findDisputes(no); d != nil {
		n += d.Count
	}
	return DisputeID(no, n)
}
