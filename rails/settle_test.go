package rails

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestTransferThatIsFoundAfterARefusalIsRecordedOnce(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	l.restarted("query RetryTransfer again", Result{State: Pending})
	l.restarted("query again", Result{State: Pending})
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
		equal(t, string(cause), Result{State: Failed, Cause: cause}.Correctable(), want)
	}
}
