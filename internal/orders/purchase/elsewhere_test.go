package purchase_test

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func costWithRecords() purchase.Cost {
	return purchase.Cost{
		Numbers: []string{"MAIN", "PART"}, Refunded: 10, Payouts: []domain.OrderPayout{{Amount: 20}},
		Elsewhere: []purchase.Elsewhere{
			{OrderNo: "PART", OrderPayout: domain.OrderPayout{Payout: "dated", Amount: 30, Elsewhere: &domain.Elsewhere{PaidAt: yesterday}}},
			{OrderNo: "MAIN", OrderPayout: domain.OrderPayout{Payout: "undated", Amount: 40, Elsewhere: &domain.Elsewhere{}}},
		},
	}
}

func TestCompensationResemblesWhatIsCounted(t *testing.T) {
	t.Parallel()
	cost := costWithRecords()
	for name, c := range map[string]struct {
		minor  int64
		paidAt time.Time
		want   bool
	}{
		"the refund's amount": {10, today, true},
		"a payout's amount":   {20, today, true},
		"a record's amount":   {30, today, true},
		"a record's time":     {99, yesterday, true},
		"another time":        {99, today, false},
		"no time":             {99, time.Time{}, false},
	} {
		expect(t, name, cost.Resembles(c.minor, c.paidAt), c.want)
	}
}

func TestRecordAboveAKnownTotalIsMarked(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		total int64
		want  bool
	}{
		"a smaller total":  {29, true},
		"an equal total":   {30, false},
		"an unknown total": {0, false},
	} {
		cost := costWithRecords()
		cost.Currency, cost.Paid = "CNY", c.total
		expect(t, name, cost.PaidElsewhere()[0].AboveTotal, c.want)
	}
}

func TestRecordStaysUnderItsOrder(t *testing.T) {
	t.Parallel()
	cost := costWithRecords()
	expect(t, "a part's record", cost.OrderOfRecord("dated"), "PART")
	expect(t, "a new record", cost.OrderOfRecord("new"), "MAIN")
}

func TestCostIsThatOfTheWholePurchase(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	s.store(order("PART"))
	w.must(w.platform.RecordPaidElsewhere(w.ctx, "o1", types.PaidElsewhereRequest{Money: yuan(8), External: "packet"}))
	w.publish(domain.Policy{})
	w.hold("PART", 5)
	s.store(linkedOrders()...)
	w.hold("MAIN", 7)
	for typed, want := range map[string]int64{"PARCEL": 12_00, "o1": 8_00, "LONE": 0} {
		cost, _, err := s.CostOfTyped(w.ctx, "m1", typed)
		w.check(err)
		expect(t, typed, cost.Compensated, want)
	}
	for merchant, want := range map[string]int64{"m1": 12_00, "": 0} {
		cost, err := s.Cost(w.ctx, merchant, "MAIN", nil)
		w.check(err)
		expect(t, "without facts at "+merchant, cost.Compensated, want)
	}
}

func TestPaymentBeforeItsOrder(t *testing.T) {
	t.Parallel()
	day := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	placed := func(at time.Time) *domain.OrderFacts { return &domain.OrderFacts{PlacedAt: at} }
	expect(t, "the next day's order", purchase.PaidBeforeOrder(day, placed(day.AddDate(0, 0, 1))), true)
	expect(t, "that evening's order", purchase.PaidBeforeOrder(day, placed(day.Add(23*time.Hour))), false)
	expect(t, "an order without a date", purchase.PaidBeforeOrder(day, placed(time.Time{})), false)
	expect(t, "a payment without a date", purchase.PaidBeforeOrder(time.Time{}, placed(day)), false)
	expect(t, "an unknown order", purchase.PaidBeforeOrder(day, nil), false)
}
