package payout

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestWhoIsOfferedAResend(t *testing.T) {
	t.Parallel()
	for state, want := range map[domain.PayoutState]struct{ program, person bool }{
		domain.Requested:        {},
		domain.AwaitingSMS:      {},
		domain.AwaitingApproval: {},
		domain.Authorized:       {},
		domain.Submitted:        {person: true},
		domain.Unknown:          {person: true},
		domain.Paid:             {person: true},
		domain.Failed:           {program: true, person: true},
		domain.Returned:         {program: true, person: true},
		domain.Expired:          {program: true, person: true},
	} {
		s := situation{
			state:         state,
			isPaid:        state == domain.Paid,
			mayCancel:     func() bool { return false },
			exceedsLimits: func(Answer) bool { return false },
		}
		if got := s.inPlaceOf("A"); (got != nil) != want.person {
			t.Errorf("%s: a person is offered %v", state, got)
		}
		s.isAutomated = true
		s.mayCancel = func() bool { return true } // not even for its own request
		if got := s.inPlaceOf("A"); (got != nil) != want.program {
			t.Errorf("%s: a program is offered %v", state, got)
		}
	}
}
