package privacy

import (
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/orders"
)

// accepts reports whether an order, which may be nil, stores an erased customer again.
func (w *world) accepts(merchant, account string, order *domain.OrderFacts) bool {
	_, err := w.SubjectIn(w.ctx, merchant, order, w.issue(merchant, account))
	if !errors.Is(err, ErrErased) {
		w.check(err)
	}
	return err == nil
}

func TestRetentionTurnsNoCustomerAway(t *testing.T) {
	w := newWorld(t)
	for _, account := range []string{"regular", "asked", "asked later"} {
		w.order("m1", "old "+account, w.customer(account), "", day(0))
	}
	w.eraseCustomer("m1", "asked")
	w.expectErased(day(9), 2)
	recent := &domain.OrderFacts{ID: "new", PlacedAt: day(30)}
	w.expect("too old to be paid", w.accepts("m1", "regular", &domain.OrderFacts{ID: "history", PlacedAt: day(5)}), false)
	w.expect("erased order", w.accepts("m1", "regular", &domain.OrderFacts{ID: "old regular", PlacedAt: day(30)}), false)
	w.expect("recent order", w.accepts("m1", "regular", recent), true)
	w.expect("recently completed", w.accepts("m1", "regular", &domain.OrderFacts{ID: "slow", PlacedAt: day(5), CompletedAt: day(30)}), true)
	w.expect("for all merchants", w.accepts("", "regular", recent), true)
	w.expect("no order", w.accepts("m1", "regular", nil), true)

	w.eraseCustomer("m1", "asked later")
	for _, account := range []string{"asked", "asked later"} {
		w.expect(account, w.accepts("m1", account, recent), false)
		w.expect(account+", for all merchants", w.accepts("", account, recent), false)
		w.expect(account+", no order", w.accepts("m1", account, nil), false)
		w.expect(account+", later order", w.accepts("m1", account, &domain.OrderFacts{ID: "later", PlacedAt: day(41)}), true)
	}
}

func TestUndatedOrderAgesFromItsFirstImport(t *testing.T) {
	w := newWorld(t)
	store := func(account string, now time.Time) string {
		facts := domain.OrderFacts{ID: account, Customer: w.customer(account), Total: ledgertest.CNY(100_00)}
		_, err := w.orders.MergeFrom(w.ctx, "m1", orders.Origin{Now: now}, orders.Patch{Facts: facts, TrackingNumbers: &[]string{"SF1"}})
		w.check(err)
		return facts.Customer
	}
	old, payable := store("old", day(0)), store("payable", day(15))
	store("old", day(39))
	w.expectErased(day(20), 1)
	w.expect("customers", w.values("m1", old, payable), []string{"", "payable"})
	w.expect("numbers", w.stored("m1", "old").TrackingNumbers, (*[]string)(nil))
}

func TestOrderStoredDuringAnErasureCanBeImportedAgain(t *testing.T) {
	w := newWorld(t)
	customer := w.customer("regular")
	w.order("m1", "old", customer, "", day(0))
	w.expectErased(day(9), 1)
	w.order("m1", "new", customer, "", day(40))
	w.expect("old order", w.accepts("m1", "regular", &domain.OrderFacts{ID: "old", PlacedAt: day(0)}), false)
	w.expect("new order", w.accepts("m1", "regular", &domain.OrderFacts{ID: "new", PlacedAt: day(40)}), true)
}

func TestComplaintAfterRetentionCanBePaid(t *testing.T) {
	w := newWorld(t)
	customer := w.customer("regular")
	w.order("m1", "old", customer, "", day(0))
	order := &domain.OrderFacts{ID: "old", Customer: customer, PlacedAt: day(0), Total: ledgertest.CNY(100_00)}
	no := w.closedPayout("m1", customer, domain.PayoutTerms{OrderNo: "old", Order: order})
	w.expectErased(day(9), 1)
	w.expect("without a case", w.accepts("m1", "regular", order), false)
	w.give("m1", ledgertest.Owner, domain.OpenDispute{Payout: no, Kind: domain.DisputeUnderpaid})
	w.expect("with an open case", w.accepts("m1", "regular", order), true)
	w.order("m1", "old", w.customer("regular"), "", day(0))
	w.expectErased(day(9), 0)
}
