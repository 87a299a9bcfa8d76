package evidence_test

import (
	"testing"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

// A correction is decided in the state after its first step, which is an event of another payout.
func TestCorrectionsAreDecidedAgain(t *testing.T) {
	s := newShop(t, domain.Policy{OrderCountMax: 2})
	typo := s.request(0, "", "PayoutRequested").(domain.PayoutRequested)
	correct := func(no string, because domain.Because) []domain.Event {
		terms := typo.PayoutTerms
		terms.Money, terms.Replaces, terms.Because = cny(8_00), no, because
		return s.try(owner, domain.RequestPayout{PayoutTerms: terms})
	}
	code := correct(typo.Payout, domain.BecauseMistake)[2].(domain.SMSChallengeIssued)
	no := code.Payout
	s.do(owner, domain.ConfirmSMS{Payout: no, Code: "123456"}, "SMSAttempted")
	s.do(owner, domain.CompareSMS{Payout: no, Challenge: code.Challenge, Attempt: 1, Matched: true}, "SMSConfirmed")
	s.do(processor, domain.SubmitPayout{Payout: no, Rail: "bank"}, "PayoutSubmitted")
	s.do(processor, domain.RecordPaid{Payout: no, RailID: "tx"}, "PayoutPaid")
	correct(no, domain.BecauseNotReceived)

	p := newProver(t, s.log)
	for _, of := range p.payouts[1:3] {
		for _, whole := range []bool{false, true} {
			_, _, c := p.verified(of, whole)
			if !c.Story.Decision.Again || c.Story.Form != replay.FormCorrection {
				t.Errorf("payout %s, whole %t: decided again %t, form %d", of.No, whole, c.Story.Decision.Again, c.Story.Form)
			}
		}
	}
}

func TestExemptTypedAccountIsDecidedAgain(t *testing.T) {
	s := newShop(t, domain.Policy{PayeeNotOnOrder: domain.PayeeRequireApproval, PayeeCustomersMax: 3, PayeeReviewMax: new(cny(20_00)), SMSExemptMax: new(cny(20_00))})
	s.do(owner, domain.SetSMSExemption{Max: cny(10_00), TypedAccounts: true}, "SMSExemptionSet")
	s.do(owner, domain.AddAgent{Agent: domain.Operator{ID: "ned", Phone: domain.Subject{Pseudonym: "ph_ned"}}}, "AgentAdded")
	s.do(owner, domain.GrantPermissions{Agent: "ned", Permissions: []string{"view", "initiate", "export"}}, "PermissionsGranted")
	s.do(owner, domain.SuggestedQuota("ned", "CNY"), "QuotaSet")
	terms := domain.PayoutTerms{
		Money: cny(8_00), Reason: "shipping", Entry: "api", OrderNo: "typed", Order: &domain.OrderFacts{ID: "typed", Total: cny(80_00)},
		Payee: "pa_1", Account: &domain.PayeeAccount{Pseudonym: "pa_1", ID: "ac_1", Origin: domain.PayeeAdded},
	}
	events := s.try(domain.Actor{Role: domain.RoleAgent, ID: "ned"}, domain.RequestPayout{PayoutTerms: terms})
	if e, _ := events[0].(domain.PayoutRequested); e.Confirm != domain.ConfirmExempt || e.Review == "" {
		t.Fatalf("not exempt with a review: %+v", events)
	}
	p := newProver(t, s.log)
	_, _, c := p.verified(p.payouts[0], false)
	if !c.Story.Decision.Again || c.Story.Form != replay.FormCorrection {
		t.Errorf("decided again %t, form %d", c.Story.Decision.Again, c.Story.Form)
	}
}
