package payout

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

func TestStoredOrderIsNilIfThereIsNone(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	ofWaiting := func(orderNo string) *domain.OrderFacts {
		order, _ := s.OrderOfWaiting(s.ctx, "m1", orderNo, "P1")
		return order
	}
	for orderNo, want := range map[string]bool{"o1": true, "o2": false, "": false} {
		expect(t, "found "+orderNo, s.StoredOrder(s.ctx, "m1", orderNo) != nil, want)
		expect(t, "found for a waiting payout "+orderNo, ofWaiting(orderNo) != nil, want)
	}
	s.Purchases.Orders = nil
	expect(t, "without a store", s.StoredOrder(s.ctx, "m1", "o1"), nil)
	expect(t, "for a waiting payout without a store", ofWaiting("o1"), nil)
}

func TestWhatAnAllowanceLeavesForAReplacement(t *testing.T) {
	s := newShop(t)
	s.policy.AllowanceReason, s.policy.AllowanceAmount = "shipping", new(cny(12_00))
	s.publish()
	s.put("part", sale("lily", ""))
	s.paid(asking("part", 8_00, "shipping"))
	s.put("main", sale("lily", ""), "part")
	s.putFacts(domain.OrderFacts{ID: "dollars", Total: domain.Money{Minor: 300_00, Currency: "USD"}})
	left := func(minor int64) *types.Money { return workflow.WireMoney(cny(minor)) }
	for name, c := range map[string]struct {
		payout      domain.Payout
		replaceable string
		want        *types.Money
	}{
		"just enough":        {domain.Payout{Order: "main", Money: cny(4_00), Allowance: true}, types.Replaceable, nil},
		"a part has used it": {domain.Payout{Order: "main", Money: cny(4_01), Allowance: true}, types.Replaceable, left(4_00)},
		"not replaceable":    {domain.Payout{Order: "main", Money: cny(4_01), Allowance: true}, "", nil},
		"from no allowance":  {domain.Payout{Order: "main", Money: cny(4_01)}, types.Replaceable, nil},
		"an unknown order":   {domain.Payout{Order: "unknown", Money: cny(12_00), Allowance: true}, types.Replaceable, nil},
		"another currency":   {domain.Payout{Order: "dollars", Money: cny(12_00), Allowance: true}, types.Replaceable, nil},
	} {
		c.payout.Reason = "shipping"
		expect(t, name, s.AllowanceShortOf(s.ctx, "m1", AgainFromAllowance(&c.payout, c.replaceable)), c.want)
	}
}

func TestWhichPayoutsAreReplaceable(t *testing.T) {
	s := newShop(t)
	cancelled := func(r Request) string {
		no := s.requested(r)
		s.give(amy, domain.CancelPayout{Payout: no})
		return no
	}
	for _, c := range []struct {
		name        string
		first       func(Request) string // of 5.00 for quality
		laterReason string               // of a paid 6.00, if any
		onTop       bool
		want        string
	}{
		{"paid", s.paid, "", false, ""},
		{"failed", s.failed, "", false, types.Replaceable},
		{"failed, and perhaps made up for", s.failed, "other", false, types.ReplaceableAtRisk},
		{"cancelled", cancelled, "", false, types.Replaceable},
		{"cancelled and requested again", cancelled, "quality", false, ""},
		{"cancelled, with another on top", cancelled, "quality", true, types.Replaceable},
	} {
		orderNo := s.key()
		s.put(orderNo, sale("buyer-"+orderNo, ""))
		first, later := c.first(asking(orderNo, 5_00, "quality")), ""
		r := asking(orderNo, 6_00, c.laterReason)
		if c.onTop {
			r.Terms.AdditionalTo = &[]string{first}
		}
		if c.laterReason != "" {
			later = s.paid(r)
		}
		m := s.world.State("m1")
		expect(t, c.name, Replaceable(m, m.Payouts[first]), c.want)
		expect(t, c.name+": paid later", PaidLater(m, m.Payouts[first]), later)
	}
}

