package purchase

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestCostWeighsFactsAgainstTheLedger(t *testing.T) {
	t.Parallel()
	m := domain.NewMerchant("m1")
	m.Profile.Currency = "CNY"
	m.Orders = map[string]*domain.Order{}
	m.Orders["used"] = &domain.Order{Total: 80, Stated: 10, Count: 3, Amount: 15, Payouts: []domain.OrderPayout{
		{Payout: "goodwill", Amount: 8},
		{Payout: "postage", Amount: 4, Allowance: true},
		{Payout: "packet", Amount: 3, Elsewhere: &domain.Elsewhere{}},
	}}
	in := func(c domain.Currency) *domain.OrderFacts {
		return &domain.OrderFacts{Total: domain.Money{Minor: 200, Currency: c}, Refunded: domain.Money{Minor: 20, Currency: c}}
	}
	for name, c := range map[string]struct {
		no        string
		facts     *domain.OrderFacts
		currency  domain.Currency
		remaining int64
	}{
		"no facts":                    {"used", nil, "CNY", 80 - 10 - 8 - 3},
		"facts":                       {"used", in("CNY"), "CNY", 200 - 20 - 8 - 3},
		"facts in another currency":   {"used", in("USD"), "CNY", 80 - 10 - 8 - 3},
		"unused, in another currency": {"unused", in("USD"), "USD", 200 - 20},
		"unknown":                     {"unused", nil, "CNY", 0},
	} {
		got := costIn(m, []string{c.no, "unused part"}, c.facts)
		if got.Currency != c.currency || got.Remaining() != c.remaining {
			t.Errorf("%s: %s %d remain, want %s %d", name, got.Currency, got.Remaining(), c.currency, c.remaining)
		}
	}

	cost := costIn(m, []string{"used"}, nil)
	if len(cost.Payouts) != 2 || len(cost.Elsewhere) != 1 || cost.Beside("goodwill") != 7 || cost.Beside("another") != 15 {
		t.Errorf("got %+v", cost)
	}
}
