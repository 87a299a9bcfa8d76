package purchase_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
)

// statement reads the order of a request, and returns it with its stored purchase.
func (s *seller) statement(o types.OrderPut) (purchase.Statement, *domain.OrderFacts) {
	s.w.t.Helper()
	st, err := purchase.ReadStatement(o.OrderNo, &o.OrderFacts)
	s.w.check(err)
	if o.Customer != "" {
		st.Facts.Customer = s.pseudonym(o.Customer)
	}
	if o.Payee != "" {
		payee, err := rails.ReadAccount(o.Payee)
		s.w.check(err)
		issued, err := s.Vault.At(s.merchant).IssuePayees(s.w.ctx, vault.Paid{Customer: st.Facts.Customer, Account: payee.Text()})
		s.w.check(err)
		st.Facts.Payee = issued[0].Subject.Pseudonym
	}
	known, _, err := s.Stated(s.w.ctx, s.merchant, o.OrderNo, nil)
	s.w.check(err)
	return st, known
}

// summary is an order's number, its total less its refund, and its state, such as "A 80-5 locked".
func summary(o *domain.OrderFacts) string {
	if o == nil {
		return ""
	}
	return strings.TrimSpace(fmt.Sprintf("%s %d-%d %s", o.ID, o.Total.Minor/100, o.Refunded.Minor/100, o.State))
}

func (s *seller) latest(o types.OrderPut) string {
	s.w.t.Helper()
	st, known := s.statement(o)
	facts, err := s.Weigh(s.w.ctx, s.merchant, st, known)
	return kindOf(err) + summary(facts)
}

func TestStatementOfAPartOnlyNarrowsTheWhole(t *testing.T) {
	t.Parallel()
	facts := func(no string, total, refund int64) *domain.OrderFacts {
		return &domain.OrderFacts{ID: no, Total: domain.Money{Minor: total * 100}, Refunded: domain.Money{Minor: refund * 100}}
	}
	for want, stated := range map[string]*domain.OrderFacts{
		"M 90-5": facts("M", 90, 5), "M 80-10": facts("P", 90, 5), "M 80-20": facts("P", 30, 20),
	} {
		expect(t, summary(stated), summary(purchase.Statement{Facts: stated}.AsWhole(facts("M", 80, 10))), want)
	}
}

func TestPartHasTheDatesOfItsPurchaseIfThatHasAny(t *testing.T) {
	t.Parallel()
	part := domain.OrderFacts{ID: "P", PlacedAt: today, CompletedAt: today}
	for name, c := range map[string]struct{ known, want domain.OrderFacts }{
		"placed":    {domain.OrderFacts{PlacedAt: yesterday}, domain.OrderFacts{PlacedAt: yesterday}},
		"completed": {domain.OrderFacts{CompletedAt: yesterday}, domain.OrderFacts{CompletedAt: yesterday}},
		"undated":   {domain.OrderFacts{}, part},
	} {
		c.known.ID = "M"
		whole := purchase.Statement{Facts: &part}.AsWhole(&c.known)
		expect(t, name+", placed", whole.PlacedAt, c.want.PlacedAt)
		expect(t, name+", completed", whole.CompletedAt, c.want.CompletedAt)
	}
}

func TestStatementIsWeighedAgainstWhoeverStoredTheOrder(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.must(w.platform.SetOrderUploads(w.ctx, true))
	w.publish(domain.Policy{OrderStates: map[string]string{"C9": domain.OrderCancelled}})
	s := w.seller("m1")
	for name, c := range map[string]struct {
		platform, staff puts
		stated          types.OrderPut
		want            string
	}{
		"a stop in the policy's own word stays": {platform: puts{order("A", inState("C9"))}, stated: order("A", inState("paid")), want: "A 80-0 C9"},
		"another currency":                      {platform: puts{order("B", refunded(5), inDollars)}, stated: order("B", atVersion("2")), want: conflict},
		"an upload limits a copy":               {staff: puts{order("C", refunded(5), inState("cancelled"))}, stated: order("C", refunded(0), inState("paid")), want: "C 80-5 cancelled"},
		"an upload's higher refund counts": {
			platform: puts{order("D", refunded(5))}, staff: puts{order("D", refunded(9))}, stated: order("D", refunded(0)), want: "D 80-9",
		},
		"an older copy has the limits of an upload": {
			platform: puts{order("old", atVersion("5"), inState("paid"))}, staff: puts{order("old", costing(70), refunded(9), inState("cancelled"))},
			stated: order("old", atVersion("4"), refunded(0), inState("paid")), want: "old 70-9 cancelled",
		},
		"so has a copy that is as new": {
			platform: puts{order("tie", atVersion("5"), inState("paid"))}, staff: puts{order("tie", costing(70), refunded(9), inState("cancelled"))},
			stated: order("tie", atVersion("5"), refunded(0), inState("paid")), want: "tie 70-9 cancelled",
		},
		"a correction outlasts a repeat": {
			platform: puts{order("E"), merging(order("E", costing(60)), types.OrderMerge{Correction: true})}, stated: order("E"), want: "E 60-0",
		},
		"an unreadable upload blocks a statement that has the cell": {
			staff: puts{order("F"), merging(order("F"), types.OrderMerge{Unreadable: []string{"refunded"}})}, stated: order("F", refunded(0)), want: "F 80-0 import_unreadable",
		},
		"it blocks one that omits the cell": {
			staff:  puts{order("unread"), merging(order("unread"), types.OrderMerge{Unreadable: []string{"refunded"}})},
			stated: order("unread"), want: "unread 80-0 import_unreadable",
		},
	} {
		for _, o := range c.platform {
			s.store(o)
		}
		for _, o := range c.staff {
			w.must(s.PutAll(w.ctx, purchase.Caller{Merchant: "m1", Actor: boss}, puts{o}))
		}
		expect(t, name, s.latest(c.stated), c.want)
	}
}

func TestSharedOrderCountsOnlyForTheSameSale(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("A", refunded(5)), order("NAMELESS", soldTo(""), refunded(5)), order("OWN", soldTo("cai")))
	s := w.newSeller(order("OWN", refunded(5)))
	for name, c := range map[string]struct {
		stated types.OrderPut
		want   string
	}{
		"another time":                 {order("A", secondsLater), "A 80-5"},
		"another total":                {order("A", costing(90)), "A 80-5"},
		"another time and total":       {order("A", secondsLater, costing(90)), "A 80-5"},
		"another customer":             {order("A", soldTo("bea")), conflict},
		"another time and no customer": {order("NAMELESS", soldTo(""), secondsLater), conflict},
		"an own order that hides it":   {order("OWN", soldTo("bea")), conflict},
	} {
		expect(t, name, s.latest(c.stated), c.want)
	}
	expect(t, "another sale is remembered", s.remember(order("A", soldTo("bea"))), false)
	expect(t, "another sale's lock is remembered", s.remember(order("A", soldTo("bea"), inState("locked"))), true)
	expect(t, "the other sale", s.latest(order("A", soldTo("bea"))), conflict)
	const awaited = "A 80-5 " + domain.OrderOutdated
	expect(t, "the shared order, for that merchant", summary(s.stored("A")), awaited)
	s.remember(order("A", refunded(5)))
	expect(t, "after a report of the shared order too", summary(s.stored("A")), awaited)
	s.store(order("A", soldTo("bea"), inState("paid")))
	expect(t, "once the merchant has stored its sale", s.latest(order("A", soldTo("bea"), refunded(0))), "A 80-5 paid")
	expect(t, "the shared order, for others", summary(w.newSeller().stored("A")), "A 80-5")
}
