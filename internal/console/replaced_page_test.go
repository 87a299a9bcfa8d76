package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestReplacementSpeaksInAShopsWords(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first, owner := s.pay("o1", "5.00"), s.as(apitest.Owner)
	s.as(apitest.Agent).act(payoutAddress(first), "not_received")
	owner.act(caseAddress(first+"-D1"), "uphold", "reason", "it did not arrive")
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "shipping", Replaces: first}
	second := s.ask(apitest.Agent, q).PayoutNo
	arrived := english("record.resent.arrived", "money", "¥5.00")
	owner.get(payoutAddress(second)).lacks(t, arrived)
	s.approveAndPay(second)
	owner.get(payoutAddress(second)).has(t, arrived)
	owner.get(payoutAddress(first)).has(t, english("record.resent.failed", "money", "¥5.00"))
}

func TestLoweredPayoutKeepsTheAgentsNote(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("120.00"), Reason: "shipping", InternalNote: "broken lid"}
	q.Replaces = s.ask(apitest.Agent, q).PayoutNo
	q.Money, q.Because = apitest.CNY("60.00"), "lowered"
	lowered := s.ask(apitest.Owner, q).PayoutNo
	s.as(apitest.Owner).get(payoutAddress(lowered)).has(t, english("todo.note", "who", "amy", "note", "broken lid"))
}

func (s *site) approveAndPay(no string) {
	s.t.Helper()
	ctx, amy := s.t.Context(), s.As(apitest.Agent).Merchant("m1")
	confirm := func() error {
		code, err := s.Code(ctx, no)
		if err == nil {
			_, err = amy.ConfirmSMS(ctx, no, code)
		}
		return err
	}
	for range 2 { // the policy decides whether the code or the approval comes first
		var err error
		switch s.payout(no).Status {
		case "AWAITING_SMS":
			err = confirm()
		case "AWAITING_APPROVAL":
			_, err = s.As(apitest.Owner).Merchant("m1").Approve(ctx, no, "")
		}
		if err != nil {
			s.t.Fatal(err)
		}
	}
	if _, err := amy.AwaitPayout(ctx, no); err != nil {
		s.t.Fatal(err)
	}
}
