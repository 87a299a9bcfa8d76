package reconcile

import (
	"fmt"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

// neighbour adds the merchant m2, which began March with 100.00, and returns the row of its one payout.
func (s *shop) neighbour(p bankRow) bankRow {
	give := func(by domain.Actor, day int, c domain.Command) string {
		return s.Give("m2", s.key(), by, march(day), c).Payout()
	}
	give(ledgertest.Platform, -5, domain.RegisterMerchant{
		Profile: s.State("m1").Profile, Owner: domain.Operator{ID: ledgertest.Owner.ID, Phone: domain.Subject{Pseudonym: "ph"}},
	})
	give(ledgertest.Platform, -5, domain.CreditWallet{Money: cny(100_00), Reference: "t1"})
	give(ledgertest.Owner, -5, domain.OpenService{Agreement: "1"})
	give(ledgertest.Owner, -5, domain.SetSMSExemption{Max: cny(50_00)})
	no := give(ledgertest.Owner, p.day, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: cny(-p.minor), OrderNo: "o1", Reason: "shipping", Entry: "api"}})
	give(domain.Actor{Role: domain.RoleProcessor}, p.day, domain.SubmitPayout{Payout: no, Rail: p.text})
	give(domain.Actor{Role: domain.RoleProcessor}, p.day, domain.RecordPaid{Payout: no})
	return bankRow{p.day, no, p.minor}
}

func TestRowStaysWithItsAccountsShop(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -10_00})
	theirs := s.neighbour(bankRow{2, "other", -11_00})
	s.give(ledgertest.Platform, march(4), domain.CreditWallet{Money: cny(70_00), Reference: "top-up-2"})
	s.give(finance, march(9), domain.AdjustWallet{Category: "fee", Money: cny(25_00), Reference: "by hand"})
	s.upload("bank", 500_00, s.paid[0])
	s.upload("other", 100_00, bankRow{2, "补偿", theirs.minor}, bankRow{4, "top-up-2", 70_00}, bankRow{8, "收费 年费", -25_00}, bankRow{9, "退汇", 10_00})
	s.rejects(s.book("fee", 25_00, "theirs", s.open(-25_00)...), ErrOtherShop)
	s.rejects(s.decide("pair", s.open(70_00, -70_00)...), ErrOtherShop)
	s.rejects(s.assign(s.paid[0].text), ErrOtherShop)
	s.must(s.accept(finance, s.suggestions()))
	s.lists("possible_return 1 assign", "outstanding_top_up 1 upload", "outstanding_entry 1 upload", "unbooked_top_up 1 top_up")
	s.has(535_00)
	if got := s.State("m2").Wallet.Available; got != 64_00 {
		t.Errorf("the other wallet has %d", got)
	}
}

func TestFeeInASharedAccountFollowsItsPayout(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -10_00})
	theirs := s.neighbour(bankRow{2, "bank", -11_00})
	s.upload("bank", 600_00, s.paid[0], bankRow{2, "收费", -10}, bankRow{2, "补偿", theirs.minor}, bankRow{2, "收费", -20}, bankRow{8, "收费 年费", -25_00})
	s.must(s.accept(finance, Acceptance{IDs: []string{s.line(unnumberedPayout).ID}}))
	s.must(s.accept(finance, s.suggestions()))
	s.lists("unbooked_fee 1 book")
	yearly := []string{s.line(unbookedFee).ID}
	s.rejects(s.accept(finance, Acceptance{IDs: yearly}), ErrOtherShop)
	s.must(s.accept(finance, Acceptance{IDs: yearly, Merchant: "m2"}))
	s.has(489_90)
	s.lists()
}

func TestOwnersOfAccounts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		paid       []railUse
		configured map[string][]string
		want       string
	}{
		"nothing is known":     {nil, nil, "map[x:[a b] y:[a b]]"},
		"by their payouts":     {[]railUse{{"a", "x"}, {"b", "y"}}, nil, "map[x:[a] y:[b]]"},
		"before a payout":      {[]railUse{{"a", "x"}}, nil, "map[x:[a b] y:[b]]"},
		"by the settings":      {nil, map[string][]string{"x": nil, "y": {"b"}}, "map[x:[a] y:[b]]"},
		"a new default rail":   {[]railUse{{"a", "x"}, {"b", "y"}}, map[string][]string{"y": nil}, "map[x:[a] y:[a b]]"},
		"moved to its own one": {[]railUse{{"b", "x"}}, map[string][]string{"x": nil, "y": {"b"}}, "map[x:[a b] y:[b]]"},
	} {
		s, m := newSides(), &matcher{BankQuery: BankQuery{Merchants: c.configured}}
		s.accounts = map[accountKey]account{{rail: "x"}: nil, {rail: "y"}: nil}
		for _, use := range append(c.paid, railUse{"a", ""}, railUse{"b", ""}) {
			s.uses[use] = true
		}
		m.findOwners(s)
		if got := fmt.Sprint(m.owners.of); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestOneShopsOpeningBalanceDoesNotCoverAnothers(t *testing.T) {
	t.Parallel()
	for _, opening := range []int64{525_00, 8000_00} {
		s := openShop(t, bankRow{2, "bank", -10_00})
		theirs := s.neighbour(bankRow{2, "other", -11_00})
		s.upload("bank", opening, s.paid[0], bankRow{3, "货款", 59_00})
		s.lists("outstanding_payout 1 upload", "opening_balance 2 explain", "other_business 1 explain!")
		s.upload("other", 75_00, bankRow{2, "补偿", theirs.minor})
		s.lists("unnumbered_payout 1 pair!", "opening_balance 3 explain", "other_business 1 explain!")
	}
}

func TestEqualPayoutsOfTwoShopsEachGetAFee(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -10_00})
	s.neighbour(bankRow{2, "bank", -10_00})
	s.upload("bank", 600_00, slices.Repeat([]bankRow{{2, "补偿", -10_00}, {2, "收费", -10}}, 2)...)
	s.must(s.accept(finance, s.suggestions()))
	s.lists()
	s.has(489_90)
}
