package importer

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/orderno"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// each gives the orders, of rows that stand together one. What cannot be read is in r.findings.
func (r *Orders) each(read pass, order func(fileOrder) error) error {
	var last fileOrder
	give := func() error {
		if last.line == 0 {
			return nil
		}
		last.stated = last.State
		last.State = r.stateByShipment(&last)
		return order(last)
	}
	advance := func(next fileOrder) error {
		err := give()
		last = next
		return err
	}
	blockTorn := func(row *sheet.Row, m sheet.Mistake) error {
		r.findings.rows++
		r.noteRow(nil, []flaw{{"order_no", r.in.describe(m)}})
		next := tornOrder(row)
		switch next.ID {
		case "":
		case last.ID:
			last.markUnread(next.unread...)
		default:
			return advance(next)
		}
		return nil
	}
	r.findings = findings{}
	var flaws []flaw
	err := r.in.each(r.salvaging(read, blockTorn), func(cells *sheet.Row) error {
		r.findings.rows++
		flaws = flaws[:0]
		next, ok := r.read(Row{cells, r.in, &flaws}, &last)
		if !ok {
			return nil
		}
		return advance(next)
	})
	r.passes++
	if err != nil || r.in.stopped() {
		return err
	}
	return give()
}

// salvaging is a pass that gives damaged rows too, and torn ones to a function of their own.
func (r *Orders) salvaging(read pass, torn func(*sheet.Row, sheet.Mistake) error) pass {
	r.in.Salvages = true
	return func(row func(*sheet.Row) error, wrong func(sheet.Mistake) error) error {
		return read(row, func(m sheet.Mistake) error {
			if tear, ok := errors.AsType[*sheet.Torn](m.Err); ok && !r.in.stopped() {
				return torn(tear.Row, m)
			}
			return wrong(m)
		})
	}
}

// read reads one row; ok is false if it says nothing of an order of its own: what it says of
// the one before is added to that.
func (r *Orders) read(row Row, before *fileOrder) (o fileOrder, ok bool) {
	o.ID, o.line = row.orderNumber(), row.Line
	if o.ID == "" {
		r.noteRow(nil, *row.flaws)
		return o, false
	}
	r.checkTexts(row)
	part := o.ID == before.ID
	if part && row.Text("total") == "" { // Shopify says the order's own only once
		r.continueOrder(before, row)
		r.noteRow(before, *row.flaws)
		return o, false
	}
	currency := row.Currency(r.Currency, "total")
	if currency == "" {
		row.Errorf("total", "%s", r.in.Say("currency.which"))
	}
	isRefund := r.refundRow(row, o.ID, currency)
	if !isRefund {
		r.readFacts(&o, row, currency)
	}
	r.noteRow(&o, *row.flaws)
	if isRefund && len(o.unread) == 0 {
		return o, false
	}
	if isRefund {
		o.markUnread("refunded")
	}
	if !part {
		return o, true
	}
	r.joinRows(before, o)
	return o, false
}

// orderNumber is "" if it cannot be read.
func (r Row) orderNumber() string {
	if r.Text("order_no") == "" {
		r.fault("order_no", fault.New("cell.empty", "field", "order_no"))
	}
	r.fault("order_no", r.Damage(r.Text("order_no")))
	no := r.ID("order_no")
	if len(*r.flaws) > 0 {
		return ""
	}
	if _, err := orderno.Read(no); err != nil { // the server removes invisible characters, unless a stored order has them
		r.fault("order_no", fault.New("cell.order_no", "text", strconv.Quote(no)))
		return ""
	}
	return no
}

// continueOrder adds a row that has no total.
func (r *Orders) continueOrder(o *fileOrder, row Row) {
	r.addArticles(o, row)
	o.numbers.add(row.otherNumbers())
	o.shipped = o.shipped || row.hasShippingTime()
	r.continueRefund(o, row)
	if o.account == "" {
		o.readCustomer(row)
	}
}

func (r *Orders) readFacts(o *fileOrder, row Row, currency domain.Currency) {
	o.Total, _ = row.Money("total", currency)
	o.Refunded, o.assumed = r.refunded(o, row)
	if r.afterRefunds && o.Total.Minor+o.Refunded.Minor > domain.MaxMinor {
		row.fault("total", fault.New("amount.invalid", "why", "exceeds the maximum amount with its refunds"))
	}
	if !row.namesCurrency() {
		o.keep = append(o.keep, "currency")
	}
	o.readCustomer(row)
	o.payee, o.Version = r.payee(row), row.OneLine("version")
	r.addArticles(o, row)
	o.numbers = row.otherNumbers()
	o.shipped = row.hasShippingTime()
	o.State = row.OneLine("state") // a policy may map the source's own words
	if at := row.Text("cancelled_at"); at != "" && !slices.Contains(notCancelled, domain.FoldWord(at)) {
		o.State = domain.OrderCancelled
	}
	state := domain.OrderState(o.State)
	o.dead = state == domain.OrderCancelled || state == domain.OrderRefunded
	o.unsold = o.dead && r.in.Together() == columns.Add && !r.isSale(o)
	if o.dead {
		o.back = r.givenBack(o)
	}
	o.PlacedAt, o.CompletedAt = row.Moment("placed_at", r.Zone), row.Moment("completed_at", r.Zone)
	o.ChangedAt = row.Moment("changed_at", r.Zone)
}

// joinRows adds further rows to an order, which cannot be read if they contradict it.
func (r *Orders) joinRows(o *fileOrder, part fileOrder) {
	if o.join(part, r.in.Together()) {
		return
	}
	r.noteRow(o, []flaw{r.repeated(part, o.line)})
}

// join adds another row of the same order. It is false where nobody can tell whether the rows
// are parts of it, or say the same.
func (o *fileOrder) join(part fileOrder, together string) bool {
	if o.account == "" {
		o.account, o.accountHeading = part.account, part.accountHeading
	}
	o.payee = cmp.Or(o.payee, part.payee)
	if o.State == "" && (together == columns.Same || !part.dead) { // one cancelled item does not cancel the order
		o.State = part.State
	}
	o.PlacedAt, o.CompletedAt = cmp.Or(o.PlacedAt, part.PlacedAt), cmp.Or(o.CompletedAt, part.CompletedAt)
	o.joinArticles(&part)
	o.refund.add(part.refund)
	o.numbers.add(part.numbers)
	o.shipped = o.shipped || part.shipped
	o.markUnread(part.unread...)
	if o.isOpaque() { // its amounts do not count, but a repeat is still named
		return together != "" || part.isOpaque()
	}
	if o.State == domain.OrderRefundedUnshipped && o.stated != "" && o.hasParcel() { // its rows stand apart
		o.State = o.stated
	}
	switch together {
	case columns.Same:
		if part.Refunded.Minor > o.Refunded.Minor {
			o.Refunded, o.assumed = part.Refunded, part.assumed
		}
		return o.Total == part.Total
	case columns.Add:
	default:
		return false
	}
	if part.CompletedAt.After(o.CompletedAt) {
		o.CompletedAt = part.CompletedAt
	}
	if part.ChangedAt.After(o.ChangedAt) {
		o.ChangedAt = part.ChangedAt
	}
	o.addAmounts(&part)
	return o.Total.Minor <= domain.MaxMinor
}
