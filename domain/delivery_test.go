package domain

import (
	"strings"
	"testing"
)

// credit imports an account statement with a credit of a payout's amount.
func (w chainWorld) credit(no string, confirmed bool) {
	w.now = w.now.Add(day24)
	line := StatementLine{Reference: no, Money: *yuan(10), Outcome: LineReturned, SettledAt: w.now.Add(-day24 / 2), Confirmed: confirmed}
	w.do(ImportStatement{
		Statement: w.nextName(), Rail: "sandbox", Currency: "CNY", From: w.now.Add(-day24), To: w.now, Account: true, Lines: []StatementLine{line},
	}, byPlatform)
}

func TestCreditSaysWhoSentIt(t *testing.T) {
	for sender, want := range map[string]struct {
		standing Standing
		again    string
	}{
		"":               {StandingUnpaid, "ask REPLACEMENT_AT_RISK/paid_back:A"},
		SideCustomer:     {StandingClosed, "ask REPLACEMENT_AT_RISK/closed:A"},
		repaidByHolder:   {StandingUnpaid, "ask REPLACEMENT_AT_RISK/misdirected:A PAYEE_DISPUTED/upheld:A"},
		repaidByProvider: {StandingUnpaid, "yes"},
	} {
		t.Run(sender, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.payoutIn("paid")
			w.credit(a, false)
			if sender != "" {
				w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: sender}, byPlatform)
			}
			expect(t, "standing", w.standing(a), want.standing)
			expect(t, "wallet", w.m.Wallet.Available, yuan(1000).Minor)
			w.wantAnswer(want.again, []string{a}, replacing(a))
		})
	}
}

func TestCreditDuringACaseIsExplainedAfterIt(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeWrongPayee)
	w.credit(a, false)
	repayment := RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: repaidByHolder}
	_, err := w.try(repayment, byPlatform, w.nextName())
	expect(t, "the advice", err != nil && strings.Contains(err.Error(), "without an amount"), true)
	w.uphold(a, ResolveDispute{})
	w.do(repayment, byPlatform)
	expect(t, "standing", w.standing(a), StandingUnpaid)
}

func TestBanksReturnIsPaidAgainFreely(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	w.credit(a, true)
	w.wantAnswer("yes", nil, replacing(a))
}

func TestRepaymentClosesBesideAWaitingReplacement(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	w.credit(a, false)
	b := w.payoutIn("approval", replacing(a))
	w.do(RecordRecovery{Payout: a, Money: *yuan(10)}, byPlatform)
	w.do(RejectPayout{Payout: b}, byOwner)
	expect(t, "standing", w.standing(a), StandingClosed)
	w.wantAnswer("ask REPLACEMENT_AT_RISK/closed:A", []string{a}, replacing(a))
}

func TestLateReturnListsItsCustomer(t *testing.T) {
	for days, want := range map[int]PayoutState{5: Returned, 6: Paid} {
		w := newChainWorld(t, Policy{ReturnDays: 5})
		a := w.payoutIn("paid")
		for range days {
			w.now = w.now.Add(day24)
		}
		_, err := w.try(RecordReturned{Payout: a, RailID: "back"}, byProcessor, w.nextName())
		expect(t, "error", err, nil)
		expect(t, "standing", w.standing(a), StandingUnpaid)
		expect(t, "state", w.m.Payouts[a].State, want)
	}
}

func TestDeniedReturnDoesNotListItsCustomerAgain(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	w.do(RecordReturned{Payout: a, Evidence: "a call"}, byPlatform)
	w.do(ReverseReturn{Payout: a, Evidence: "the bank"}, byPlatform)
	w.now = w.now.Add(day24)
	line := StatementLine{Reference: a, Money: *yuan(9), Outcome: LineReturned}
	w.do(ImportStatement{Statement: "s1", Rail: "sandbox", Currency: "CNY", From: w.now.Add(-day24), To: w.now, Lines: []StatementLine{line}}, byPlatform)
	expect(t, "standing", w.standing(a), StandingPaid)
}

func TestReturnLessChargesListsItsCustomer(t *testing.T) {
	for back, want := range map[int64]Standing{5_00: StandingPaid, 5_01: StandingUnpaid, 9_99: StandingUnpaid, 10_01: StandingPaid} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("paid")
		w.now = w.now.Add(day24)
		line := StatementLine{Reference: a, Money: Money{back, "CNY"}, Outcome: LineReturned}
		w.do(ImportStatement{Statement: "s1", Rail: "sandbox", Currency: "CNY", From: w.now.Add(-day24), To: w.now, Lines: []StatementLine{line}}, byPlatform)
		expect(t, "standing after "+line.Money.String(), w.standing(a), want)
		w.do(WithdrawStatement{Statement: "s1", Payouts: []string{a}, Why: "wrong file"}, byPlatform)
		expect(t, "standing without the statement", w.standing(a), StandingPaid)
		expect(t, "listed", w.m.Payouts[a].IsUnpaid(w.now), false)
	}
}

func TestReturnOfAnUnsentPayoutHasTheStatementsRail(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("authorized")
	w.now = w.now.Add(day24)
	lines := []StatementLine{{Reference: a, Money: *yuan(10), Outcome: LinePaid}, {Reference: a, Money: *yuan(10), Outcome: LineReturned}}
	rail := ""
	for _, e := range w.do(ImportStatement{Statement: "s1", Rail: "bank", Currency: "CNY", From: w.now.Add(-day24), To: w.now, Lines: lines}, byPlatform) {
		if returned, ok := e.(PayoutReturned); ok {
			rail = returned.Rail
		}
	}
	expect(t, "rail", rail, "bank")
}
