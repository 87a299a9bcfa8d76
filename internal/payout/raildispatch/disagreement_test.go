package raildispatch_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// late is a rail whose answers wait until they are let go.
type late struct {
	rails.Rail
	asked, letGo chan struct{}
}

func (l late) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	r, err := l.Rail.Pay(ctx, p)
	l.asked <- struct{}{}
	<-l.letGo
	return r, err
}

// When rail and ledger disagree, money that went out is counted, and nothing is
// repeated for ever. That a rail declined what we have as paid, somebody is told.
func TestDisagreementIsSettled(t *testing.T) {
	for name, c := range map[string]struct {
		byHand  domain.Command // before the rail's answer is here
		fault   sandbox.Fault
		want    domain.PayoutState
		reports int
	}{
		"it failed, and was paid": {domain.RecordFailed{Code: "BY_HAND", Evidence: "the bank said so"}, sandbox.Fault{}, domain.Paid, 0},
		"it was paid, and failed": {domain.RecordPaid{Evidence: "the bank said so"}, sandbox.Fault{Kind: sandbox.Fail, Code: "CLOSED"}, domain.Paid, 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.merchant("m")
			w.bank.Script("", c.fault)
			o := w.options()
			rail := late{w.bank, make(chan struct{}), make(chan struct{})}
			o.Rail = rail
			d, _ := w.dispatch(o)
			payout := w.Request("m", "a", 100)
			<-rail.asked
			switch byHand := c.byHand.(type) {
			case domain.RecordFailed:
				byHand.Payout = payout
				w.Give("m", "operator", ledgertest.Platform, day(1), byHand)
			case domain.RecordPaid:
				byHand.Payout = payout
				w.Give("m", "operator", ledgertest.Platform, day(1), byHand)
			}
			close(rail.letGo)
			w.Eventually(func() string { return "no open work" }, func() bool { return d.Stats().Active == 0 })
			m := w.State("m")
			if got := m.Payouts[payout].State; got != c.want {
				t.Errorf("the payout is %s", got)
			}
			if n := len(m.Breaks); n != 1 {
				t.Errorf("%d breaks are open", n)
			}
			if n := strings.Count(w.Log.String(), "conflicts with the ledger"); n != c.reports {
				t.Errorf("it was reported %d times:\n%s", n, w.Log)
			}
		})
	}
}

// odd is a rail that breaks the contract.
type odd struct {
	rails.Rail
	result rails.Result
	err    error
}

func (o odd) Pay(context.Context, rails.Payment) (rails.Result, error) { return o.result, o.err }

// Whatever a rail answers, it must not look like proof of anything.
func TestContractBreachesAreUnknown(t *testing.T) {
	for _, answer := range []odd{
		{result: rails.Result{}},
		{result: rails.Result{State: rails.NotFound}},
		{result: rails.Result{State: 99}},
		{result: rails.Result{State: rails.Paid, RailID: "X"}, err: errors.New("both an answer and an error")},
		{err: errors.New("bell \a and " + strings.Repeat("long ", 1000))},
	} {
		w := newWorld(t)
		w.merchant("m")
		o := w.options()
		answer.Rail = w.bank
		o.Rail = answer
		o.AskFirst, o.AskMax = time.Hour, time.Hour
		_, stop := w.dispatch(o)
		payout := w.Request("m", "a", 100)
		w.Wait("m", payout, "PayoutOutcomeUnknown")
		if held := w.State("m").Wallet.Held; held != 100 {
			t.Errorf("the wallet holds %d", held)
		}
		stop()
	}
}
