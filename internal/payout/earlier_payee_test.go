package payout

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
)

func TestWhoMayReuseAnAccount(t *testing.T) {
	t.Parallel()
	type (
		payout  = *domain.Payout
		request = *Request
	)
	chain := &domain.Chain{Payouts: []string{"A", "B"}}
	colleague := domain.Actor{Role: domain.RoleAgent, ID: "bob"}
	// Unless a case says otherwise, amy typed the account of A, and a colleague asks on the same order.
	for name, c := range map[string]struct {
		state  domain.PayoutState
		change func(payout, request)
		want   bool
	}{
		"paid":                    {domain.Paid, func(payout, request) {}, true},
		"paid on another order":   {domain.Paid, func(p payout, _ request) { p.Order = "o2" }, true},
		"paid with a receipt":     {domain.Paid, func(p payout, _ request) { p.Claim = &domain.Claim{Kind: domain.ClaimReceipt} }, true},
		"claimed":                 {domain.Paid, func(p payout, _ request) { p.Claim = &domain.Claim{Kind: domain.ClaimAccount} }, false},
		"the order's account":     {domain.Paid, func(p payout, r request) { p.NotOnOrder, r.Actor = false, amy }, false},
		"another customer":        {domain.Paid, func(p payout, _ request) { p.Customer.Pseudonym = "rose" }, false},
		"no customer":             {domain.Paid, func(_ payout, r request) { r.Terms.Customer = nil }, false},
		"disputed":                {domain.Paid, func(p payout, _ request) { p.DoubtedBy = domain.SideCustomer }, false},
		"partly recovered":        {domain.Paid, func(p payout, _ request) { p.Recovered = 1 }, false},
		"booked after a restore":  {domain.Paid, func(p payout, _ request) { p.Statement = "recovery" }, false},
		"misdirected":             {domain.Paid, func(p payout, r request) { p.Delivery, r.Actor = domain.DeliveryMisdirected, amy }, false},
		"unpaid":                  {domain.Failed, func(payout, request) {}, false},
		"its requester":           {domain.Failed, func(_ payout, r request) { r.Actor = amy }, true},
		"she, on another order":   {domain.Failed, func(p payout, r request) { p.Order, r.Actor = "o2", amy }, false},
		"an owner with her ID":    {domain.Failed, func(_ payout, r request) { r.Actor = domain.Actor{Role: domain.RoleOwner, ID: amy.ID} }, false},
		"its replacement":         {domain.Failed, func(_ payout, r request) { r.Terms.Replaces = "A" }, true},
		"an agent, in its chain":  {domain.Failed, func(p payout, r request) { p.Chain, r.Terms.Replaces = chain, "B" }, false},
		"the owner, in its chain": {domain.Failed, func(p payout, r request) { p.Chain, r.Terms.Replaces, r.Actor = chain, "B", owner }, true},
		"the owner, outside it":   {domain.Failed, func(p payout, r request) { p.Chain, r.Terms.Replaces, r.Actor = chain, "C", owner }, false},
	} {
		lily := domain.Subject{Pseudonym: "lily"}
		p := domain.Payout{No: "A", State: c.state, Order: "o1", Customer: lily, By: amy, NotOnOrder: true}
		r := Request{Actor: colleague, Terms: domain.PayoutTerms{OrderNo: "o1", Customer: &lily}}
		c.change(&p, &r)
		expect(t, name, new(Preparer).begin(r).mayReuseAccountOf(&p), c.want)
	}
}

// paidAtTypedAccount pays on an order, and returns a request to reuse that account.
func (s *shop) paidAtTypedAccount(orderNo string) Request {
	r := asking(orderNo, 5_00, "quality")
	r.Payee = alipay
	again := asking(orderNo, 6_00, "other")
	again.PayeeOf = strings.ToLower(s.paid(r))
	return again
}

func TestPayeeOfStandsForAnEarlierAccount(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	r := s.paidAtTypedAccount("o1")
	payee := s.command(r).Payee
	expect(t, "payee", s.reveal(payee), alipay)

	both, unknown, stranger, nameless := r, r, r, r
	both.Payee, unknown.PayeeOf, stranger.Customer, nameless.Terms.OrderNo = otherAlipay, "UNKNOWN", "rose", "o2"
	expect(t, "with a payee", s.veto(both), "payee_of")
	expect(t, "an unknown payout", s.veto(unknown), "payee_of")
	expect(t, "another customer", s.veto(stranger), "payee_of")
	expect(t, "no customer", s.veto(nameless), "payee_of")

	s.erase(payee)
	expect(t, "an erased account", s.veto(r), "erased")
}

func saleIn(namespace, customer string) *types.OrderFacts {
	facts := sale(customer, "")
	facts.CustomerNamespace = namespace
	return facts
}

func TestAccountCarriesOverOnlyWithinANamespace(t *testing.T) {
	s := newShop(t)
	s.put("first", saleIn("web", "lily"))
	r := s.paidAtTypedAccount("first")
	r.Customer, r.Terms.OrderNo = "lily", ""
	expect(t, "no order", s.veto(r), "payee_of")

	s.put("same", saleIn("web", "lily"))
	s.put("other", saleIn("app", "lily"))
	s.put("none", sale("lily", ""))
	s.put("roses", saleIn("web", "rose"))
	for _, r.Terms.OrderNo = range []string{"other", "none", "roses", "unknown"} {
		expect(t, r.Terms.OrderNo, s.veto(r), "payee_of")
	}
	r.Terms.OrderNo = "same"
	expect(t, "the same namespace", s.reveal(s.command(r).Payee), alipay)
}

func TestAccountDoesNotCarryOverToANamesake(t *testing.T) {
	t.Parallel()
	for customer, namespace := range map[string]string{"lily": "", "l**": "web"} { // earlier releases stored masked names
		t.Run(customer, func(t *testing.T) {
			s := newShop(t)
			for _, no := range []string{"o1", "o2"} {
				facts := domain.OrderFacts{ID: no, Customer: s.pseudonym(customer), Total: cny(300_00), Refunded: cny(0)}
				_, err := s.orders.Merge(s.ctx, "m1", orders.Patch{Facts: facts, CustomerNamespace: namespace})
				s.check(err)
			}
			r := s.paidAtTypedAccount("o1")
			r.Terms.OrderNo = "o2"
			expect(t, "veto", s.veto(r), "payee_of")
		})
	}
}

func TestCaseInAnotherShopStopsReuseForThatCustomer(t *testing.T) {
	s := newShop(t)
	s.world.Open("m2", "ph_boss", s.policy)
	s.OtherShops = func(context.Context, string) ([]string, error) { return []string{"m2"}, nil }
	s.put("o1", sale("lily", ""))
	r := s.paidAtTypedAccount("o1")
	for _, c := range []struct{ customer, veto string }{{"rose", ""}, {"lily", "payee_of"}} {
		there := s.stating("of-"+c.customer, sale(c.customer, alipay))
		there.Merchant, there.Actor = "m2", owner
		s.giveAt("m2", owner, domain.OpenDispute{Payout: s.paid(there), Kind: domain.DisputeWrongPayee})
		expect(t, "after a case about "+c.customer, s.veto(r), c.veto)
	}
}
