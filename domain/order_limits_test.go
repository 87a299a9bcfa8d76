package domain

import (
	"fmt"
	"testing"
)

func TestWaitingPayoutIsDecidedOnItsOwnLimits(t *testing.T) {
	t.Parallel()
	stored := func(state, version, limits string) *OrderFacts {
		return &OrderFacts{
			ID: "A", State: state, Customer: "x", Total: Money{200, "CNY"}, Refunded: Money{190, "CNY"}, Version: version,
			Supplied: OrderSupply{By: "owner/boss"}, Supersedes: limits,
		}
	}
	const asRequested, ofAnother = `P1 300 10 "paid"`, `P0 100 0 "locked"`
	for name, c := range map[string]struct{ version, limits, want string }{
		"no limits":                     {"", "", "no news"},
		"those of another payout":       {"", ofAnother, "no news"},
		"those of its request":          {"", asRequested + "\n" + ofAnother, "no news"},
		"a refund":                      {"", ofAnother + "\n" + `P1 300 150 "paid"`, "paid, 1.50 of 3.00 to b, [A-1]"},
		"a total":                       {"", `P1 200 10 "paid"`, "paid, 0.10 of 2.00 to b, [A-1]"},
		"a stop of two words":           {"", `P1 300 10 "on \"hold\""`, `on "hold", 0.10 of 3.00 to b, [A-1]`},
		"the overruled ones":            {"", `P1 200 190 "cancelled"`, "cancelled, 1.90 of 2.00 to b, [A-1]owner/boss"},
		"a changed order":               {"2", ofAnother, "cancelled, 1.90 of 2.00 to b, []owner/boss"},
		"a changed order with its own":  {"2", asRequested, "paid, 0.10 of 3.00 to b, []"},
		"a changed order, a wrong line": {"2", "P1 300", "cancelled, 1.90 of 2.00 to b, []owner/boss"},
	} {
		stated := &OrderFacts{ID: "A", State: OrderPaid, Customer: "x", Payee: "b", Total: Money{300, "CNY"}, Refunded: Money{10, "CNY"}}
		stated.Parts = Several([]string{"A-1"})
		stated.Supersede(stored(OrderCancelled, "", ""))
		basis, got := newBasis(&PayoutTerms{Order: stated}, nil), "no news"
		if news := basis.news("P1", stored(OrderCancelled, c.version, c.limits)); news != nil {
			got = fmt.Sprintf("%s, %s of %s to %s, %v%s", news.State, news.Refunded.Amount(), news.Total.Amount(), news.Payee, news.parts(), news.Supplied.By)
			expect(t, name+", in a replay", basis.news("P1", news).decisive(), news.decisive())
		}
		expect(t, name, got, c.want)
	}
}

func TestReplayKeepsLimitsThatEqualTheSupersededDetails(t *testing.T) {
	t.Parallel()
	stored, stated := &OrderFacts{State: OrderLocked}, &OrderFacts{State: OrderPaid}
	stated.Supersede(stored)
	basis := newBasis(&PayoutTerms{Order: stated}, nil)
	const own = `P1 0 0 "locked"`
	stored.Supersedes = `P0 0 0 "paid"` + "\n" + own
	news := basis.news("P1", stored)
	expect(t, "what the event records", news.Supersedes, own)
	expect(t, "the lock is news again", basis.news("P1", news) != nil, true)
}

func TestReportChangesNeitherCustomerNorAccountOfAWaitingPayout(t *testing.T) {
	t.Parallel()
	stated := &OrderFacts{Customer: "y", Payee: "c", Total: Money{150, "CNY"}}
	stated.Supersede(&OrderFacts{Customer: "x", Payee: "a"})
	basis := newBasis(&PayoutTerms{Order: stated}, nil)
	for supersedes, want := range map[string]decisiveFacts{
		"":                            {Total: 150, Refunded: 10},
		"reported\n":                  {Customer: "y", Payee: "c", Total: 150, Refunded: 10},
		"reported\n" + `P1 150 20 ""`: {Customer: "y", Payee: "c", Total: 150, Refunded: 20},
	} {
		news := basis.news("P1", &OrderFacts{Total: stated.Total, Refunded: Money{10, "CNY"}, Supersedes: supersedes})
		expect(t, supersedes, news.decisive(), want)
		expect(t, supersedes+" in a replay", basis.news("P1", news).decisive(), want)
	}
}
