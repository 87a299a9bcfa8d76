package importer

import (
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// hasShippingTime is false for what exports write instead of a time: a dash, null, zeros or the start of a calendar.
func (r Row) hasShippingTime() bool {
	text := r.Text("shipped_at")
	return strings.ContainsAny(text, "123456789") && !emptyYear.MatchString(text)
}

var emptyYear = regexp.MustCompile(`\b(0001|1899|1900|1970)\b`)

// minTrackingChars is below any courier's format, and above placeholders such as -1.
const minTrackingChars = 5

// hasParcel reports whether the order has a shipping time or a real tracking number, even a damaged one.
func (o *fileOrder) hasParcel() bool {
	return o.shipped || o.numbers.unreadTracking != "" || slices.ContainsFunc(o.numbers.tracking, func(no string) bool {
		return len(no) >= minTrackingChars && strings.ContainsAny(no, "123456789")
	})
}

// refundedAfterShipment are the states, folded, that need no shipping time to tell of a shipment.
var refundedAfterShipment = foldWords("已发货，退款成功", "已收货，退款成功", "已签收，退款成功", "发货后退款完结", "收货后退款完结")

// stateByShipment makes the state of a refunded order say whether it was shipped, where the file
// shows that. Only a shipped order can get return postage.
func (r *Orders) stateByShipment(o *fileOrder) string {
	_, scattered := r.apart[o.ID] // then these rows do not have all of its amounts
	switch {
	case r.readsAs(o.State, domain.OrderRefunded):
		told := slices.Contains(refundedAfterShipment, domain.FoldWord(o.State))
		if r.in.Has("shipped_at") && !o.hasParcel() && !told {
			return domain.OrderRefundedUnshipped
		}
	case r.readsAs(o.State, domain.OrderPaid) && !scattered:
		return o.stateOfPaid(r.afterRefunds)
	case o.hasParcel():
		return o.stateAfterShipment(r.policies)
	}
	return o.State
}

// readsAs reports whether all policies read a word as a state.
func (r *Orders) readsAs(said, state string) bool {
	if len(r.policies) == 0 {
		return domain.OrderState(said) == state
	}
	return !slices.ContainsFunc(r.policies, func(p domain.Policy) bool {
		read, _ := p.ReadOrderState(said)
		return read != state
	})
}

// stateOfPaid corrects the cases in which the ledger, which takes a paid order with a full refund
// for one that was never shipped, would be wrong or could not tell. A tracking number proves nothing
// here: labels are printed before the shipment.
func (o *fileOrder) stateOfPaid(afterRefunds bool) string {
	inFull := o.Refunded.Minor > 0 && o.Refunded.Minor >= o.Total.Minor
	if afterRefunds || o.Total.Minor == 0 {
		inFull = o.Total.Minor == 0 && (o.Refunded.Minor > 0 || o.refund.paid)
	}
	switch {
	case inFull && o.shipped:
		return domain.OrderRefunded
	case inFull && (o.Refunded.Minor == 0 || o.refund.open):
		return domain.OrderRefundedUnshipped
	}
	return o.State
}

// stateAfterShipment tells a returned order from one that was closed unpaid or unshipped. A policy
// that maps the export's word itself has the last say.
func (o *fileOrder) stateAfterShipment(policies []domain.Policy) string {
	state := domain.ShippedOrderState(o.State)
	mapped := func(p domain.Policy) bool {
		read, _ := p.ReadOrderState(o.State)
		return read != domain.OrderCancelled
	}
	if state != o.State && slices.ContainsFunc(policies, mapped) {
		return o.State
	}
	return state
}
