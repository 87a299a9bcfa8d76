package importer

import (
	"cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// givenBack is what closed items add to an order that has open ones: only those that were paid and then refunded.
type givenBack struct {
	total, refunded int64
	assumed         bool
}

// givenBack returns that of an order's closed row.
func (r *Orders) givenBack(o *fileOrder) givenBack {
	switch {
	case o.Refunded.Minor > 0 && r.afterRefunds:
		return givenBack{o.Total.Minor, o.Refunded.Minor, o.assumed}
	case o.Refunded.Minor > 0: // some exports reset what was paid for a closed item
		return givenBack{cmp.Or(o.Total.Minor, o.Refunded.Minor), o.Refunded.Minor, o.assumed}
	case r.afterRefunds:
		return givenBack{}
	}
	state := o.State
	if o.Refunded.Currency == "" { // without an amount, a shipment shows that a closed item was paid
		state = r.stateByShipment(o)
	}
	if domain.OrderState(state) != domain.OrderRefunded {
		return givenBack{}
	}
	return givenBack{o.Total.Minor, o.Total.Minor, true}
}

// addAmounts adds those of further items.
func (o *fileOrder) addAmounts(part *fileOrder) {
	switch {
	case o.dead && !part.dead:
		o.countOnlyGivenBack()
		o.State, o.dead = part.State, false
	case part.dead && !o.dead:
		part.countOnlyGivenBack()
	}
	o.Total.Minor += part.Total.Minor
	o.Refunded = domain.Money{Minor: o.Refunded.Minor + part.Refunded.Minor, Currency: cmp.Or(o.Refunded.Currency, part.Refunded.Currency)}
	o.assumed = o.assumed || part.assumed
	o.back = givenBack{o.back.total + part.back.total, o.back.refunded + part.back.refunded, o.back.assumed || part.back.assumed}
}

func (o *fileOrder) countOnlyGivenBack() {
	o.Total.Minor, o.Refunded, o.assumed = o.back.total, domain.Money{}, o.back.assumed
	if o.back.refunded > 0 {
		o.Refunded = domain.Money{Minor: o.back.refunded, Currency: o.Total.Currency}
	}
}

// restoreTotal gives a wholly refunded order what was paid for it, if the export has reset that.
func (o *fileOrder) restoreTotal() {
	if o.dead {
		o.Total.Minor = max(o.Total.Minor, o.back.total)
	}
	if o.refund.paid {
		o.Total.Minor = cmp.Or(o.Total.Minor, o.Refunded.Minor)
	}
}

// countRequests adds the items' unpaid requests to another item's refund. Each may hide an earlier refund, and the
// stored sum cannot show that, because it does not say which items it is for.
func (o *fileOrder) countRequests() {
	if o.Refunded.Minor > 0 && o.Refunded.Minor < o.Total.Minor {
		o.Refunded.Minor = min(o.Refunded.Minor+o.refund.requested, o.Total.Minor)
	}
}

// continueRefund adds the refund of a row that leaves the total to an earlier one.
func (r *Orders) continueRefund(o *fileOrder, row Row) {
	m, assumed := r.refunded(o, row)
	switch {
	case m.Minor == 0, assumed && o.Refunded.Minor > 0, o.assumed: // a status may be that of another row's amount
		return
	case o.Refunded.Minor == 0:
		o.Refunded, o.assumed = m, assumed
	case r.in.Together() == columns.Same:
		o.Refunded.Minor = max(o.Refunded.Minor, m.Minor)
	case r.in.Together() == columns.Add && o.Refunded.Minor+m.Minor <= domain.MaxMinor:
		o.Refunded.Minor += m.Minor
	default: // one refund repeated, or two
		r.noteRow(o, []flaw{r.repeated(fileOrder{OrderFacts: o.OrderFacts, line: row.Line}, o.line)})
	}
	if o.dead {
		o.back = r.givenBack(o)
	}
}
