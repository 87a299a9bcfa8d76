package purchase

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Elsewhere is the record of a compensation that was paid elsewhere.
type Elsewhere struct {
	domain.OrderPayout
	OrderNo string // the number of the purchase that it is recorded under
}

// PaidElsewhere lists the records as the API shows them.
func (c *Cost) PaidElsewhere() (all []types.PaidElsewhere) {
	for _, record := range c.Elsewhere {
		e := record.Elsewhere
		all = append(all, types.PaidElsewhere{
			Number: record.Payout, OrderNo: record.OrderNo, Money: *workflow.WireMoney(domain.Money{Minor: record.Amount, Currency: c.Currency}),
			Reason: record.Reason, External: e.External, PaidAt: workflow.OptionalTime(e.PaidAt), Note: e.Note, Sources: e.AllSources(),
			RecordedBy: e.By.String(), RecordedAt: e.RecordedAt, AboveTotal: c.ExceedsTotal(record.Amount),
		})
	}
	return all
}

// ExceedsTotal reports whether an amount is more than the customer is known to have paid. That suggests a typo,
// but is no reason to refuse a record: the money may really have been paid.
func (c *Cost) ExceedsTotal(minor int64) bool { return c.Paid > 0 && minor > c.Paid }

// PaidBeforeOrder reports whether a compensation is older than its order, which may be nil. A table often has
// only the day, so less than a day does not count.
func PaidBeforeOrder(paidAt time.Time, order *domain.OrderFacts) bool {
	return order != nil && !paidAt.IsZero() && order.PlacedAt.Sub(paidAt) >= 24*time.Hour
}

// OrderOfRecord returns the number under which the purchase has a record, so that it counts once, or else its
// main number.
func (c *Cost) OrderOfRecord(number string) string {
	for _, record := range c.Elsewhere {
		if record.Payout == number {
			return record.OrderNo
		}
	}
	return c.Numbers[0]
}

// Resembles reports whether a compensation may be money that the purchase counts already: its refunds, a payout,
// or the record of a row that was edited since. paidAt may be zero.
func (c *Cost) Resembles(minor int64, paidAt time.Time) bool {
	sameAmount := func(p domain.OrderPayout) bool { return p.Amount == minor }
	sameRow := func(e Elsewhere) bool {
		return e.Amount == minor || !paidAt.IsZero() && e.Elsewhere.PaidAt.Equal(paidAt)
	}
	return c.Refunded == minor || slices.ContainsFunc(c.Payouts, sameAmount) || slices.ContainsFunc(c.Elsewhere, sameRow)
}

// ReceivedPayout returns a payout of an amount that has reached the purchase's customer, or "". One that has not may
// have been made up for elsewhere.
func (f Finder) ReceivedPayout(ctx context.Context, merchant string, c *Cost, minor int64) (no string, err error) {
	var numbers []string
	for _, p := range c.Payouts {
		if p.Amount == minor {
			numbers = append(numbers, p.Payout)
		}
	}
	if numbers == nil {
		return "", nil
	}
	err = f.Ledger.ViewPayouts(ctx, merchant, numbers, func(m *domain.Merchant) {
		for _, number := range numbers {
			if p := m.Payouts[number]; p != nil && p.Reached() {
				no = number
			}
		}
	})
	return no, err
}

// CostOfTyped returns the cost of the purchase that a typed number means, and its facts. Those are nil if only
// the ledger knows the order. If nothing does, the error is a workflow.NotFound.
func (s *Registry) CostOfTyped(ctx context.Context, merchant, text string) (Cost, *domain.OrderFacts, error) {
	facts, err := s.LookUp(ctx, merchant, text)
	if err != nil {
		return Cost{}, nil, err
	}
	var orderNo string
	if facts != nil {
		orderNo = facts.ID
	} else if orderNo, err = s.OrderNumber(ctx, merchant, text); err != nil && !errors.As(err, new(*domain.Invalid)) {
		return Cost{}, nil, err // a text that is no order number is merely not found
	}
	cost, err := s.Cost(ctx, merchant, orderNo, facts)
	if err == nil && facts == nil && !cost.Used {
		err = &workflow.NotFound{Message: "order " + text + " not found"}
	}
	return cost, facts, err
}

// CostOfRecord is CostOfTyped for the order of a payment elsewhere. A record only narrows what may be paid, so it
// also takes an order whose refund or stop only a request has reported.
func (s *Registry) CostOfRecord(ctx context.Context, merchant, text string) (Cost, *domain.OrderFacts, error) {
	cost, facts, notFound := s.CostOfTyped(ctx, merchant, text)
	if _, ok := errors.AsType[*workflow.NotFound](notFound); !ok {
		return cost, facts, notFound
	}
	report, err := s.reported(ctx, merchant, pasted.OrderNumbers(text))
	if report == nil {
		return Cost{}, nil, cmp.Or(err, notFound)
	}
	cost, err = s.Cost(ctx, merchant, report.ID, report)
	return cost, report, err
}
