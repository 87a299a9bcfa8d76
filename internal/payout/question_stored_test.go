package payout

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// refusal records a request that the ledger must refuse.
func (s *shop) refusal(r Request) (Question, ledger.Receipt) {
	s.t.Helper()
	command := s.command(r)
	receipt, err := s.Ledger.Do(s.ctx, ledger.Request{Merchant: "m1", Key: s.key(), Actor: r.Actor, Command: *command})
	s.check(err)
	if receipt.Refusal() == nil {
		s.t.Fatal("the request was accepted")
	}
	return Question{Merchant: "m1", Actor: r.Actor, Terms: command.PayoutTerms, Failures: receipt.Refusal().Failures}, receipt
}

func TestAnswersToARefusedDuplicate(t *testing.T) {
	s := newShop(t)
	views := s.startViews()
	s.put("part", sale("lily", ""))
	s.put("other", sale("lily", ""))
	s.requested(asking("part", 5_00, "quality"))
	s.put("main", sale("lily", ""), "part")
	for _, c := range []struct {
		order string
		by    domain.Actor
		want  string
	}{
		{"main", amy, "A: mistake additional(A)"},
		{"main", owner, "A: mistake additional(A)"},
		{"other", amy, "A: additional(A)"},
		{"unknown", amy, "A: additional(A)"},
	} {
		r := asking(c.order, 5_00, "quality")
		r.Actor, r.Customer = c.by, "lily"
		q, receipt := s.refusal(r)
		expect(t, c.by.ID+" on "+c.order, s.describe(EarlierAtRefusal(s.ctx, views, q, false, receipt)), c.want)
		expect(t, "a program on "+c.order, s.describe(EarlierAtRefusal(s.ctx, views, q, true, receipt)), "A:")
	}
}

func TestRefusalNamesAResentPayoutOnlyIfALimitCountsIt(t *testing.T) {
	s := newShop(t)
	views := s.startViews()
	s.put("o1", sale("lily", ""))
	resend := asking("o1", 200_00, "quality")
	no := s.paid(resend)
	resend.Terms.Replaces, resend.Terms.Because = no, domain.BecauseNotReceived
	q, receipt := s.refusal(resend)
	expect(t, "over the limit", s.describe(EarlierAtRefusal(s.ctx, views, q, false, receipt)), "A: report additional(A)")
	q.Failures = suspecting(no)
	expect(t, "also suspected", s.describe(EarlierAtRefusal(s.ctx, views, q, false, receipt)), "A: report additional(A)")

	// A refusal that names no payout does not wait for the views.
	resend.Terms.Money, resend.Terms.Reason = cny(5_00), "tip"
	q, receipt = s.refusal(resend)
	expect(t, "refused for its reason", s.describe(EarlierAtRefusal(s.ctx, nil, q, false, receipt)), "")
	q, receipt = s.refusal(asking("o1", 150_00, "other"))
	expect(t, "no resend", s.describe(EarlierAtRefusal(s.ctx, nil, q, false, receipt)), "")
}
