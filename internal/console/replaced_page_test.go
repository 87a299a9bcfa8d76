package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestReplacementSpeaksInAShopsWords(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	first, owner := s.Pay("o1", "5.00"), s.BrowserAs(apitest.Owner)
	s.BrowserAs(apitest.Agent).Act(PayoutAddress(first), "not_received")
	owner.Act(CaseAddress(first+"-D1"), "uphold", "reason", "it did not arrive")
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "shipping", Replaces: first}
	second := s.Ask(apitest.Agent, q).PayoutNo
	arrived := English("record.resent.arrived", "money", "¥5.00")
	owner.Get(PayoutAddress(second)).Lacks(t, arrived)
	s.ApproveAndPay(second)
	owner.Get(PayoutAddress(second)).Has(t, arrived)
	owner.Get(PayoutAddress(first)).Has(t, English("record.resent.failed", "money", "¥5.00"))
}

func TestLoweredPayoutKeepsTheAgentsNote(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("120.00"), Reason: "shipping", InternalNote: "broken lid"}
	q.Replaces = s.Ask(apitest.Agent, q).PayoutNo
	q.Money, q.Because = apitest.CNY("60.00"), "lowered"
	lowered := s.Ask(apitest.Owner, q).PayoutNo
	s.BrowserAs(apitest.Owner).Get(PayoutAddress(lowered)).Has(t, English("todo.note", "who", "amy", "note", "broken lid"))
}

// ApproveAndPay takes a payout that awaits approval to its payment.
func (s *Site) ApproveAndPay(no string) {
	s.T.Helper()
	ctx, amy := s.T.Context(), s.As(apitest.Agent).Merchant("m1")
	confirm := func() error {
		code, err := s.Code(ctx, no)
		if err == nil {
			_, err = amy.ConfirmSMS(ctx, no, code)
		}
		return err
	}
	for range 2 { // the policy decides whether the code or the approval comes first
		var err error
		switch s.Payout(no).Status {
		case "AWAITING_SMS":
			err = confirm()
		case "AWAITING_APPROVAL":
			_, err = s.As(apitest.Owner).Merchant("m1").Approve(ctx, no, "")
		}
		if err != nil {
			s.T.Fatal(err)
		}
	}
	if _, err := amy.AwaitPayout(ctx, no); err != nil {
		s.T.Fatal(err)
	}
}
