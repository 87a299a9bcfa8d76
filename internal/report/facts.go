package report

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// maxFacts limits a report to a few seconds and a few hundred megabytes.
const maxFacts = 1_000_000

// ErrTooLarge means that a period has more than a million requests.
var ErrTooLarge = fmt.Errorf("the period has more than %d requests; choose a shorter one, or one merchant", maxFacts)

// fact is a request that was made in a period, money that was booked in it, or both.
type fact struct {
	*kind
	position, minor int64 // position identifies the record
	order, customer string
	article         int64 // the request's tag
	repeat          bool  // see markRepeats

	// Of an article's share:
	origin  int  // the index of the whole fact
	further bool // another share has counted it
}

// isCompensation reports whether it is the first payment of its promise that has not come back.
func (f *fact) isCompensation() bool {
	return f.category == wallet.CategoryPaid && !f.repeat && cmp.Or(f.status, f.payoutStatus) != string(domain.Returned)
}

func (f *fact) isRefusal() bool { return f.status == string(domain.Refused) }

// kind is what many facts have in common.
type kind struct {
	merchant, currency string
	outcome
	detail   string // of a request: its entry, or in a report by rule the rule that refused it
	category string // of booked money
	// payoutStatus is the record's status, for money that is booked apart from its request.
	payoutStatus string
}

// outcome is what became of a request.
type outcome struct {
	status string
	late   bool // its payment is another fact
	voided bool // it is no fact
}

// addTo counts a fact as the statistics view does.
func (f *fact) addTo(d *statistics.Day) {
	add := func(t *statistics.Tally) {
		t.Amount += f.minor
		if f.minor >= 0 && !f.further { // a correction is not another recovery or return
			t.Count++
		}
	}
	switch f.category {
	case wallet.CategoryPaid:
		add(&d.BookedPaid)
	case wallet.CategoryReturned:
		add(&d.BookedReturned)
	case wallet.CategoryRecovered:
		add(&d.BookedRecovered)
	}
	switch domain.PayoutState(f.status) {
	case "":
		return
	case domain.Refused:
		add(&d.Refused)
		return
	case domain.Paid:
		add(&d.Paid)
	case domain.Failed:
		add(&d.Failed)
	case domain.Cancelled:
		add(&d.Cancelled)
	case domain.Rejected:
		add(&d.Rejected)
	case domain.Expired:
		add(&d.Expired)
	case domain.Returned:
		add(&d.Returned)
	default:
		add(&d.Open)
	}
	if add(&d.Accepted); f.detail == domain.EntryAutomated {
		add(&d.Automated)
	}
}

// facts reads a period from one snapshot of the records, with the columns that a grouping needs.
func (s Source) facts(ctx context.Context, f statistics.Filter, by string) (all []fact, asOf eventstore.Position, err error) {
	span, err := spanOf(f)
	if err != nil {
		return nil, 0, err
	}
	var paid []link
	err = s.Views.Read(ctx, records.Name, func(r *projections.Reader) (err error) {
		c := collector{Reader: r, filter: f, by: by, kinds: map[kind]*kind{}}
		defer func() { all, asOf = c.facts, r.AsOf }()
		if by == ByRule { // only refusals, which a partial index has
			requested := requestedIn(f.Merchant, span)
			requested.And("status = 'REFUSED' AND status <> 'PAID'")
			c.row.status = string(domain.Refused)
			return c.read("deciding_rule", "records_payouts b", requested, &c.row.detail)
		}
		if by != "" { // only groups count compensations
			if paid, err = paidIn(r, f); err != nil {
				return err
			}
		}
		if c.unusual, err = unusualOutcomes(r, f, span); err != nil {
			return err
		}
		for _, part := range split(f, span) {
			requested := requestedIn(f.Merchant, part)
			if f.Merchant == "" {
				requested.And(eachValue("merchant", "true"))
			}
			if err := c.read("entry", "records_payouts b", requested, &c.row.detail); err != nil {
				return err
			}
		}
		c.row, c.unusual = kind{}, nil
		booked := bookingsOn("day", f)
		booked.And("p.voided = 0")
		return c.read("category", "records_bookings b JOIN records_payouts p ON p.requested_position = b.requested_position", booked, &c.row.category)
	})
	if err != nil {
		return nil, 0, err
	}
	return all, asOf, s.markRepeats(ctx, all, paid)
}

func requestedIn(merchant string, span projections.Span) (w projections.Where) {
	w.Is("merchant", merchant)
	w.Within("requested_at", "utc_offset", span)
	return w
}

// split separates the ends of the filter's span from its middle, which is inside it in every time
// zone. The middle needs no record's UTC offset, so it is read from an index alone.
func split(f statistics.Filter, span projections.Span) []projections.Span {
	first, err := time.Parse(time.DateOnly, f.From)
	to, errTo := time.Parse(time.DateOnly, min(f.To, lastDay))
	from := first.AddDate(0, 0, 1)
	if err != nil || errTo != nil || f.From < firstDay || !from.Before(to) {
		return []projections.Span{span}
	}
	return []projections.Span{{LocalFrom: span.LocalFrom, To: from}, {From: from, To: to}, {From: to, LocalTo: span.LocalTo}}
}

