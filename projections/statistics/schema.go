// Package statistics is the view of what became of payout requests: for each
// merchant, local day of the request, reason, requester and currency the number
// and amount of requests and of each outcome. An outcome counts on the day of its
// request, so that a day's outcomes add up to its requests. Money that moved is also
// counted on the day on which it was booked, as in the wallet. A voided test counts nowhere.
package statistics

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/internal/packed"
)

// Name of the view.
const Name = "statistics"

// version of the tables; another one is built anew.
const version = 10

// View describes the view.
func View() *projections.View {
	return &projections.View{
		Name: Name, Version: version,
		Types:  slices.Concat(projections.CalendarTypes, domain.EffectAny.Types(), eventtypes.Of(domain.PayoutRequested{}, domain.PayoutRefused{})),
		Tables: []*projections.Schema{days, payouts, merchants},
		New:    func() projections.Writer { return newWriter() },
		Simple: func() projections.Evaluator { return newSimple() },
	}
}

// Tally is a number of payouts and their amount in minor units.
type Tally struct{ Count, Amount int64 }

func (t *Tally) add(minor int64) {
	t.Count++
	t.Amount += minor
}

func (t *Tally) take(minor int64) {
	t.Count--
	t.Amount -= minor
}

// Day is what became of the requests of one day. Accepted requests are Open,
// Paid, Failed, Cancelled, Rejected, Expired or Returned; a returned payout is not
// Paid any more.
type Day struct {
	Merchant    string // empty where requests named no known merchant
	Day         string // local, "2011-03-27"
	Reason      string
	RequestedBy string // "role/account"
	Currency    string

	Accepted, Refused, Open, Paid, Failed, Cancelled, Rejected, Expired, Returned Tally

	Position int64 // of the last change

	// What was booked on this day, whenever it was requested. They equal the wallet's entries of the
	// same category. Once the day is over, only voiding a test changes them.
	BookedPaid, BookedReturned, BookedRecovered Tally

	Automated Tally // the part of Accepted that automated agents requested
}

// BookedNet is paid − returned − recovered, of what was booked.
func (d Day) BookedNet() int64 {
	return d.BookedPaid.Amount - d.BookedReturned.Amount - d.BookedRecovered.Amount
}

// Add adds the tallies of another row.
func (d *Day) Add(other Day) {
	into := d.outcomes()
	for i, t := range other.outcomes() {
		into[i].Count += t.Count
		into[i].Amount += t.Amount
	}
}

// outcomes are the tallies in the order of their columns.
func (d *Day) outcomes() []*Tally {
	return []*Tally{
		&d.Accepted, &d.Refused, &d.Open, &d.Paid, &d.Failed, &d.Cancelled, &d.Rejected, &d.Expired, &d.Returned,
		&d.BookedPaid, &d.BookedReturned, &d.BookedRecovered, &d.Automated,
	}
}

// outcomeColumns are their names; each has a column _count and one _amount.
var outcomeColumns = []string{
	"accepted", "refused", "open", "paid", "failed", "cancelled", "rejected", "expired", "returned",
	"booked_paid", "booked_returned", "booked_recovered", "automated",
}

var days = &projections.Schema{
	Name:    "statistics_days",
	Columns: dayColumns(),
	Key:     []string{"merchant", "day", "reason", "requested_by", "currency"},
}

func dayColumns() []projections.Column {
	columns := []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "day", Type: projections.Text},
		{Name: "reason", Type: projections.Text},
		{Name: "requested_by", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
	}
	for _, name := range outcomeColumns {
		columns = append(columns,
			projections.Column{Name: name + "_count", Type: projections.Integer},
			projections.Column{Name: name + "_amount", Type: projections.Amount})
	}
	return append(columns, projections.Column{Name: "position", Type: projections.Integer})
}

func (d *Day) fields() []any {
	out := []any{&d.Merchant, &d.Day, &d.Reason, &d.RequestedBy, &d.Currency}
	for _, t := range d.outcomes() {
		out = append(out, &t.Count, &t.Amount)
	}
	return append(out, &d.Position)
}

// counted is where a payout was counted, for its outcomes.
type counted struct {
	Position                                             int64 // of the request
	Payout, Merchant, Day, Reason, RequestedBy, Currency string
	Amount                                               int64
	Automated                                            int64 // 1 or 0
}

// payouts keeps every accepted request: a paid one may come back, and one that ended unpaid may turn
// out to be paid.
var payouts = &projections.Schema{
	Name: "statistics_payouts",
	Columns: []projections.Column{
		{Name: "position", Type: projections.Integer},
		{Name: "payout_no", Type: projections.Text, Fixed: true},
		{Name: "merchant", Type: projections.Text},
		{Name: "day", Type: projections.Text},
		{Name: "reason", Type: projections.Text},
		{Name: "requested_by", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "amount", Type: projections.Integer},
		{Name: "automated", Type: projections.Integer},
	},
	Key:    []string{"position"},
	Unique: [][]string{{"payout_no"}},
	Packed: packed.Columns{"day": {Date: true}},
	Found:  []string{"payout_no"},
}

func (c *counted) fields() []any {
	return []any{&c.Position, &c.Payout, &c.Merchant, &c.Day, &c.Reason, &c.RequestedBy, &c.Currency, &c.Amount, &c.Automated}
}

var merchants = projections.CalendarSchema("statistics_merchants")
