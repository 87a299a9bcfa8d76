package node

import (
	"context"
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/rails"
)

// queriedRail gives every query the same response.
type queriedRail struct {
	rails.Rail
	result rails.Result
	err    error
}

func (r queriedRail) Query(context.Context, string) (rails.Result, error) { return r.result, r.err }

func TestRailsAreAskedForALostPayment(t *testing.T) {
	t.Parallel()
	silent := link{rail: queriedRail{err: context.DeadlineExceeded}}
	if _, err := (route{links: []link{silent}}).findPayment(t.Context(), "P1"); !errors.Is(err, epochs.ErrPaymentPending) {
		t.Errorf("an open rail that does not answer: %v", err)
	}
	silent.Closed = true
	for name, c := range map[string]struct {
		result rails.Result
		rail   string
		err    error
	}{
		"paid":     {rails.Result{State: rails.Paid}, "bank", nil},
		"returned": {rails.Result{State: rails.Paid, Returned: true}, "", nil},
		"pending":  {rails.Result{State: rails.Pending}, "", epochs.ErrPaymentPending},
		"unknown":  {rails.Result{State: rails.NotFound}, "", nil},
	} {
		bank := link{rail: queriedRail{result: c.result}}
		bank.Name = "bank"
		found, err := route{links: []link{silent, bank}}.findPayment(t.Context(), "P1")
		if found.Rail != c.rail || !errors.Is(err, c.err) {
			t.Errorf("%s: found %+v, %v", name, found, err)
		}
	}
}
