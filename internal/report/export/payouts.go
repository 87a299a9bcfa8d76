package export

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// payoutColumns are the columns of a payout record. New ones come at the end.
var payoutColumns = []Column{
	{"payout_no", ID},
	{"order_no", ID},
	{"customer_account", ID},
	{"reason", Text},
	{"reason_label", Text},
	{"status", Text},
	{"failure_code", Text},
	{"amount", Amount},
	{"currency", Text},
	{"requested_at", Time},
	{"confirmed_at", Time},
	{"paid_at", Time},
	{"requested_by", ID},
	{"entry", Text},
	{"confirm_method", Text},
	{"rail", Text},
	{"rail_ref", ID},
	{"order_total", Amount},
	{"order_refunded", Amount},
	{"revision", Integer},
	{"event_id", ID},
	{"position", Integer},
	{"merchant", ID},
	{"external", ID},
	{"buyer_note", Text},
	{"rail_note", Text},
	{"internal_note", Text},
	{"payee", ID},
	{"payee_origin", Text},
	{"payee_id", ID},
	{"requested_day", ID},
	{"paid_day", ID},
	{"returned_day", ID},
	{"bank_date", ID},
	{"recovered", Amount},
	{"rail_id", ID},
	{"item", Text},
	{"customer_label", ID},
	{"replaces", ID},
	{"replaced_by", ID},
	{"unpaid_since", Time},
	{"article", Text},
	{"articles", Text},
	{"tracking_numbers", ID},
	{"voided", Integer},
	{"requested_person", ID},
	{"approved_by", ID},
	{"approved_person", ID},
}

// bookedColumns follow them if Options.Booked is set. A payout's amount and status cannot add up to a period's
// figures, since it may be paid in one period and come back in another.
var bookedColumns = []Column{{"booked_paid", Amount}, {"booked_returned", Amount}, {"booked_recovered", Amount}, {"booked_net", Amount}}

// Goods is what a payout's order says about it.
type Goods struct {
	Item            string   // of the whole order
	Article         string   // the one that the request named
	Articles        []string // those that share the payout's money; the first ones get the odd minor units
	TrackingNumbers []string
}

// listSeparator joins the values of a cell. No article's name contains it.
const listSeparator = "; "

// goodsOfItems is Options.Goods for a caller that has only Options.Items, or neither.
func (o Options) goodsOfItems(of []records.Record) ([]Goods, error) {
	if o.Items == nil {
		return nil, nil
	}
	items, err := o.Items(of)
	all := make([]Goods, len(items))
	for i, item := range items {
		all[i].Item = item
	}
	return all, err
}

// Payouts writes payout records, refused requests among them, to w: one row
// each, in the order of the log. With Filter.After it writes those that changed
// behind that position: the position of one export's manifest is the After of the
// next, and then no change is left out and none is written twice.
func Payouts(ctx context.Context, db *projections.DB, w io.Writer, f records.Filter, o Options) (Manifest, error) {
	return payouts(o).write(w, func(each func(records.Record) error) (eventstore.Position, error) {
		return records.EachBrief(ctx, db, f, each)
	}, f, o)
}

// PayoutsFile writes payout records to a file, with its manifest beside it.
func PayoutsFile(ctx context.Context, db *projections.DB, path string, f records.Filter, o Options) (Manifest, error) {
	return File(path, func(w io.Writer) (Manifest, error) { return Payouts(ctx, db, w, f, o) })
}

func payouts(o Options) *table[records.Record] {
	keep := func(s string) string { return s }
	if o.Customer == nil {
		o.Customer = keep
	}
	if o.CustomerAt == nil {
		o.CustomerAt = func(_, pseudonym string) string { return o.Customer(pseudonym) }
	}
	if o.ReasonLabel == nil {
		o.ReasonLabel = keep
	}
	if o.Goods == nil {
		o.Goods = o.goodsOfItems
	}
	if o.Failure == nil {
		o.Failure = func(r *records.Record) string { return r.FailureCode }
	}
	columns := payoutColumns
	if o.Booked != nil {
		columns = slices.Concat(columns, bookedColumns)
	}
	goods := map[int64]Goods{} // of the current batch
	return &table[records.Record]{
		name: "payouts", columns: columns, amount: 7, status: 5, paid: string(domain.Paid),
		prepare: func(batch []records.Record) error {
			if o.Prefetch != nil {
				if err := o.Prefetch(batch); err != nil {
					return err
				}
			}
			clear(goods)
			found, err := o.Goods(batch)
			for i, g := range found {
				goods[batch[i].RequestedPosition] = g
			}
			return err
		},
		cells: func(r records.Record, into []Cell) {
			currency := domain.Currency(r.Currency)
			text := func(s string) Cell { return Cell{Text: s} }
			note := func(s string) Cell { return text(redact.Evident(s, r.OrderNo)) } // earlier releases did not mask notes
			time := func(i projections.Instant) Cell { return Cell{Int: int64(i), None: i == 0} }
			money := func(n projections.Null) Cell { return Cell{Int: n.V, Currency: currency, None: !n.Valid} }
			label := r.ReasonLabel // what the customer was told then
			if label == "" {
				label = o.ReasonLabel(r.Reason)
			}
			customer := Cell{None: r.Customer == ""}
			if !customer.None {
				customer.Text = o.CustomerAt(r.Merchant, r.Customer)
			}
			payee, payeeID := r.Payee, ""
			if payee != "" && o.Payee != nil {
				payee, payeeID = o.Payee(r.Merchant, r.Payee)
			}
			g := goods[r.RequestedPosition]
			copy(into, []Cell{
				text(r.Payout), text(r.OrderNo), customer, text(r.Reason), text(label),
				text(r.Status), text(o.Failure(&r)),
				{Int: r.Amount, Currency: currency},
				text(r.Currency),
				time(r.RequestedAt), time(r.ConfirmedAt), time(r.PaidAt),
				text(o.actorName(r.Merchant, r.RequestedBy)), text(r.Entry), text(r.ConfirmMethod), text(r.Rail), text(r.RailRef),
				money(r.OrderTotal), money(r.OrderRefunded),
				{Int: r.Revision},
				text(r.EventID),
				{Int: r.Position},
				text(r.Merchant), text(r.External),
				note(r.BuyerNote), note(r.RailNote), note(r.InternalNote),
				text(payee), text(r.PayeeOrigin), text(payeeID),
				text(r.RequestedDay), text(r.PaidDay), text(r.ReturnedDay), text(r.BankDate),
				{Int: r.Recovered, Currency: currency},
				text(r.RailID), text(g.Item), text(person.Label(r.Customer)),
				text(r.Replaces), text(r.ReplacedBy), time(r.UnpaidSince(o.Now)),
				text(g.Article), text(strings.Join(g.Articles, listSeparator)), text(strings.Join(g.TrackingNumbers, listSeparator)),
				{Int: r.Voided},
				text(r.RequestedPerson), text(o.actorName(r.Merchant, r.ApprovedBy)), text(r.ApprovedPerson),
			})
			if o.Booked != nil {
				d := o.Booked(&r)
				for i, minor := range []int64{d.BookedPaid.Amount, d.BookedReturned.Amount, d.BookedRecovered.Amount, d.BookedNet()} {
					into[len(payoutColumns)+i] = Cell{Int: minor, Currency: currency}
				}
			}
		},
	}
}
