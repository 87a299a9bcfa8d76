package recovery

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestLostFailureIsNamed(t *testing.T) {
	const no = "P0BQ7ZK3M5N8R2T4V6X9A"
	const advice = " failed on rail bank: pay the customer again if they are still unpaid, and close its break"
	for name, test := range map[string]struct {
		run               run
		merchant          string
		check, unresolved []string
	}{
		"only merchant": {run: run{merchants: []string{"m1"}}, merchant: "m1", check: []string{"m1: lost payout " + no + " of CNY 16.00" + advice}},
		"known order": {
			run: run{owners: map[string]owner{no: {merchant: "m2", orderNo: "o1"}}}, merchant: "m2",
			check: []string{"m2: lost payout " + no + " of CNY 16.00 for order o1" + advice},
		},
		"several merchants": {
			run:        run{merchants: []string{"m1", "m2"}},
			unresolved: []string{"lost payout " + no + " of CNY 16.00 failed on rail bank, and no merchant is known: name it in --payouts"},
		},
		"a later transfer paid it": {run: run{merchants: []string{"m1"}, booked: map[string]bool{domain.TransferReference(no, 2): true}}},
	} {
		line := domain.StatementLine{Reference: no, Outcome: domain.LineFailed, Money: domain.Money{Minor: 16_00, Currency: "CNY"}}
		r := &test.run
		merchant := r.reportFailure(&payment{rail: "bank", number: no, lines: []domain.StatementLine{line}})
		if merchant != test.merchant || !cmp.Equal(r.report.Check, test.check) || !cmp.Equal(r.report.Unresolved, test.unresolved) {
			t.Errorf("%s: merchant %q, report %+v", name, merchant, r.report)
		}
	}
}

func TestFailureInSurvivingEventsIsRemembered(t *testing.T) {
	s, _ := newService(t)
	money := domain.Money{Minor: 16_00, Currency: "CNY"}
	for _, e := range []domain.Event{
		domain.PayoutFailed{Payout: "P1", Money: money},
		domain.PayoutExpired{Payout: "P1", Money: money},
		domain.PayoutReturned{Payout: "P1", Money: money},
		domain.PayoutCancelled{Payout: "P1", Money: money, StillUnpaid: true},
		domain.PayoutRejected{Payout: "P1", Money: money, Failures: &[]domain.Failure{{}}},
	} {
		r := &run{o: s.o, request: Request{Events: fileOf(t, e, restored)}, failed: map[string]domain.Money{}, endedAt: map[string]int64{}}
		if err := r.readEvents(t.Context()); err != nil || r.failed["P1"] != money {
			t.Errorf("%T: error %v, failed %v", e, err, r.failed)
		}
	}
}
