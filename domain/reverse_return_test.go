package domain

import (
	"strings"
	"testing"
	"time"
)

func TestOnlyAPaymentThatHappenedIsRestored(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		from           string
		then, now      ProviderState // at the false return, and when it is taken back
		mayBePaid      bool          // after the false return
		restoredAsPaid bool
	}{
		{"paid", ProviderPaid, ProviderPaid, false, true},
		{"paid", ProviderNoAnswer, ProviderNoAnswer, false, true},
		{"paid", ProviderPaid, ProviderNotFound, false, true}, // a provider forgets old transfers
		{"paid", ProviderPaid, ProviderFailed, false, false},
		{"paid", ProviderNoAnswer, ProviderPending, false, false},
		{"paid", ProviderPending, ProviderNoAnswer, true, false}, // a wrong file had made it PAID
		{"paid", ProviderPending, ProviderPaid, true, true},
		{"sent", ProviderPending, ProviderPending, true, false},
		{"sent", ProviderPending, ProviderNoAnswer, true, false},
		{"sent", ProviderPending, ProviderPaid, true, true},
	} {
		w := newChainWorld(t, Policy{})
		w.retire = 0
		no := w.payoutIn(c.from)
		w.do(RecordReturned{Payout: no, Evidence: "a letter", Provider: c.then}, byPlatform)
		if got := w.m.Payouts[no].MayStillBePaid(); got != c.mayBePaid {
			t.Errorf("%+v: may still be paid: %t", c, got)
		}
		if _, err := w.try(ReverseReturn{Payout: no, Evidence: "a call", Provider: c.now}, byPlatform, w.nextName()); err != nil {
			t.Fatal(err)
		}
		if got := w.m.Payouts[no].State; (got == Paid) != c.restoredAsPaid {
			t.Errorf("%+v: it is %s", c, got)
		}
	}
}

// Booking the return again would offer to pay a customer whom somebody has found to be paid.
func TestStatementDoesNotOverruleNotReturned(t *testing.T) {
	t.Parallel()
	for _, source := range []string{"provider", "bank"} {
		w := newWorld(t)
		w.open(Policy{}, "100.00")
		w.retire = 0
		no, _ := w.request("p", byOwner, w.terms("10.00"))
		w.pay(no)
		want := func(step string, state PayoutState, breaks int, available int64) {
			t.Helper()
			if got := w.m.Payouts[no].State; got != state || len(w.m.Breaks) != breaks || w.m.Wallet.Available != available {
				t.Fatalf("%s, after %s: %s, %d open breaks, %d available", source, step, got, len(w.m.Breaks), w.m.Wallet.Available)
			}
		}
		w.importLines(no, source+": returned 0 S2")
		w.do(ReverseReturn{Payout: no, Evidence: "a call"}, byPlatform)
		want("the reversal", Paid, 0, 90_00)
		w.importLines(no, source+": returned 0 S2")
		want("a later file", Paid, 1, 90_00)
		w.do(RecordReturned{Payout: no, Evidence: "a letter"}, byPlatform)
		if p := w.m.Payouts[no]; p.State != Returned || p.ReturnDenied || w.m.Wallet.Available != 100_00 {
			t.Errorf("%s: a person's return leaves %s, %d available", source, p.State, w.m.Wallet.Available)
		}
	}
}

func TestReturnWindowCountsToTheBanksDate(t *testing.T) {
	for days, want := range map[time.Duration]PayoutState{176: Returned, 182: Paid} {
		w := newChainWorld(t, Policy{})
		typed, imported := w.payoutIn("paid"), w.payoutIn("paid", ofAmount(11), forReason(ReasonOther))
		cameBack := w.now.Add(days * day24)
		w.now = w.now.Add(184 * day24)
		_, err := w.try(RecordReturned{Payout: typed, Evidence: "a letter", BankDate: cameBack.Format(time.DateOnly)}, byPlatform, w.nextName())
		if err != nil {
			t.Fatal(err)
		}
		line := StatementLine{Reference: imported, Money: *yuan(11), Outcome: LineReturned, SettledAt: cameBack}
		w.do(ImportStatement{Statement: "late", Rail: "sandbox", Currency: "CNY", From: cameBack, To: w.now, Lines: []StatementLine{line}}, byPlatform)
		w.recallAll()
		expect(t, "entered by hand", w.m.Payouts[typed].State, want)
		expect(t, "imported", w.m.Payouts[imported].State, want)
	}
}

func TestReversingAReturnKeepsAFinding(t *testing.T) {
	for steps, want := range map[string]Standing{"uphold return": StandingUnpaid, "return uphold": StandingUnpaid, "return dismiss": StandingPaid} {
		w := newChainWorld(t, Policy{})
		no := w.disputed(DisputeNotReceived)
		for step := range strings.FieldsSeq(steps) {
			w.do(map[string]Command{
				"return":  RecordReturned{Payout: no, Evidence: "a call", Provider: ProviderPaid},
				"uphold":  ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeUpheld},
				"dismiss": ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeDismissed},
			}[step], byPlatform)
		}
		w.do(ReverseReturn{Payout: no, Evidence: "the bank", Provider: ProviderPaid}, byPlatform)
		expect(t, steps, w.standing(no), want)
	}
}
