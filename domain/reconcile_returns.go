package domain

import (
	"cmp"
	"slices"
)

// undelivered compares lines that do not prove that the payee got the money: the provider has
// only locked it, has given it back, or has a record that differs from the order.
func (r *reconciliation) undelivered(p *Payout, payment *numbered, paid, returned []numbered) {
	known := r.paid(p, payment, paid)
	if !allBack(paid, returned) {
		if p.State == Failed && p.Statement == "" {
			r.events = append(r.events, p.awaitReturn(r.at)...)
		}
		return
	}
	r.failed(p, returned)
	r.back[p.No] = true
	if known.returns() == 0 {
		r.note(p, returned[0])
	} else {
		r.repeatReturn(p, returned[0])
	}
	r.closeMatched(p, r.away[p.No])
}

// closeMatched closes breaks that ended when the payout's money came back.
func (r *reconciliation) closeMatched(p *Payout, breaks []string) {
	for _, id := range slices.Sorted(slices.Values(breaks)) {
		r.events = append(r.events, BreakClosed{Payout: p.No, Break: id, Resolution: ResolvedMatchedLater, Note: evidenceOf(r.c.Statement)})
	}
}

// allBack reports whether lines show a return for every payment among them.
func allBack(paid, returned []numbered) bool {
	return len(returned) > 0 && distinct(returned) >= distinct(paid)
}

// distinct counts the transfers that lines stand for: a number that is repeated is one.
func distinct(lines []numbered) (n int) {
	for i, l := range lines {
		if l.RailID == "" || !slices.ContainsFunc(lines[:i], func(before numbered) bool { return before.RailID == l.RailID }) {
			n++
		}
	}
	return n
}

// note records a return that leaves the payout as it is.
func (r *reconciliation) note(p *Payout, l numbered) {
	r.events = append(r.events, ReturnNoted{
		Payout: p.No, Money: p.Money, Rail: r.railOf(p), RailID: l.RailID, Evidence: evidenceOf(r.c.Statement), From: r.c.From, To: r.c.To,
		Entry: l.entry,
	})
}

// returned books what came back of a payout that was paid.
func (r *reconciliation) returned(p *Payout, known transfers, lines []numbered) error {
	state := Paid
	if p.State == Returned {
		state = Returned
	}
	unnumbered := 0
	lines = r.agreeing(p, lines)
	for _, l := range lines {
		t, nth := r.transferOf(l), 1
		if l.RailID == "" && l.entry == "" {
			unnumbered++
			nth = unnumbered
		}
		after := append(slices.Clip(known), t)
		switch surplus := after.surplus(p, state); {
		case known.repeats(t) >= nth, state == Returned && known.payments(p) == 1:
			if p.State == Returned || p.transfers().repeats(t) >= nth { // else this statement is the first to show it
				r.repeatReturn(p, l)
			}
			continue
		case surplus >= 0:
			r.duplicateReturned(p, l, surplus, surplus < known.surplus(p, state))
		case p.State == Paid && (p.ReturnDenied || !r.m.canReturn(p, returnedAt(r.bankDate(l), r.at))):
			r.differ(BreakStateDiffers, p, l)
			continue
		default:
			if err := r.m.recalledOrder(p); err != nil {
				return err
			}
			if p.State == Paid {
				r.sum.Resolved++
			}
			state = Returned
			r.events = append(r.events, PayoutReturned{
				Payout: p.No, Money: p.Money, Rail: r.railOf(p), RailID: l.RailID, Code: l.Code, Evidence: evidenceOf(r.c.Statement), BankDate: r.bankDate(l),
				From: r.c.From, To: r.c.To, Entry: l.entry, Cause: UsualCause(l.Code), Confirmed: l.Confirmed,
			})
		}
		known = after
	}
	if state == Returned && len(lines) > 0 {
		r.closeMatched(p, r.afterFailed[p.No])
	}
	return nil
}

// railOf is the statement's rail for a payout that was never submitted, as far as a restored ledger knows.
func (r *reconciliation) railOf(p *Payout) string { return cmp.Or(p.Rail, r.c.Rail) }

// bankDate is "" for a line without a date.
func (r *reconciliation) bankDate(l numbered) string {
	if l.BankDate != "" || l.SettledAt.IsZero() {
		return l.BankDate
	}
	return r.day(l.SettledAt)
}

// duplicateReturned records the return of a payment that was one too many; news is false where
// another channel has reported it.
func (r *reconciliation) duplicateReturned(p *Payout, l numbered, surplus int, news bool) {
	r.note(p, l)
	if len(r.twice[p.No]) == 0 && news { // whoever closed the break may have booked the duplicate as a loss
		r.differ(BreakStateDiffers, p, l)
	}
	var closed []Event
	closed, r.twice[p.No] = closeDuplicates(p, slices.Sorted(slices.Values(r.twice[p.No])), surplus, evidenceOf(r.c.Statement))
	r.events = append(r.events, closed...)
}
