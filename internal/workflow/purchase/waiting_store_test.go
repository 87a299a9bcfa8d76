package purchase_test

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
	"github.com/amends-ledger/amends/internal/workflow/purchase"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/orders"
)

func TestOnlyAValidCopyThatOverrulesAStoredOrderIsKept(t *testing.T) {
	t.Parallel()
	w := open(t)
	stored, newer := order("A", refunded(70)), atVersion("3")
	for name, c := range map[string]struct {
		stated   types.OrderPut
		vanished bool // the order, since the request has read it
		kept     bool
	}{
		"a lower refund":           {stated: order("A", newer, refunded(0)), kept: true},
		"another payable state":    {stated: order("A", newer, refunded(70), inState("shipped"))},
		"a state that is too long": {stated: order("A", newer, refunded(0), inState(strings.Repeat("x", 200)))},
		"an order that is gone":    {stated: order("A", newer, refunded(0)), vanished: true},
	} {
		s := w.newSeller(stored)
		st, known := s.statement(c.stated)
		if c.vanished {
			s = w.newSeller()
		}
		w.check(s.KeepCopy(w.ctx, s.merchant, "key", st, st.Facts, known))
		payouts := map[string]ordercopy.Limits{ledger.PayoutOfKey(s.merchant, "key"): ordercopy.LimitsOf(st.Facts)}
		limits, err := ordercopy.StoreOf(s.Orders).Limits(w.ctx, &ordercopy.Purchase{Merchant: s.merchant, Facts: known, Payouts: payouts})
		w.check(err)
		expect(t, name, len(limits) == 1, c.kept)
	}
}

func TestLimitsAreNotedUnlessTheOrderIsFetchedOrItsStoreKeepsNoCopies(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("sent", sale("sent", refunded(70)))
	w.fetch("fetched", sale("fetched", refunded(70)))
	s, other := w.seller("m1"), w.seller("m1")
	other.usePlainStore()
	noted := func(f purchase.Finder, no string) bool {
		facts, err := f.OfPayout(w.ctx, "m1", no)
		w.check(err)
		return facts.Supersedes != ""
	}
	for _, no := range []string{"sent", "fetched"} {
		q := stating(no, sale(no, refunded(0), atVersion("3")))
		q.Reason, q.Money = "quality", yuan(20)
		expect(t, "the refusal", w.request(q), "")
		expect(t, no, noted(s.Finder, no), no == "sent")
	}
	expect(t, "in another store", noted(other.Finder, "sent"), false)
	st, known := other.statement(order("sent", refunded(0), atVersion("3")))
	w.check(other.KeepCopy(w.ctx, "m1", "key", st, st.Facts, known))
}

// countedCopies counts the reads of an order's copies.
type countedCopies struct {
	ordercopy.Store
	reads *int
}

func (c countedCopies) Report(ctx context.Context, p *ordercopy.Purchase, stated *domain.OrderFacts) error {
	*c.reads++
	return c.Store.Report(ctx, p, stated)
}

func (c countedCopies) Limits(ctx context.Context, p *ordercopy.Purchase) (map[string]ordercopy.Limits, error) {
	*c.reads++
	return c.Store.Limits(ctx, p)
}

func (c countedCopies) ForOwnSale(merchant string) ordercopy.Orders {
	*c.reads++
	return c.Store.ForOwnSale(merchant)
}

func TestUsualCopyBesideAPlainPayoutReadsNoCopies(t *testing.T) {
	t.Parallel()
	w, reads := open(t), 0
	w.put("A", sale("A"))
	expect(t, "the refusal", w.request(types.PayoutRequest{OrderNo: "A", Money: yuan(20), Reason: "quality"}), "")
	s := w.seller("m1")
	s.Orders = struct {
		*orders.File
		ordercopy.Handle
	}{w.file(), ordercopy.HandleOf(countedCopies{ordercopy.StoreOf(s.Orders), &reads})}
	s.remember(order("A", inState("shipped")))
	w.must(s.OfPayout(w.ctx, "m1", "A"))
	expect(t, "reads", reads, 0)
	s.remember(order("A", refunded(5)))
	expect(t, "reads for a refund", reads, 1)

	q := stating("A", sale("A", costing(70)))
	q.Reason, q.Money = "shipping", yuan(10)
	expect(t, "the refusal of another total", w.request(q), "")
	w.must(s.OfPayout(w.ctx, "m1", "A"))
	expect(t, "reads for that payout, whose order is not shared", reads, 2)
}

func TestWaitingPayoutHasItsOwnFiguresIfItHasOverruledThem(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	for no, c := range map[string]struct {
		stated    types.OrderFacts
		want      string
		overruled bool
	}{
		"refund":  {sale("refund", refunded(0), atVersion("3")), "refund 80-0", true},
		"total":   {sale("total", costing(70)), "total 70-10", true},
		"account": {sale("account", paidTo(account)), "account 80-10", false},
	} {
		w.put(no, sale(no, refunded(10)))
		q := stating(no, c.stated)
		q.Reason, q.Money = "quality", yuan(20)
		response, err := w.platform.RequestPayout(w.ctx, q, asOwner)
		w.check(err)
		facts, overruled, err := s.OfWaiting(w.ctx, "m1", no, response.Value.PayoutNo)
		w.check(err)
		expect(t, no, summary(facts), c.want)
		expect(t, no+" is overruled", overruled, c.overruled)
	}
}
