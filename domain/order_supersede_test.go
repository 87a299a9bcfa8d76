package domain

import "testing"

func TestStatedPartiesStandUntilTheStoredOnesChange(t *testing.T) {
	t.Parallel()
	order := func(customer, payee, version string) *OrderFacts {
		return &OrderFacts{Customer: customer, Payee: payee, Version: version}
	}
	for name, c := range map[string]struct {
		atRequest, now *OrderFacts
		want           string
	}{
		"arrives without an account":    {nil, order("x", "", "1"), "x/b"},
		"arrives without a customer":    {nil, order("", "", "1"), "x/b"},
		"arrives with another account":  {nil, order("x", "a", ""), "x/a"},
		"arrives with another customer": {nil, order("y", "", ""), "y/"},
		"still has no account":          {order("x", "", "1"), order("x", "", "2"), "x/b"},
		"still has its account":         {order("x", "a", "1"), order("x", "a", "1"), "x/b"},
		"still has its customer":        {order("y", "", "1"), order("y", "", "2"), "x/b"},
		"insists on its account":        {order("x", "a", "1"), order("x", "a", "2"), "x/a"},
		"gets a third account":          {order("x", "a", ""), order("x", "c", ""), "x/c"},
		"gets a third customer":         {order("y", "", ""), order("z", "", ""), "z/"},
		"loses the agreed account":      {order("x", "b", ""), order("x", "", ""), "x/"},
	} {
		stated := order("x", "b", "")
		stated.Supersede(c.atRequest)
		c.now.State = OrderLocked
		news := newBasis(&PayoutTerms{Order: stated}, nil).news("P1", c.now)
		expect(t, name, news.Customer+"/"+news.Payee, c.want)
		expect(t, name+", state", news.State, OrderLocked)
	}
}

func TestStatedDetailsStandUntilTheStoredOnesChange(t *testing.T) {
	t.Parallel()
	stored, stated := &OrderFacts{State: OrderLocked}, &OrderFacts{State: OrderPaid}
	stated.Supersede(stored)
	basis := newBasis(&PayoutTerms{Order: stated}, nil)
	expect(t, "the same lock is news", basis.news("P1", stored) != nil, false)
	stored.Version = "2"
	expect(t, "a newer lock is news", basis.news("P1", stored) != nil, true)
	expect(t, "an order that the request lacked is news", newBasis(&PayoutTerms{}, nil).news("P1", &OrderFacts{}) != nil, true)
}
