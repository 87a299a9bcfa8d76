package export

import (
	"context"
	"io"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

// lookups has what is known of a payout beyond its record. Each lookup serves several columns.
type lookups struct {
	Goods
	payee, payeeID string
	booked         statistics.Day
	promise        domain.PromiseSummary
}

// payoutFields are the columns of a payout record. New ones come at the end. found is for the current row.
func payoutFields(o Options, found *lookups) Fields[records.Record] {
	return Fields[records.Record]{
		{"payout_no", ID, func(r *records.Record) Cell { return text(r.Payout) }},
		{"order_no", ID, func(r *records.Record) Cell { return text(r.OrderNo) }},
		{"customer_account", ID, func(r *records.Record) Cell { return o.customerAccount(r) }},
		{"reason", Text, func(r *records.Record) Cell { return text(r.Reason) }},
		{"reason_label", Text, func(r *records.Record) Cell { return text(o.shownReason(r)) }},
		{"status", Text, func(r *records.Record) Cell { return text(r.Status) }},
		{"failure_code", Text, func(r *records.Record) Cell { return text(o.Failure(r)) }},
		{"amount", Amount, func(r *records.Record) Cell { return money(r.Amount, r.Currency) }},
		{"currency", Text, func(r *records.Record) Cell { return text(r.Currency) }},
		{"requested_at", Time, func(r *records.Record) Cell { return instant(r.RequestedAt) }},
		{"confirmed_at", Time, func(r *records.Record) Cell { return instant(r.ConfirmedAt) }},
		{"paid_at", Time, func(r *records.Record) Cell { return instant(r.PaidAt) }},
		{"requested_by", ID, func(r *records.Record) Cell { return text(o.actorName(r.Merchant, r.RequestedBy)) }},
		{"entry", Text, func(r *records.Record) Cell { return text(r.Entry) }},
		{"confirm_method", Text, func(r *records.Record) Cell { return text(r.ConfirmMethod) }},
		{"rail", Text, func(r *records.Record) Cell { return text(r.Rail) }},
		{"rail_ref", ID, func(r *records.Record) Cell { return text(r.RailRef) }},
		{"order_total", Amount, func(r *records.Record) Cell { return optionalMoney(r.OrderTotal, r.Currency) }},
		{"order_refunded", Amount, func(r *records.Record) Cell { return optionalMoney(r.OrderRefunded, r.Currency) }},
		{"revision", Integer, func(r *records.Record) Cell { return integer(r.Revision) }},
		{"event_id", ID, func(r *records.Record) Cell { return text(r.EventID) }},
		{"position", Integer, func(r *records.Record) Cell { return integer(r.Position) }},
		{"merchant", ID, func(r *records.Record) Cell { return text(r.Merchant) }},
		{"external", ID, func(r *records.Record) Cell { return text(r.External) }},
		{"buyer_note", Text, func(r *records.Record) Cell { return note(r, r.BuyerNote) }},
		{"rail_note", Text, func(r *records.Record) Cell { return note(r, r.RailNote) }},
		{"internal_note", Text, func(r *records.Record) Cell { return note(r, r.InternalNote) }},
		{"payee", ID, func(*records.Record) Cell { return text(found.payee) }},
		{"payee_origin", Text, func(r *records.Record) Cell { return text(r.PayeeOrigin) }},
		{"payee_id", ID, func(*records.Record) Cell { return text(found.payeeID) }},
		{"requested_day", ID, func(r *records.Record) Cell { return text(r.RequestedDay) }},
		{"paid_day", ID, func(r *records.Record) Cell { return text(r.PaidDay) }},
		{"returned_day", ID, func(r *records.Record) Cell { return text(r.ReturnedDay) }},
		{"bank_date", ID, func(r *records.Record) Cell { return text(r.BankDate) }},
		{"recovered", Amount, func(r *records.Record) Cell { return money(r.Recovered, r.Currency) }},
		{"rail_id", ID, func(r *records.Record) Cell { return text(r.RailID) }},
		{"item", Text, func(*records.Record) Cell { return text(found.Item) }},
		{"customer_label", ID, func(r *records.Record) Cell { return text(person.Label(r.Customer)) }},
		{"replaces", ID, func(r *records.Record) Cell { return text(r.Replaces) }},
		{"replaced_by", ID, func(r *records.Record) Cell { return text(r.ReplacedBy) }},
		{"unpaid_since", Time, func(r *records.Record) Cell { return instant(r.UnpaidSince(o.Now)) }},
		{"article", Text, func(*records.Record) Cell { return text(found.Article) }},
		{"articles", Text, func(*records.Record) Cell { return list(found.Articles) }},
		{"tracking_numbers", ID, func(*records.Record) Cell { return list(found.TrackingNumbers) }},
		{"voided", Integer, func(r *records.Record) Cell { return integer(r.Voided) }},
		{"requested_person", ID, func(r *records.Record) Cell { return text(r.RequestedPerson) }},
		{"approved_by", ID, func(r *records.Record) Cell { return text(o.actorName(r.Merchant, r.ApprovedBy)) }},
		{"approved_person", ID, func(r *records.Record) Cell { return text(r.ApprovedPerson) }},
	}
}

// bookedFields follow them if Options.Booked is set. A payout's amount and status cannot add up to a period's
// figures, since it may be paid in one period and come back in another.
func bookedFields(d *statistics.Day) Fields[records.Record] {
	return Fields[records.Record]{
		{"booked_paid", Amount, func(r *records.Record) Cell { return money(d.BookedPaid.Amount, r.Currency) }},
		{"booked_returned", Amount, func(r *records.Record) Cell { return money(d.BookedReturned.Amount, r.Currency) }},
		{"booked_recovered", Amount, func(r *records.Record) Cell { return money(d.BookedRecovered.Amount, r.Currency) }},
		{"booked_net", Amount, func(r *records.Record) Cell { return money(d.BookedNet(), r.Currency) }},
	}
}

func (o *Options) customerAccount(r *records.Record) Cell {
	if r.Customer == "" {
		return Cell{None: true}
	}
	return text(o.CustomerAt(r.Merchant, r.Customer))
}

// shownReason prefers what the customer was told then.
func (o *Options) shownReason(r *records.Record) string {
	if r.ReasonLabel != "" {
		return r.ReasonLabel
	}
	return o.ReasonLabel(r.Reason)
}

// note masks a note, which earlier releases did not do.
func note(r *records.Record, s string) Cell { return text(redact.Evident(s, r.OrderNo)) }

// list joins the values of a cell. No article's name contains the separator.
func list(values []string) Cell { return text(strings.Join(values, "; ")) }

// Goods is what a payout's order says about it.
type Goods struct {
	Item            string   // of the whole order
	Article         string   // the one that the request named
	Articles        []string // those that share the payout's money; the first ones get the odd minor units
	TrackingNumbers []string
}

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
	var found lookups
	fields := payoutFields(o, &found)
	if o.Booked != nil {
		fields = append(fields, bookedFields(&found.booked)...)
	}
	fields = append(fields, promiseFields(&found.promise)...)
	if o.Owed != nil {
		fields = append(fields, owedFields(&o)...)
	}
	// These are of the current batch.
	goods := map[int64]Goods{}
	var promises map[string]domain.PromiseSummary
	return &table[records.Record]{
		name: "payouts", fields: fields, amount: "amount", status: "status", paid: string(domain.Paid),
		prepare: func(batch []records.Record) (err error) {
			if o.Prefetch != nil {
				if err := o.Prefetch(batch); err != nil {
					return err
				}
			}
			if o.Promises != nil {
				if promises, err = o.Promises(batch); err != nil {
					return err
				}
			}
			clear(goods)
			all, err := o.Goods(batch)
			for i, g := range all {
				goods[batch[i].RequestedPosition] = g
			}
			return err
		},
		lookUp: func(r *records.Record) {
			found = lookups{Goods: goods[r.RequestedPosition], payee: r.Payee, promise: promises[r.Payout]}
			if r.Payee != "" && o.Payee != nil {
				found.payee, found.payeeID = o.Payee(r.Merchant, r.Payee)
			}
			if o.Booked != nil {
				found.booked = o.Booked(r)
			}
		},
	}
}
