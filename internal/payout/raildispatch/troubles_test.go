package raildispatch

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

func TestStopEndsWithThePayoutThatMetIt(t *testing.T) {
	d := NewDispatcher(newFixture(t).Options)
	d.troubles.note("bank", sighting{Trouble: *errFunds, payout: "has ended"})
	equal(t, "obstacles", len(d.Obstacles()), 0)
	d.troubles.note("bank", sighting{Trouble: *errFunds, payout: "failed for it", ended: true})
	equal(t, "obstacles after a failure", len(d.Obstacles()), 1)
}

func TestPayoutBehindAStopIsNotStuckItself(t *testing.T) {
	var all troubles
	all.note("bank", sighting{Trouble: rails.Trouble{Code: "ODD"}, payout: "p", payee: "ann"})
	equal(t, "stuck", len(all.byRail["bank"].stuck), 1)
	all.note("bank", sighting{Trouble: *errFunds, payout: "p"})
	equal(t, "stuck behind a stop", len(all.byRail["bank"].stuck), 0)
}

// After a restart, several old payouts can meet a trouble of their past at once.
func TestOnlyARefusedOrderIsEvidenceOfAStop(t *testing.T) {
	l := newLogged(t)
	odd := &rails.Trouble{Code: "ODD"}
	l.restarted("query RecordUnknown !ODD again", odd)
	l.submit("second", "")
	l.try(1, "query RecordUnknown !ODD again", odd)
	equal(t, "stop", l.d.troubles.byRail["bank"].stop, nil)
	l.is(domain.Unknown, false)
}