func TestWhatRepeatsAWithdrawnPayout(t *testing.T) {
	t.Parallel()
	type payout = *domain.Payout
	for name, c := range map[string]struct {
		change func(withdrawn, other payout)
		want   bool
	}{
		"its reason":        {func(_, other payout) { other.Money = cny(6_00) }, true},
		"its amount":        {func(_, other payout) { other.Reason = "other" }, true},
		"neither":           {func(_, other payout) { other.Money, other.Reason = cny(6_00), "other" }, false},
		"an older one":      {func(_, other payout) { other.Began = 1 }, false},
		"a returned one":    {func(_, other payout) { other.State = domain.Returned }, false},
		"paid elsewhere":    {func(_, other payout) { other.No = "NO-PAYOUT" }, false},
		"the first failed":  {func(first, _ payout) { first.State = domain.Failed }, false},
		"there is no order": {func(first, _ payout) { first.Order = "" }, false},
	} {
		first := &domain.Payout{No: "A", Order: "o1", State: domain.Cancelled, Money: cny(5_00), Reason: "quality", Began: 2}
		other := &domain.Payout{No: "B", Order: "o1", State: domain.Paid, Money: cny(5_00), Reason: "quality", Began: 3}
		c.change(first, other)
		m := domain.NewMerchant("m1")
		m.Payouts = map[string]payout{"A": first, "B": other}
		m.Orders = map[string]*domain.Order{"o1": {Payouts: []domain.OrderPayout{{Payout: other.No, Reason: other.Reason, Amount: other.Money.Minor}}}}
		expect(t, name, requestedAnew(m, first), c.want)
	}
}

func TestPaidLaterCountsFromTheFirstOfAChain(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	r := asking("o1", 5_00, "quality")
	r.Terms.Replaces = s.failed(r)
	between := s.paid(asking("o1", 6_00, "other"))
	replacement := s.failed(r)
	m := s.world.State("m1")
	expect(t, "paid later", PaidLater(m, m.Payouts[replacement]), between)
}

func TestErasedCustomerGetsNoReplacement(t *testing.T) {
	s := newShop(t)
	lily, rose := s.pseudonym("lily"), s.pseudonym("rose")
	s.erase(lily)
	for name, c := range map[string]struct {
		preparer       *Preparer
		customer, want string
	}{
		"erased":          {s.Preparer, lily, ""},
		"not erased":      {s.Preparer, rose, types.Replaceable},
		"without a vault": {&Preparer{}, rose, types.Replaceable},
	} {
		got, err := c.preparer.UnlessErased(s.ctx, "m1", c.customer, types.Replaceable)
		s.check(err)
		expect(t, name, got, c.want)
	}
}

func TestOnlyAClaimOutlastsItsRequester(t *testing.T) {
	s := newShop(t)
	s.give(owner, domain.RemoveAgent{Agent: amy.ID})
	m := s.world.State("m1")
	for name, c := range map[string]struct {
		payout domain.Payout
		want   bool
	}{
		"a removed agent":      {domain.Payout{By: amy}, true},
		"not claimed yet":      {domain.Payout{By: amy, Claim: &domain.Claim{}}, true},
		"claimed":              {domain.Payout{By: amy, Claim: &domain.Claim{Rail: "bank"}}, false},
		"an active agent":      {domain.Payout{By: bot}, false},
		"an unknown agent":     {domain.Payout{By: domain.Actor{Role: domain.RoleAgent, ID: "bob"}}, false},
		"an owner with her ID": {domain.Payout{By: domain.Actor{Role: domain.RoleOwner, ID: amy.ID}}, false},
	} {
		expect(t, name, RequesterRemoved(m, &c.payout), c.want)
	}
}

func TestOpenRefundIsReadByThePolicy(t *testing.T) {
	s := newShop(t)
	s.policy.OrderStates = map[string]string{"rma-7": domain.OrderRefundOpen}
	s.publish()
	expect(t, "no order", s.HasOpenRefund(s.ctx, "m1", nil), false)
	for state, want := range map[string]bool{"": false, "completed": false, "rma-8": false, "rma-7": true, domain.OrderRefundOpen: true} {
		expect(t, state, s.HasOpenRefund(s.ctx, "m1", &domain.OrderFacts{State: state}), want)
	}
}
