package orders

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Files come in any sequence, and most have no dates that would tell it. These rules keep a file from moving an
// order backwards, and from losing a refund that another file has shown.

// progress ranks the states through which an order only moves forward. It is 0 for any other.
func progress(state string) int {
	return 1 + slices.Index([]string{domain.OrderBeforePayment, domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted}, state)
}

// reached is the least progress that an order in a state has made.
func reached(state string) int {
	switch state {
	case domain.OrderRefundOpen, domain.OrderCancelling, domain.OrderCancelled, domain.OrderRefunded:
		return progress(domain.OrderPaid)
	}
	return progress(state)
}

// failedPayment matches the words for an unpaid order that can also follow a payment, which then has bounced.
var failedPayment = regexp.MustCompile(`(?i)fail|declined|失[败敗]`)

// keepingProgress returns p, or a copy if p is an undated row from before known, which may be nil: it has an earlier
// state or a lower refund. Such a row can limit the order, because an order's items need not move together, but it
// never leaves more to pay. If its earlier state comes with another customer or account, the order is blocked.
// A failed payment stops the order, because nothing shows whether it came before the stored state or after it.
func (b *batch) keepingProgress(p *Patch, known *record) (_ *Patch, outdated bool) {
	undatedRow := p.keeps("changed_at") && !dated(&p.Facts) && !p.Correction
	if known == nil || !undatedRow {
		return p, false
	}
	state := b.read(p.Facts.State)
	failed := state == domain.OrderBeforePayment && failedPayment.MatchString(p.Facts.State)
	earlier := !p.keeps("state") && !failed && progress(state) > 0 && progress(state) < reached(b.read(known.State))
	lowerRefund := !p.keeps("refunded") && len(p.Refunds) == 0 && p.Facts.Refunded.Minor < known.Refunded.Minor
	if !earlier && !lowerRefund {
		return p, false
	}
	own := *p
	own.Keep = slices.Clone(p.Keep)
	total := p.Facts.Total.Minor
	if p.TotalAfterRefunds {
		total += p.Facts.Refunded.Minor
	}
	explainsTotal := total-p.Facts.Refunded.Minor == known.left() // which came after this refund
	if earlier && state == domain.OrderBeforePayment || total > known.Total.Minor && !explainsTotal {
		own.Keep = append(own.Keep, "total")
	}
	if !earlier {
		return &own, false
	}
	own.Keep = append(own.Keep, "state", "other_numbers", "tracking_numbers")
	if disputed := p.otherParties(known); disputed != nil {
		own.Keep, own.Unreadable = append(own.Keep, "customer", "payee"), slices.Concat(p.Unreadable, disputed)
	}
	return &own, true
}

// keepingRefundedTotal returns p, or a copy if p gives a refunded order a total of 0: some exports reset what was paid
// once all of it has gone back. The stored total then counts as refunded, so nothing more is left to pay.
func (b *batch) keepingRefundedTotal(p *Patch, stored *record) *Patch {
	if stored == nil || p.Facts.Total.Minor > 0 || p.keeps("total") || p.keeps("state") {
		return p
	}
	addsBack := p.lacksRefunds() || p.TotalAfterRefunds && p.Facts.Refunded.Minor > 0
	next := record{OrderFacts: p.Facts}
	b.followShipment(&next, stored)
	if addsBack || b.read(next.State) != domain.OrderRefunded || p.Facts.Total.Currency != stored.Total.Currency {
		return p
	}
	own := *p
	own.Keep = slices.DeleteFunc(slices.Clone(p.Keep), func(fact string) bool { return fact == "refunded" })
	own.Facts.Total, own.Facts.Refunded, own.TotalAfterRefunds = stored.Total, stored.Total, false
	own.Facts.Refunded.Minor = max(stored.Total.Minor, p.Facts.Refunded.Minor)
	return &own
}

// otherParties names the customer and the account of known that p would replace.
func (p *Patch) otherParties(known *record) (facts []string) {
	note := func(fact, was, is string) {
		if !p.keeps(fact) && is != "" && difference(was, is) == domain.PayeeReplaced {
			facts = append(facts, fact)
		}
	}
	note("customer", known.Customer, p.Facts.Customer)
	note("payee", known.Payee, p.Facts.Payee)
	return facts
}

