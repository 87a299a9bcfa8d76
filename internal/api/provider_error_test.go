package api

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestProviderErrorOfAPayout(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	no := w.submitted("o1", "sandbox")
	w.process(domain.RecordRefused{Payout: no, Attempt: 1, Cause: domain.CauseFunds, Code: "EMPTY", Why: "top up"}, "refused")
	w.process(domain.RetryTransfer{Payout: no, Attempt: 2}, "retry")
	p := w.payout(no)
	if e := p.ProviderError; e == nil || e.RetryUntil == nil || p.Status != "SUBMITTED" || p.FailureCode != "" ||
		*e != (types.ProviderError{Cause: "funds", FixedBy: "operator", Code: "EMPTY", Why: "top up", Retrying: true, RetryUntil: e.RetryUntil}) {
		t.Errorf("a refused payout is %s with %+v", p.Status, e)
	}
	w.wantTasks(asOwner, "refused! o1 SUBMITTED EMPTY")

	w.process(domain.RecordFailed{Payout: no, Attempt: 2, Cause: domain.CausePayee, Code: "NAME"}, "failed")
	if e := w.payout(no).ProviderError; e == nil || *e != (types.ProviderError{Cause: "payee", FixedBy: "customer", Code: "NAME"}) {
		t.Errorf("a failed payout has %+v", e)
	}
	w.process(domain.RecordPaid{Payout: no}, "paid")
	if e := w.payout(no).ProviderError; e != nil {
		t.Errorf("a paid payout has %+v", e)
	}
}
