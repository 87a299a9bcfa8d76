package importer

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// hasShippingTime is false for what exports write instead of a time: a dash, null, zeros or the Unix epoch.
func (r Row) hasShippingTime() bool {
	text := r.Text("shipped_at")
	return strings.ContainsAny(text, "123456789") && !strings.Contains(text, "1970")
}

// stateAfterShipment tells a returned order from one that was closed unpaid or unshipped. A policy
// that maps the export's word itself has the last say.
func (o *fileOrder) stateAfterShipment(policies []domain.Policy) string {
	if !o.shipped && len(o.numbers.tracking) == 0 {
		return o.State
	}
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
