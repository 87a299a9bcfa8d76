package smsdispatch_test

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// The original proves paid before the replacement's code is sent.
func TestNoCodeForAStoppedReplacement(t *testing.T) {
	w := newWorld(t)
	w.merchant("m", "ph_m")
	processor := domain.Actor{Role: domain.RoleProcessor}
	original := w.Request("m", "a", 10_00)
	sent, err := w.book().Last(t.Context(), "m", original)
	if err != nil {
		t.Fatal(err)
	}
	w.confirm("m", original, sent.Code)
	w.Give("m", "submit", processor, day(1), domain.SubmitPayout{Payout: original, Rail: "sandbox"})
	w.Give("m", "fail", processor, day(1), domain.RecordFailed{Payout: original, Code: "CLOSED"})
	replacement := w.Give("m", "again", owner, day(1), domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: cny(10_00), Reason: "shipping", Entry: "cli", OrderNo: "o-a", Customer: &domain.Subject{Pseudonym: "cu_a"},
	}}).Payout()
	w.Give("m", "paid", processor, day(1), domain.RecordPaid{Payout: original, RailID: "r1"})
	if state := w.State("m").Payouts[replacement].State; state != domain.Rejected {
		t.Fatalf("the replacement is %s", state)
	}

	d, stop := w.dispatch(w.options())
	w.idle(d)
	stop()
	if sent := w.inbox.Messages(); len(sent) != 0 {
		t.Errorf("its code was sent: %+v", sent)
	}
	if open, err := w.book().Open(t.Context(), "m"); err != nil || len(open) != 0 {
		t.Errorf("its code is listed: %+v, %v", open, err)
	}
}
