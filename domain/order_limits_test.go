package domain

import (
	"fmt"
	"testing"
)

func TestConcealedRefundOrStopNarrowsTheRequestsDetails(t *testing.T) {
	t.Parallel()
	order := func(state string, refunded int64, note string) *OrderFacts {
		return &OrderFacts{ID: "A", State: state, Customer: "x", Total: Money{200, "CNY"}, Refunded: Money{refunded, "CNY"}, Supersedes: note}
	}
	for name, c := range map[string]struct{ atRequest, now, want string }{
		"nothing is concealed":        {"", "", "no news"},
		"nothing changes":             {"1.150.1-0.locked", "1.150.1-0.locked", "no news"},
		"a refund":                    {"", ".150.1-0.", "paid, 1.50 of 3.00 to b"},
		"the request's own refund":    {"", ".10.1-0.", "no news"},
		"a lower refund":              {"", ".5.1-0.", "no news"},
		"a stop":                      {"", ".0.1-0.locked", "locked, 0.10 of 3.00 to b"},
		"a stop with a full stop":     {"", ".0.1-0.on.hold", "on.hold, 0.10 of 3.00 to b"},
		"the same stop again":         {".0.1-0.locked", ".0.2-0.locked", "locked, 0.10 of 3.00 to b"},
		"an outdated statement":       {"", ".150..locked", "no news"},
		"the stop has ended":          {".0.1-0.locked", "", "no news"},
		"the platform confirms staff": {"", "1", "cancelled, 1.90 of 2.00 to b"},
		"the platform confirms more":  {"1", "2", "cancelled, 1.90 of 2.00 to b"},
	} {
		stated := order(OrderPaid, 10, "")
		stated.Total.Minor, stated.Payee, stated.Parts = 300, "b", Several([]string{"A-1"})
		stated.Supersede(order(OrderCancelled, 190, c.atRequest))
		basis := newBasis(&PayoutTerms{Order: stated}, nil)
		got := "no news"
		if news := basis.news(order(OrderCancelled, 190, c.now)); news != nil {
			got = fmt.Sprintf("%s, %s of %s to %s", news.State, news.Refunded.Amount(), news.Total.Amount(), news.Payee)
			expect(t, name+", in a replay", basis.news(news).decisive(), news.decisive())
			expect(t, name+", has the request's parts", len(news.parts()) == 1, news.Total == stated.Total)
		}
		expect(t, name, got, c.want)
	}
}

func TestReplayKeepsNewsThatEqualsTheSupersededDetails(t *testing.T) {
	t.Parallel()
	stored, stated := &OrderFacts{State: OrderLocked}, &OrderFacts{State: OrderPaid}
	stated.Supersede(stored)
	basis := newBasis(&PayoutTerms{Order: stated}, nil)
	stored.Supersedes = ".0.1-0.locked"
	expect(t, "the lock is news again", basis.news(basis.news(stored)) != nil, true)
}

func TestNarrowedDetailsKeepTheirSource(t *testing.T) {
	t.Parallel()
	stored, stated := &OrderFacts{State: OrderCancelled}, &OrderFacts{State: OrderPaid, Supplied: OrderSupply{By: "owner/boss"}}
	expect(t, "an agreeing copy is kept", newBasis(&PayoutTerms{Order: stated}, nil).Stated != nil, false)
	stated.Supersede(stored)
	basis := newBasis(&PayoutTerms{Order: stated}, nil)
	stored.Supersedes = ".0.1-0.locked"
	expect(t, "supplied by", basis.news(stored).Supplied.By, "owner/boss")
	basis.Stated = nil
	expect(t, "in the state of an earlier release", basis.news(stored).State, OrderCancelled)
}
