package payout

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func TestRequestThatContinuesAPayoutKeepsItsOrderNumber(t *testing.T) {
	s := newShop(t)
	s.put("p1", sale("lily", ""))
	s.put("p2", sale("lily", ""))
	s.put("other", sale("rose", ""))
	unpaid := s.failed(asking("p1", 5_00, "quality"))
	closed := s.failed(asking("p2", 6_00, "shipping"))
	s.give(owner, domain.CloseUnpaid{Payouts: &[]string{closed}, Why: "paid in cash"})
	unrelated := s.requested(asking("other", 5_00, "quality"))
	s.put("main", sale("lily", ""), "p1", "p2")

	for name, c := range map[string]struct {
		terms domain.PayoutTerms
		want  string
	}{
		"something new":             {domain.PayoutTerms{Money: cny(9_00), Reason: "other"}, "main"},
		"an unpaid payout's amount": {domain.PayoutTerms{Money: cny(5_00), Reason: "other"}, "p1"},
		"an unpaid payout's reason": {domain.PayoutTerms{Money: cny(9_00), Reason: "quality"}, "main"},
		"a closed payout's reason":  {domain.PayoutTerms{Money: cny(9_00), Reason: "shipping"}, "p2"},
		"a replacement":             {domain.PayoutTerms{Money: cny(9_00), Replaces: unpaid}, "p1"},
		"a follow-up":               {domain.PayoutTerms{Money: cny(5_00), Earlier: closed}, "p2"},
		"an unknown payout":         {domain.PayoutTerms{Money: cny(9_00), Replaces: "UNKNOWN"}, "main"},
		"another purchase's payout": {domain.PayoutTerms{Money: cny(9_00), Earlier: unrelated}, "main"},
	} {
		for _, c.terms.OrderNo = range []string{"main", "p1"} {
			got := s.command(Request{Merchant: "m1", Actor: amy, Terms: c.terms})
			expect(t, name+" under "+c.terms.OrderNo, []string{got.OrderNo, got.Order.ID}, []string{c.want, c.want})
		}
	}
}

func TestAdditionalPayoutKeepsAShortNumberButNotAPart(t *testing.T) {
	s := newShop(t)
	s.put("#7", sale("lily", ""))
	s.put("part", sale("rose", ""))
	onShort, onPart := s.requested(s.stating("7", sale("lily", ""))), s.requested(asking("part", 5_00, "quality"))
	s.put("main", sale("rose", ""), "part")
	for asked, c := range map[string]struct{ earlier, want string }{"7": {onShort, "7"}, "part": {onPart, "main"}} {
		r := asking(asked, 3_00, "quality")
		r.Terms.AdditionalTo = &[]string{c.earlier}
		expect(t, asked, s.command(r).OrderNo, c.want)
	}
}

func TestShortNumberNeedsAPayoutOfTheOrdersCustomer(t *testing.T) {
	s := newShop(t)
	s.put("#7", sale("lily", ""))
	r := asking("7", 3_00, "quality")
	r.Terms.Earlier = s.requested(s.stating("7", sale("rose", "")))
	_, ambiguous := errors.AsType[*purchase.Ambiguous](s.Prepare(s.ctx, r).Veto)
	expect(t, "a follow-up of another customer's payout is ambiguous", ambiguous, true)
}
