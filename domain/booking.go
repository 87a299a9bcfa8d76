package domain

// Booking remembers what was booked under a reference: a bank's line, a bill or a
// refund counts once, whoever reports it again, under whichever key, however much later.
type Booking struct {
	Minor    int64  // of the money; 0 where none is named
	Revision int64  // of the event that booked it
	Category string `json:",omitempty"` // of an adjustment
	Break    *Break `json:",omitempty"` // that was open under the reference, as it was before
	// Spellings is all that a record of spellingsID has.
	Spellings []string `json:",omitempty"`
	resident           // cache bookkeeping
}

// What a reference can be of. Each has references of its own: what a debit takes back
// may have the number of the credit.
const (
	bookedCredit   = "credit"
	bookedDebit    = "debit"
	bookedReversal = "reversal" // of a top-up
	bookedArrears  = "arrears"
	bookedPayment  = "payment" // of arrears
	bookedRefund   = "refund"  // of one order

	bookedSpellings = "spellings" // no entry: see spellingsID
)

// bookingID names a booking; "" where there is no reference. No part of it can hold the
// character between them.
func bookingID(what, reference string) string {
	if reference == "" {
		return ""
	}
	return what + "\x00" + reference
}

// ofOrder is the reference of a refund among those of its merchant.
func ofOrder(order, reference string) string {
	if order == "" || reference == "" {
		return ""
	}
	return order + "\x00" + reference
}

// bookingOf is the booking that a command asks for, with its reference and money; id is
// "" for none.
func bookingOf(c Command) (id, reference string, money Money) {
	if b, ok := c.(booker); ok {
		return b.booking()
	}
	return "", "", Money{}
}

// bookedBy names the booking that an event is; "" for none.
func bookedBy(e Event) string {
	if b, ok := e.(bookedEvent); ok {
		return b.booked()
	}
	return ""
}

// Booked is the revision of the event that booked a command's reference the first time,
// for the same money: that event is the answer, and there is nothing to add.
func (m *Merchant) Booked(c Command) (revision int64, ok bool) {
	if _, corrects := c.(CorrectRefund); corrects {
		return 0, false // a later correction may change the amount, so this one's key must be stored
	}
	id, _, money := bookingOf(c)
	if b := m.findBooking(id); b != nil && b.Minor == money.Minor {
		return b.Revision, true
	}
	return 0, false
}

// booked decides a command whose reference is booked already, in any letter case.
func (m *Merchant) booked(c Command) (events []Event, known bool) {
	id, reference, money := bookingOf(c)
	b := m.findBooking(id)
	switch {
	case b == nil:
		if other := m.otherSpelling(id); other != "" {
			return refuse(c, "", Failure{Rule: RuleReferenceCaseDiffers, Name: other}), true
		}
		return nil, false
	case b.Minor == money.Minor:
		return nil, true
	}
	return refuse(c, "", b.differs(reference, money)), true
}

// differs is the failure of a command that names another amount than the booked one.
func (b *Booking) differs(reference string, money Money) Failure {
	return Failure{
		Rule: RuleReferenceBooked, Name: reference, Unit: string(money.Currency),
		Used: Money{b.Minor, money.Currency}.Amount(), Asked: money.Amount(),
	}
}

// book remembers a reference. The first event that has it keeps it: older logs hold some
// that were booked again.
func (m *Merchant) book(what, reference string, minor int64) {
	id := bookingID(what, reference)
	if id == "" || m.findBooking(id) != nil {
		return
	}
	b := &Booking{Minor: minor, Revision: m.Rev}
	if what == bookedCredit || what == bookedDebit {
		b.Break = m.withdrawSettlement(reference)
	}
	m.addBooking(id, b)
	m.idle(ColdBooking, id, &b.resident)
	m.noteSpelling(id, reference)
}
