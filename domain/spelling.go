package domain

import (
	"slices"
	"strings"
)

// People retype a reference in any letter case, but some providers give two transfers references that
// differ only in case. The ledger cannot tell which it is, so it neither books a new spelling nor takes
// it for a repeat: it refuses it.

// spellingsID names the record that lists the spellings of a booking's reference; "" unless the booking
// is an entry of the wallet. All kinds of entry share it, because a reversal finds the debits of its
// top-up by their reference.
func spellingsID(booking string) string {
	what, reference, _ := strings.Cut(booking, "\x00")
	if what == bookedRefund || strings.HasPrefix(what, bookedReversal) {
		return ""
	}
	return bookingID(bookedSpellings, strings.ToUpper(reference))
}

// noteSpelling adds the reference of a new booking to its spellings.
func (m *Merchant) noteSpelling(booking, reference string) {
	id := spellingsID(booking)
	if id == "" {
		return
	}
	b := m.findBooking(id)
	if b == nil {
		b = &Booking{Revision: m.Rev}
		m.addBooking(id, b)
	}
	if !slices.Contains(b.Spellings, reference) {
		b.Spellings = append(slices.Clip(b.Spellings), reference)
	}
	m.idle(ColdBooking, id, &b.resident)
}

// otherSpelling returns the booked reference that stops a new booking; "" if none does.
func (m *Merchant) otherSpelling(booking string) string {
	b := m.findBooking(spellingsID(booking))
	if b == nil {
		return ""
	}
	what, reference, _ := strings.Cut(booking, "\x00")
	_, isOpenBreak := m.Breaks[reference]
	isNew := !slices.Contains(b.Spellings, reference) // older logs may have several
	for _, other := range b.Spellings {
		if isOpenBreak && m.hasSettledBreak(other) { // two statements' IDs may differ only in case
			continue
		}
		if isNew || m.findBooking(bookingID(what, other)) != nil {
			return other
		}
	}
	return ""
}

// hasSettledBreak reports whether an entry was booked for a break with this ID.
func (m *Merchant) hasSettledBreak(id string) bool {
	return slices.ContainsFunc([]string{bookedDebit, bookedCredit}, func(what string) bool {
		b := m.findBooking(bookingID(what, id))
		return b != nil && b.Break != nil
	})
}