// eachValue is a term that excludes no record, and lets an index that starts with the column serve
// the other terms, with one seek for each value.
func eachValue(column, where string) string {
	first := "SELECT min(" + column + ") FROM records_payouts WHERE " + where
	return column + " IN (WITH RECURSIVE seen (id) AS (" + first + " UNION ALL SELECT (" + first + " AND " + column +
		" > id) FROM seen WHERE id IS NOT NULL) SELECT id FROM seen)"
}

// collector turns rows into facts.
type collector struct {
	*projections.Reader
	filter  statistics.Filter
	by      string
	unusual map[int64]outcome // nil unless the rows are requests of any status
	row     kind
	kinds   map[kind]*kind // by row
	facts   []fact
}

// read adds the rows of a table b. into is the field of c.row that gets the column.
func (c *collector) read(column, from string, w projections.Where, into *string) error {
	w.Is("b.currency", c.filter.Currency)
	w.In("reason", c.filter.Reasons)
	w.Is("requested_by", c.filter.RequestedBy)
	var one fact
	columns, fields := "b.requested_position, b.amount, "+column, []any{&one.position, &one.minor, into}
	also := func(needed bool, column string, field any) {
		if needed {
			columns, fields = columns+", "+column, append(fields, field)
		}
	}
	c.row.merchant, c.row.currency = c.filter.Merchant, c.filter.Currency
	also(c.row.currency == "", "b.currency", &c.row.currency)
	also(c.by == ByItem && c.row.merchant == "", "b.merchant", &c.row.merchant)
	also(c.by == ByItem, "order_no", &one.order)
	also(c.by == ByItem, "article", &one.article)
	also(c.by == ByItem || c.by == ByCustomer, "customer", &one.customer)
	also(into == &c.row.category, "p.status", &c.row.payoutStatus)
	var last kind
	for _, err := range projections.Select(c.Reader, func(*struct{}) []any { return fields }, "SELECT "+columns+" FROM "+from+w.String(), w.Args...) {
		if err != nil {
			return err
		}
		if len(c.facts) == maxFacts {
			return ErrTooLarge
		}
		if c.unusual != nil {
			c.row.outcome = c.unusual[one.position]
			c.row.status = cmp.Or(c.row.status, string(domain.Paid))
		}
		if c.row.voided {
			continue
		}
		if c.row != last {
			last, one.kind = c.row, c.kind()
		}
		if len(c.facts) == cap(c.facts) { // append's smaller steps would copy five times the result
			c.facts = append(make([]fact, 0, 4*len(c.facts)+3), c.facts...)
		}
		c.facts = append(c.facts, one)
	}
	return nil
}

// kind returns that of the current row.
func (c *collector) kind() *kind {
	k := c.kinds[c.row]
	if k == nil {
		k = new(c.row)
		if !k.late && (k.status == string(domain.Paid) || k.status == string(domain.Returned)) {
			k.category = wallet.CategoryPaid
		}
		c.kinds[c.row] = k
	}
	return k
}

// unusualOutcomes returns, by position, the period's requests that are not PAID, or whose payment
// is a booking of its own. They have indexes of their own, so no record is read for its status.
func unusualOutcomes(r *projections.Reader, f statistics.Filter, span projections.Span) (map[int64]outcome, error) {
	const notPaid = "status <> 'PAID'"
	all, status, voided := map[int64]outcome{}, "", int64(0)
	requested := requestedIn(f.Merchant, span)
	requested.And(notPaid + " AND " + eachValue("status", notPaid))
	query := "SELECT requested_position, status, voided FROM records_payouts" + requested.String()
	for position, err := range projections.Select(r, func(p *int64) []any { return []any{p, &status, &voided} }, query, requested.Args...) {
		if err != nil {
			return nil, err
		}
		if len(all) == maxFacts {
			return nil, ErrTooLarge
		}
		all[position] = outcome{status: status, voided: voided == 1}
	}
	late := bookingsOn("requested_day", f)
	late.Is("category", wallet.CategoryPaid)
	for position, err := range projections.Select(r, func(p *int64) []any { return []any{p} }, "SELECT requested_position FROM records_bookings b"+late.String(), late.Args...) {
		if err != nil {
			return nil, err
		}
		known := all[position]
		known.late = true
		all[position] = known
	}
	return all, nil
}

func bookingsOn(dayColumn string, f statistics.Filter) (w projections.Where) {
	last := cmp.Or(f.To, lastDay)
	w.Is("b.merchant", f.Merchant)
	w.And("b."+dayColumn+" BETWEEN ? AND ?", f.From, last)
	// A payment in the period of its request counts with that request, which saves reading the record twice.
	w.And("(as_requested = 0 OR b.requested_day NOT BETWEEN ? AND ? OR b.day NOT BETWEEN ? AND ?)", f.From, last, f.From, last)
	return w
}

// The days that stand in for the open ends of a period.
const firstDay, lastDay = "1970-01-01", "2200-01-01"

// spanOf converts the filter's days, which include the last one.
func spanOf(f statistics.Filter) (projections.Span, error) {
	text := projections.SpanText{From: f.From, To: f.To}
	if last, err := time.Parse(time.DateOnly, min(f.To, lastDay)); err == nil {
		text.To = last.AddDate(0, 0, 1).Format(time.DateOnly)
	}
	return text.Read()
}
