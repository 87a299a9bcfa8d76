package payout

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func upTo(withoutApproval, maximum int64) Range {
	return Range{WithoutApproval: cny(withoutApproval), Maximum: cny(maximum)}
}

func TestTypedOrderNeedsACustomerUnderAnyPolicy(t *testing.T) {
	s := newShop(t)
	s.policy.CustomerRequired, s.policy.TypedOrders = false, true
	s.publish()
	r := s.stating("7001", sale("", ""))
	expect(t, "a stated order", s.outlook(r).NeedsCustomer, false)
	r.Order.Typed = true
	expect(t, "a typed order", s.outlook(r).NeedsCustomer, true)
}

func TestOutlookChoosesItsReasons(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	for _, c := range []struct {
		name            string
		allowed, denied []string
		allowance       string

		ordinary     string
		hasAllowance bool
	}{
		{name: "any reason", ordinary: "other"},
		{name: "any but other", denied: []string{"other"}, ordinary: unnamed},
		{name: "a list", allowed: []string{"shipping", "quality"}, ordinary: "shipping"},
		{name: "an allowance", allowed: []string{"shipping", "quality"}, allowance: "shipping", ordinary: "quality", hasAllowance: true},
		{name: "an unlisted allowance", allowed: []string{"quality"}, allowance: "shipping", ordinary: "quality"},
		{name: "a denied allowance", denied: []string{"shipping"}, allowance: "shipping", ordinary: "other"},
	} {
		s.policy.ReasonsAllowed, s.policy.ReasonsDenied = c.allowed, c.denied
		s.policy.AllowanceReason, s.policy.AllowanceAmount = c.allowance, nil
		if c.allowance != "" {
			s.policy.AllowanceAmount = new(cny(12_00))
		}
		s.publish()
		got := s.outlook(asking("o1", 0, ""))
		expect(t, c.name+": reason", got.Reason, c.ordinary)
		expect(t, c.name+": range", got.Range, upTo(90_00, 300_00))
		expect(t, c.name+": has an allowance", got.Allowance != nil, c.hasAllowance)
	}
}

func TestReplacementKeepsAReasonThatIsKnown(t *testing.T) {
	t.Parallel()
	m := domain.NewMerchant("m1")
	m.Payouts = map[string]*domain.Payout{"A": {Reason: "quality"}, "LOST": {}}
	latest := &domain.PolicyPublished{Policy: domain.Policy{AllowanceReason: "shipping"}}
	for replaced, want := range map[string]string{"A": "quality", "LOST": "other", "UNKNOWN": "other"} {
		expect(t, replaced, trial{m: m, latest: latest, terms: domain.PayoutTerms{Replaces: replaced}}.ordinaryReason(), want)
	}
}

func TestOutlookSaysWhyNothingCanBePaid(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	got := s.outlook(asking("o1", 0, "tip"))
	expect(t, "range", got.Range, upTo(0, 0))
	if len(got.Obstacles) != 1 || got.Obstacles[0].Name != "tip" {
		t.Errorf("the obstacles are %+v, want the reason", got.Obstacles)
	}
}

func TestOutlookComesOnTopOfAPayoutUnlessItReplacesIt(t *testing.T) {
	s := newShop(t)
	s.policy.NameUnsettled = true
	s.policy.ApprovalRules = append(s.policy.ApprovalRules, domain.RuleDuplicateSuspected)
	s.publish()
	s.put("o1", sale("lily", ""))
	waiting := s.requested(asking("o1", 10_00, "quality"))
	r := asking("o1", 0, "quality")
	expect(t, "on top", s.outlook(r).Range, upTo(80_00, 290_00))
	r.Terms.Replaces, r.Terms.Because = waiting, domain.BecauseMistake
	expect(t, "in its place", s.outlook(r).Range, upTo(90_00, 300_00))
}

func TestRailLimitsOnlyAnAccountThatItWillPay(t *testing.T) {
	s := newRoutedShop(t)
	s.connect(withAlipay)
	expect(t, "the order's account", s.outlook(asking("alipay", 0, "")).Range, upTo(20_00, 20_00))
	expect(t, "an account yet to be typed", s.outlook(asking("nickname", 0, "")).Range, upTo(0, 300_00))
	_, err := s.RangeOf(s.ctx, asking("nickname", 5_00, "quality"))
	expect(t, "a complete request without one", problemOf(err), "payee")
}

func TestReviewLimitIsListedWhereItEndsTheRange(t *testing.T) {
	s := newShop(t)
	s.policy.PayeeReviewMax = new(cny(30_00))
	s.publish()
	s.put("o1", sale("lily", ""))
	reviewRows := func(payee string) (figures []string) {
		r := asking("o1", 0, "")
		r.Payee = payee
		for _, c := range s.outlook(r).Checks {
			if c.Name == "payee_review_max" {
				figures = append(figures, c.Limit, c.Used, c.Asked)
			}
		}
		return figures
	}
	s.paid(asking("o1", 10_00, "quality"))
	expect(t, "a typed account", reviewRows(alipay), []string{"30.00", "10.00", "20.00"})
	expect(t, "no typed account", reviewRows(""), nil)
	s.paid(asking("o1", 20_00, "other"))
	expect(t, "every amount needs an approval", reviewRows(alipay), nil)
}
