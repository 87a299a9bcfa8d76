package purchase

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Cost is what a purchase has cost its merchant. It comes from the state that the rules decide on, so it
// never lags. Amounts are minor units of Currency.
type Cost struct {
	Currency domain.Currency
	Numbers  []string // the order's own, and then those of its parts
	Used     bool     // it has had a payout or a recorded refund

	Paid        int64 // by the customer; 0 if that is not known
	Refunded    int64 // the larger of Recorded and what its facts state
	Recorded    int64 // refunds that were reported one by one
	Compensated int64 // by open and paid payouts, less what came back, and elsewhere
	Allowance   int64 // the part of Compensated that does not count against the price
	PaidOut     int64 // the part of Compensated that is no longer on hold

	Payouts   []domain.OrderPayout // those in Compensated
	Elsewhere []Elsewhere          // the rest of Compensated
}

// Remaining is what is left of the price. It is negative if the customer has got back more than they paid.
func (c *Cost) Remaining() int64 { return c.Paid - c.Refunded - (c.Compensated - c.Allowance) }

// Beside is Compensated without one payout.
func (c *Cost) Beside(payoutNo string) int64 {
	i := slices.IndexFunc(c.Payouts, func(p domain.OrderPayout) bool { return p.Payout == payoutNo })
	if i < 0 {
		return c.Compensated
	}
	return c.Compensated - c.Payouts[i].Amount
}

// Cost returns what an order has cost with its parts. If facts is nil, what its requests have stated of it
// takes their place.
func (f Finder) Cost(ctx context.Context, merchant, orderNo string, facts *domain.OrderFacts) (c Cost, err error) {
	if merchant == "" { // an order that all merchants share has a cost only at each of them
		return costIn(domain.NewMerchant(""), numbersOf(orderNo, facts), facts), nil
	}
	numbers := numbersOf(orderNo, facts)
	if facts == nil {
		err = f.Ledger.ViewOrder(ctx, merchant, orderNo, func(m *domain.Merchant) {
			numbers = append(numbers, cmp.Or(m.Orders[orderNo], &domain.Order{}).Linked...)
		})
	}
	if err != nil {
		return c, err
	}
	err = f.Ledger.ViewOrders(ctx, merchant, numbers, func(m *domain.Merchant) { c = costIn(m, numbers, facts) })
	return c, err
}

// costsAtOnce limits how long one look at the state holds up its merchant's commands.
const costsAtOnce = 100

// Costs is Cost for the orders of a batch. The result is by order number.
func (f Finder) Costs(ctx context.Context, merchant string, all []*domain.OrderFacts) (map[string]Cost, error) {
	costs := map[string]Cost{}
	for some := range slices.Chunk(all, costsAtOnce) {
		var numbers []string
		for _, facts := range some {
			numbers = append(numbers, numbersOf(facts.ID, facts)...)
		}
		err := f.Ledger.ViewOrders(ctx, merchant, numbers, func(m *domain.Merchant) {
			for _, facts := range some {
				costs[facts.ID] = costIn(m, numbersOf(facts.ID, facts), facts)
			}
		})
		if err != nil {
			return nil, err
		}
	}
	return costs, nil
}

func costIn(m *domain.Merchant, numbers []string, facts *domain.OrderFacts) Cost {
	sum := m.Purchase(numbers)
	c := Cost{Currency: m.Profile.Currency, Numbers: numbers, Recorded: sum.Refunded, Compensated: sum.Amount}
	for _, no := range numbers {
		exposure, used := m.Exposure(no)
		c.PaidOut += exposure.PaidOut.Minor
		c.Used = c.Used || used
		for record := range m.Orders[no].PaidElsewhere() {
			c.Elsewhere = append(c.Elsewhere, Elsewhere{record, no})
		}
	}
	c.Payouts = slices.Collect(sum.OwnPayouts())
	for _, p := range sum.Payouts {
		if p.Allowance {
			c.Allowance += p.Amount
		}
	}
	if own := m.Orders[numbers[0]]; own != nil {
		c.Paid, c.Refunded = own.Total, own.Stated
	}
	if facts != nil && !c.Used {
		c.Currency = facts.Total.Currency
	}
	if facts != nil && facts.Total.Currency == c.Currency { // the ledger's amounts cannot be deducted from another
		c.Paid, c.Refunded = facts.Total.Minor, facts.Refunded.Minor
	}
	c.Refunded = max(c.Refunded, c.Recorded)
	return c
}

func numbersOf(orderNo string, facts *domain.OrderFacts) []string {
	return append([]string{orderNo}, partsOf(facts)...)
}

func partsOf(facts *domain.OrderFacts) []string {
	if facts == nil {
		return nil
	}
	return domain.Each(facts.Parts)
}
