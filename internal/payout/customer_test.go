package payout

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestWhoTheCustomerIs(t *testing.T) {
	s := newShop(t)
	s.put("lilys", sale("lily", ""))
	s.put("nameless", sale("", ""))
	for _, c := range []struct{ order, typed, want string }{
		{"lilys", "", "lily"},
		{"lilys", "l**", "lily"},
		{"lilys", "rose", "rose"}, // the ledger refuses the mismatch
		{"nameless", "rose", "rose"},
		{"nameless", "", ""},
		{"unknown", "rose", "rose"},
		{"unknown", "", ""},
	} {
		r := asking(c.order, 5_00, "quality")
		r.Customer = c.typed
		expect(t, c.order+" for "+c.typed, s.reveal(s.command(r).PaidTo()), c.want)
	}
}

func TestErasedCustomerReturnsOnlyWithANewPurchase(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		later *types.OrderFacts
		want  string
	}{
		"no order":              {nil, "erased"},
		"somebody else's order": {sale("rose", ""), "erased"},
		"her own order":         {sale("lily", ""), ""},
		"a nameless order":      {sale("", ""), ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			s.startViews()
			s.erase(s.pseudonym("lily"))
			if c.later != nil {
				s.put("o1", c.later)
			}
			r := asking("o1", 5_00, "quality")
			r.Customer = "lily"
			expect(t, "veto", s.veto(r), c.want)
		})
	}
}

func TestBatchIssuesEachCustomerOnce(t *testing.T) {
	s := newShop(t)
	r := asking("", 5_00, "quality")
	r.Customers = s.IssueCustomers(s.ctx, "m1", []string{"lily", "", "rose", "lily"})
	expect(t, "customers issued", len(r.Customers.issued), 2)
	for _, r.Customer = range []string{"lily", "rose", "iris"} {
		expect(t, "customer", s.reveal(s.command(r).PaidTo()), r.Customer)
	}

	want := s.pseudonym("rose")
	s.Vault, r.Customer = nil, "rose"
	expect(t, "customer of a row, without the vault", s.command(r).PaidTo(), want)
}

func TestTentativeRequestBringsNobodyBack(t *testing.T) {
	s := newShop(t)
	s.startViews()
	s.erase(s.pseudonym("lily"))
	r := s.stating("o1", sale("lily", ""))
	r.Tentative = true
	expect(t, "veto", s.veto(r), ErrOutOfTurn.Error())
	expect(t, "veto in its turn", s.veto(s.stating("o1", sale("lily", ""))), "")
}
