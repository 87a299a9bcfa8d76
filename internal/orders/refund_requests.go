package orders

import (
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// refundKind says whether a stored refund is known to have been paid.
type refundKind string

const (
	refundPaid      refundKind = "paid"
	refundRequested refundKind = "requested" // it may include a request that was still open
)

// refundKind judges a stored refund. Releases up to 0.12.0 stored an open request as refunded, and took an unshipped
// order with one for refunded. An unknown status can also turn out to mean a request, once the policy maps it.
func (b *batch) refundKind(r *record) refundKind {
	mappedToOpen := strings.HasPrefix(r.State, types.RefundStatusPrefix) && b.read(r.State) == domain.OrderRefundOpen
	switch {
	case r.Uncorrected != nil && r.Uncorrected.Refunded != r.Refunded: // a person has entered it
		return refundPaid
	case mappedToOpen:
		return refundRequested
	case r.RefundKind != "":
		return r.RefundKind
	case r.State == domain.OrderRefundOpen, r.State == domain.OrderRefundedUnshipped:
		return refundRequested
	}
	return refundPaid
}

// withoutClosedRequests returns a stored order, which may be nil, with the kind of its refund, and without requests
// that p shows as closed. That is the only way for an undated file to lower a refund. A request can be closed, made
// again and then paid, so the closed ones must account for the whole difference, or be those of the whole order.
func (b *batch) withoutClosedRequests(p *Patch, stored *record) *record {
	if stored == nil || stored.Refunded.Minor == 0 && stored.Platform == nil {
		return stored
	}
	own := *stored
	own.Platform = b.withoutClosedRequests(p, stored.Platform)
	if stored.Refunded.Minor > 0 {
		own.RefundKind = b.refundKind(stored)
	}
	mayChange := b.Staff == "" || stored.fromStaff()
	closed, paid := p.ClosedRequests, p.Facts.Refunded
	if own.RefundKind != refundRequested || !mayChange || p.keeps("refunded") || closed.Currency != stored.Total.Currency {
		return &own
	}
	excess := stored.Refunded.Minor - paid.Minor
	explained := excess == closed.Minor || closed.Minor >= stored.Total.Minor
	shippedSince := stored.State == domain.OrderRefundedUnshipped && progress(b.read(p.Facts.State)) >= progress(domain.OrderShipped)
	stillSold := b.stage(stored.State) == payable || shippedSince
	if excess <= 0 || !explained || !stillSold || paid.Minor < sum(stored.Refunds) {
		return &own
	}
	own.Refunded, own.RefundKind = paid, refundPaid
	if shippedSince {
		own.State = domain.OrderRefundOpen
	}
	return &own
}
