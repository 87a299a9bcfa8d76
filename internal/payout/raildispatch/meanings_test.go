package raildispatch_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/rails"
)

// TestMeanings is the second half of the tables of answers that each rail's tests have: what a
// payout comes to by what they can mean, however often it is said. Only paid and failed end it.
func TestMeanings(t *testing.T) {
	for _, tt := range []struct {
		name   string
		says   answer
		state  domain.PayoutState
		person bool // somebody is told what to do
	}{
		{"paid", answer{result: rails.Result{State: rails.Paid, RailID: "R1"}}, domain.Paid, false},
		{"paid, and how much", answer{result: rails.Result{State: rails.Paid, RailID: "R1", Money: domain.Money{Minor: 1234, Currency: "CNY"}}}, domain.Paid, false},
		{"paid, of another amount", answer{result: rails.Result{State: rails.Paid, RailID: "R1", Money: domain.Money{Minor: 1235, Currency: "CNY"}}}, domain.Unknown, true},
		{"failed", answer{result: rails.Result{State: rails.Failed, Code: "ACCOUNT_FROZEN"}}, domain.Failed, false},
		{"failed, and a person should look", answer{result: rails.Result{State: rails.Failed, Code: "MERCHANT_REJECT", Look: true}}, domain.Failed, true},
		{"pending", answer{result: rails.Result{State: rails.Pending}}, domain.Submitted, false},
		{"pending, the same order again", answer{result: rails.Result{State: rails.Pending, Repeat: true}}, domain.Submitted, false},
		{"waits for the customer", answer{result: rails.Result{State: rails.Pending, Waits: "https://pay.example/c"}}, domain.Submitted, false},
		{"unknown", answer{err: errors.New("the answer is 500")}, domain.Unknown, false},
		{"unknown, and a person must look", answer{err: &rails.Trouble{Code: "NO_AUTH", Do: "sign the contract"}}, domain.Unknown, true},
		{"not found", answer{result: rails.Result{State: rails.NotFound}}, domain.Unknown, false},
		{"nothing at all", answer{}, domain.Unknown, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			w := newWorld(t)
			rail := &calls{Rail: &payer{name: "own", pays: []answer{tt.says}, asks: []answer{tt.says}}}
			o := w.options()
			o.Rail = rail
			d, _ := w.dispatch(o)
			w.merchant("m")
			no := w.Request("m", "a", 1234)
			state := func() domain.PayoutState { return w.State("m").Payouts[no].State }
			ends := tt.state == domain.Paid || tt.state == domain.Failed
			w.Eventually(func() string { return "it is " + string(state()) }, func() bool { return state() == tt.state && (ends || len(rail.all()) > 4) })
			if got := state(); got != tt.state {
				t.Errorf("it was %s, and is %s", tt.state, got)
			}
			if n := d.Confirming(); (n == 1) != (tt.says.result.Waits != "") {
				t.Errorf("%d payouts wait for their payees", n)
			}
			held := w.State("m").Wallet.Held
			if (held == 0) != ends {
				t.Errorf("the wallet holds %d", held)
			}
			if told := d.Trouble("own") != nil; told != tt.person {
				t.Errorf("somebody is told: %v", told)
			}
		})
	}
}

// A payment that goes on when it is ordered again may not: the account is empty, say. It is as
// pending as before, and somebody is told why.
func TestRepeatRefused(t *testing.T) {
	w := newWorld(t)
	again := answer{result: rails.Result{State: rails.Pending, Repeat: true}}
	rail := &calls{Rail: &payer{name: "own", pays: []answer{again, {err: &rails.Trouble{Code: "NOT_ENOUGH", Do: "top up"}}}, asks: []answer{again}}}
	o := w.options()
	o.Rail = rail
	d, _ := w.dispatch(o)
	w.merchant("m")
	no := w.Request("m", "a", 1234)
	w.Eventually(func() string { return "nobody is told" }, func() bool { return d.Trouble("own") != nil })
	if got := w.State("m").Payouts[no].State; got != domain.Submitted {
		t.Errorf("it is %s", got)
	}
}

// What only one payout's trouble told is over when somebody has ended that payout.
func TestTroubleEndsWithItsPayout(t *testing.T) {
	w := newWorld(t)
	o := w.options()
	asks := answer{err: &rails.Trouble{Code: "USER_ERROR", Do: "see the console"}}
	o.Rail = &payer{name: "own", pays: []answer{asks}, asks: []answer{asks}}
	d, _ := w.dispatch(o)
	w.merchant("m")
	no := w.Request("m", "a", 1234)
	w.Eventually(func() string { return "nobody is told" }, func() bool { return d.Trouble("own") != nil })
	w.Wait("m", no, "PayoutOutcomeUnknown")
	w.Give("m", "by hand", ledgertest.Platform, ledgertest.Day(1), domain.RecordFailed{Payout: no, Code: "NOT_PAID", Evidence: "console"})
	w.Eventually(func() string { return "it is told still" }, func() bool { return d.Trouble("own") == nil })
}
