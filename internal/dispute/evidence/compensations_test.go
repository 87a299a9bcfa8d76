package evidence_test

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// Evidence hides an order's other compensations, but must keep what the limits read of them.
func TestRequestsBesidePostageAndRecordsAreDecidedAgain(t *testing.T) {
	share, err := domain.ParsePercent("100")
	if err != nil {
		t.Fatal(err)
	}
	const postage = domain.ReasonReturnShipping
	s := &chainShop{shop: newShop(t, domain.Policy{
		SMSExemptMax: new(cny(50_00)), DuplicateMinutes: 1, OrderPercentMax: &share, AllowanceReason: postage, AllowanceAmount: new(cny(12_00)),
	})}
	s.do(owner, domain.SetSMSExemption{Max: cny(50_00)}, "SMSExemptionSet")
	terms := func(reason string, minor int64, onTopOf ...string) domain.PayoutTerms {
		terms := s.terms(reason, "pa_1", "")
		terms.Money, terms.Order.Total, terms.AdditionalTo = cny(minor), cny(20_00), domain.Several(onTopOf)
		return terms
	}
	first := s.pay(terms(postage, 10_00))
	s.refuse(terms(postage, 3_00, first), domain.RuleOrderAmountExceeded)
	s.do(owner, domain.RecordPaidElsewhere{OrderNo: "o1", Money: cny(5_00), Reason: "quality", External: "packet"}, "PaidElsewhereRecorded")
	s.refuse(terms("quality", 4_00), domain.RuleDuplicateSuspected)
	s.refuse(terms("other", 5_00), domain.RuleDuplicateSuspected)
	s.refuse(terms("other", 15_01), domain.RuleOrderAmountExceeded)
	s.pay(terms("quality", 15_00, domain.ElsewhereNo("packet")))

	p := newProver(t, s.log)
	for i, of := range p.payouts {
		if _, _, alone := p.verified(of, false); !alone.Story.Decision.Again {
			t.Errorf("request %d gets another decision from its evidence", i)
		}
	}
}