// withFirstPayment returns p, or a copy whose total counts although its refunds are unknown. An unpaid order has no
// total to defend: exports give it as 0. stored may be nil.
func (b *batch) withFirstPayment(p *Patch, stored *record) *Patch {
	if stored == nil || !p.lacksRefunds() || b.read(stored.State) != domain.OrderBeforePayment {
		return p
	}
	own := *p
	own.TotalAfterRefunds = false
	return &own
}

// awaitedOrder is what the block of a placeholder lacks, if its refunds were read without fault.
const awaitedOrder = "order"

// hidesRefunds reports whether a blocked order, or part, may have more refunds than it shows.
func (r *record) hidesRefunds() bool {
	return r.Block != nil && !slices.Equal(r.Block.Facts, []string{awaitedOrder})
}

// withEarlyRefunds returns p, or a copy for an order whose refunds come before the order itself. Until it comes, they
// wait in its placeholder. shown may be nil.
func (p *Patch) withEarlyRefunds(shown *record) *Patch {
	if shown.unreported().unblocked() != nil {
		return p
	}
	own := *p
	if p.keeps("total") && len(p.Refunds) > 0 {
		own.Unreadable = append(slices.Clone(p.Unreadable), awaitedOrder)
	}
	if shown.isPlaceholder() && len(shown.Refunds) > 0 {
		own.Refunds = maps.Clone(shown.Refunds)
		maps.Copy(own.Refunds, p.Refunds)
	}
	return &own
}

// left is what remains of a total after its refunds.
func (r *record) left() int64 { return r.Total.Minor - r.Refunded.Minor }

// showsUnknownRefund reports whether a total after refunds is below what the stored ones leave. A higher one is from
// an earlier file. next is the order after the patch: if its state is a refund or the end, that says enough.
func (b *batch) showsUnknownRefund(p *Patch, stored, next *record) bool {
	if stored == nil || !p.lacksRefunds() || b.stage(next.State) >= refunded {
		return false
	}
	left := stored.left()
	if was := stored.Uncorrected; was != nil { // the file may only repeat what a person has corrected
		left = min(left, was.Total.Minor-was.Refunded.Minor)
	}
	return p.Facts.Total.Minor < left
}

// blockWithRefund is blockAfter with the block for a refund whose amount is unknown. An earlier file with the
// refund column must not lift that one, so it lasts until the order's amounts account for the refund.
func (b *batch) blockWithRefund(p *Patch, shown, stored, next *record) *block {
	after := b.blockAfter(p, shown)
	was := cmp.Or(cmp.Or(shown, next).Block, &block{})
	left := was.Left
	if left != nil && (after == nil || !slices.Contains(after.Facts, "refunded")) {
		current := !p.Facts.FetchedAt.IsZero() || stored != nil && b.newer(&p.Facts, &stored.OrderFacts)
		if p.Correction || next.left() <= *left || current && !p.OmitsRefund {
			left = nil
		}
	}
	waits := &block{Facts: []string{"refunded"}, ByStaff: was.ByStaff}
	if b.showsUnknownRefund(p, stored, next) {
		b.done.RefundMissing = append(b.done.RefundMissing, p.Facts.ID)
		waits.ByStaff = b.Staff != "" && (left == nil || was.ByStaff)
		left = new(min(p.Facts.Total.Minor, *cmp.Or(left, &p.Facts.Total.Minor)))
	}
	if left == nil {
		return after
	}
	after = joinBlocks(waits, after)
	after.Left = left
	return after
}

// checkCorrection refuses a change by hand that leaves more refunded than was paid. It lets a person change the rest
// of an order that a file has left so. stored may be nil.
func (p *Patch) checkCorrection(stored, next *record) error {
	sameAmounts := stored != nil && next.Total == stored.Total && next.Refunded.Minor == stored.Refunded.Minor
	if !p.Correction || sameAmounts || next.left() >= 0 {
		return nil
	}
	why := fmt.Sprintf("order %s would have %s refunded of a total of %s; give the total before refunds", next.ID, next.Refunded.Amount(), next.Total.Amount())
	return &domain.Invalid{Field: "refunded", Why: why}
}
