package payout

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/internal/orders/article"
)

func TestStoredOrderMustHaveThePayoutsCurrency(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	stored, stated := asking("o1", 5_00, "quality"), s.stating("o2", sale("lily", ""))
	expect(t, "the same currency", s.veto(stored), "")
	stored.Terms.Money.Currency, stated.Terms.Money.Currency = "USD", "USD"
	expect(t, "another currency", s.veto(stored), "order_no")
	expect(t, "a stated order, which the ledger checks", s.veto(stated), "")
}

func TestErasedCustomersOrderPaysNobodyElse(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	s.erase(s.pseudonym("lily"))
	r := asking("o1", 5_00, "quality")
	r.Customer = "rose"
	expect(t, "stored", s.veto(r), "erased")
	expect(t, "stated", s.veto(s.stating("o1", sale("rose", ""))), "erased")
}

func TestArticleMustBeOnTheOrder(t *testing.T) {
	s := newShop(t)
	s.put("part", sale("lily", ""))
	s.failed(asking("part", 5_00, "quality")) // its resend keeps that number
	s.put("o1", sale("lily", ""), "part")
	s.StoredItem = func(_ context.Context, _, orderNo string) (string, error) {
		return map[string]string{"o1": article.Join([]string{"Tea", "Cups"})}[orderNo], nil
	}
	for _, c := range []struct{ order, article, veto string }{
		{"o1", "", ""},
		{"o1", "Cups", ""},
		{"part", "Cups", ""},
		{"o1", "Pot", "article"},
		{"unknown", "Cups", "article"},
	} {
		r := asking(c.order, 5_00, "quality")
		r.Article = c.article
		got := s.Prepare(s.ctx, r)
		expect(t, c.order+" "+c.article+": veto", problemOf(got.Veto), c.veto)
		expect(t, c.order+" "+c.article+": tagged", got.Command.Article != 0, c.article != "")
	}
}
