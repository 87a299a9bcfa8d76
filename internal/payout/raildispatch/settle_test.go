package raildispatch

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
)

func TestTransferThatIsFoundAfterARefusalIsRecordedOnce(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	l.restarted("query RetryTransfer again", rails.Result{State: rails.Pending})
	l.restarted("query again", rails.Result{State: rails.Pending})
	l.is(domain.Submitted, false)
}

func TestRefusalsProveThatNothingWasSent(t *testing.T) {
	equal(t, "after a restart", (&standing{}).unsent(), false)
	equal(t, "with a ticket", (&standing{ticket: ticket{attempt: 2}}).unsent(), true)
	equal(t, "after refusals alone", (&standing{allRefused: true}).unsent(), true)
}

func TestOnlyThePayeesCausesAllowAnotherAccount(t *testing.T) {
	for cause, want := range map[domain.Cause]bool{
		domain.CausePayee: true, domain.CausePayeeLimit: true, domain.CauseUnconfirmed: true,
		domain.CauseFunds: false, domain.CauseSettings: false, domain.CauseStopped: false,
	} {
		equal(t, string(cause), rails.Result{State: rails.Failed, Cause: cause}.Correctable(), want)
	}
}

func TestPendingTransferEndsOnlyAProvedRefusal(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		attempts domain.Attempts
		want     domain.Command
	}{
		"never refused":    {domain.Attempts{Last: 1}, nil},
		"refused":          {domain.Attempts{Last: 1, Code: "NO_FUNDS"}, domain.RetryTransfer{Payout: "P1", Attempt: 2, Found: true}},
		"in doubt already": {domain.Attempts{Last: 1, Code: "NO_FUNDS", InDoubt: true}, nil},
	} {
		d := &Dispatcher{o: Options{AskFirst: DefaultAskFirst, AskMax: DefaultAskMax}}
		j := job{d: d, payout: "P1", standing: &standing{Attempts: c.attempts}}
		if got := j.pending(nil, rails.Result{State: rails.Pending}, follow.Work{}).command; got != c.want {
			t.Errorf("%s: it records %+v, want %+v", name, got, c.want)
		}
	}
}
