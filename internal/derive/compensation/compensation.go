// Package compensation summarizes what one customer got on one order. Call [Summarize] with the order's events, and
// [ForCustomer] before a customer reads the result. Package domain decides what is received and owed.
package compensation

import (
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

// Results of a row, besides those of package domain.
const (
	ResultRefused   = "refused"
	ResultVoided    = "voided"
	ResultSimulated = "simulated"
	ResultElsewhere = "elsewhere"
	ResultRest      = "rest"
)

// The totals that a row can count in.
const (
	Received  = "received"
	Owed      = "owed"
	Pending   = "pending"
	Closed    = "closed"
	Elsewhere = "elsewhere"
)

// Warnings say why the totals are not the whole answer.
const (
	BankDiffers     = "bank_differs"
	PaidTwice       = "paid_twice"
	MayHaveArrived  = "may_have_arrived"
	NoAmount        = "no_amount"
	UnlinkedPayment = "unlinked_payment"
)

// Summarize derives the compensation of a payout's customer as of a time. The events are those of its order,
// oldest first, and need no state before them. Payees are pseudonyms until [NamePayees] is called.
func Summarize(payout string, events []eventstore.Recorded, asOf time.Time) (*types.Compensation, error) {
	return SummarizeOrder(payout, events, asOf, "")
}

// SummarizeOrder is Summarize for a caller who knows the pseudonym of the order's present customer.
func SummarizeOrder(payout string, events []eventstore.Recorded, asOf time.Time, customer string) (_ *types.Compensation, err error) {
	defer func() { // an event that no ledger wrote must not end the program
		if p := recover(); p != nil {
			err = fmt.Errorf("the events of the order are inconsistent: %v", p)
		}
	}()
	s := summarizer{m: promise.NewState(), asOf: asOf}
	for i := range events {
		if err := s.fold(&events[i]); err != nil {
			return nil, fmt.Errorf("revision %d: %w", events[i].Revision, err)
		}
	}
	if s.row(payout).Number == "" {
		return nil, fmt.Errorf("the events of the order lack the request of payout %s", payout)
	}
	for _, r := range s.rows {
		if p := s.m.Payouts[r.Number]; p != nil {
			s.countPayout(r, p)
		}
	}
	for _, k := range s.cases {
		s.countRest(k)
		s.notePaidToward(k)
	}
	s.markOtherCustomers(s.row(payout), customer)
	return s.result(s.row(payout).Money.Currency), nil
}

type summarizer struct {
	m     *domain.Merchant
	asOf  time.Time
	rows  []*row
	cases []*dispute
	buyer string // the order's customer, as last stated
}

type row struct {
	types.CompensationRow
	revision  int64
	counted   int64
	customer  *domain.Subject
	paidTo    string               // of a payment elsewhere: the order's customer, if that was recorded
	account   string               // its ID; the pseudonym differs by customer
	breaks    []domain.BreakOpened // that are open, or whose other amount was accepted
	paidTwice bool
	lost      bool   // it was booked after a restore, with its order's account
	group     string // the same for rows that are about one debt
}

type dispute struct {
	types.CompensationCase
	kind    string
	pending bool  // it is open, or its rest is owed
	opened  int64 // revision
	ruled   int64 // revision
	rest    *rest // as it was when a person closed it
}

// row returns a blank one for an unknown number.
func (s *summarizer) row(no string) *row {
	return find(s.rows, func(r *row) bool { return r.Number == no })
}

func find[T any](all []*T, matches func(*T) bool) *T {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return all[i]
	}
	return new(T)
}

func (s *summarizer) result(currency string) *types.Compensation {
	c := &types.Compensation{AsOf: s.asOf.UTC()}
	slices.SortStableFunc(s.rows, func(a, b *row) int { return int(a.revision - b.revision) })
	for _, r := range s.rows {
		if r.OtherCustomer {
			r.count("", 0)
			r.Lost = nil
		} else {
			s.warn(r)
		}
		if r.Total != "" {
			r.Counted = new(money(r.counted, r.Money.Currency))
		}
		if r.Result != ResultRefused { // that may have been refused for its currency
			currency = r.Money.Currency
		}
		c.Rows = append(c.Rows, r.CompensationRow)
	}
	for _, k := range s.cases {
		if !s.row(k.PayoutNo).OtherCustomer {
			c.Cases = append(c.Cases, k.CompensationCase)
		}
	}
	c.Totals = totals(c.Rows, currency)
	return c
}

func totals(rows []types.CompensationRow, currency string) *types.CompensationTotals {
	sum := func(total string) types.Money {
		var n int64
		for _, r := range rows {
			if r.Total == total {
				n += Minor(*r.Counted)
			}
		}
		return money(n, currency)
	}
	var lost int64
	for _, r := range rows {
		if r.Lost != nil {
			lost += Minor(*r.Lost)
		}
	}
	return &types.CompensationTotals{
		Received: sum(Received), Owed: sum(Owed), Pending: sum(Pending), Closed: sum(Closed), Elsewhere: sum(Elsewhere), Lost: money(lost, currency),
	}
}

// Minor reads an amount of a summary.
func Minor(m types.Money) int64 {
	parsed, _ := domain.ParseMoney(m.Amount, domain.Currency(m.Currency)) // Wire wrote it
	return parsed.Minor
}

// Wire writes an amount of a summary.
func Wire(m domain.Money) types.Money {
	return types.Money{Amount: m.Amount(), Currency: string(m.Currency)}
}

func money(minor int64, currency string) types.Money {
	return Wire(domain.Money{Minor: minor, Currency: domain.Currency(currency)})
}
