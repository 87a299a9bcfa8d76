package domain

import (
	"slices"
	"testing"
)

func TestWhichBreaksEndWithTheirStatement(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kind       string
		then, now  PayoutState // when the line was compared, and after the import
		withdrawal bool        // closes it
	}{
		{BreakPaidAfterFailed, Failed, Paid, false},
		{BreakPaidAfterFailed, Failed, Returned, false},
		{BreakStateDiffers, Authorized, Paid, false},
		{BreakStateDiffers, Authorized, Returned, false},
		{BreakStateDiffers, Failed, Failed, true},
		{BreakStateDiffers, Paid, Paid, true},
		{BreakStateDiffers, Paid, Returned, true},
		{BreakStateDiffers, Returned, Returned, true},
		{BreakAmountDiffers, Submitted, Paid, true},
		{BreakNotReturned, Failed, Failed, false},
	} {
		b := BreakOpened{Break: "S1-B1", Statement: "S1", Kind: c.kind, State: c.then}
		if got := b.sources(&Payout{State: c.now}) != nil; got != c.withdrawal {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func TestAnotherStatementsDuplicateBecomesThePayment(t *testing.T) {
	t.Parallel()
	shown := &[]string{"S2"}
	for name, c := range map[string]struct {
		other     Transfer
		statement string
	}{
		"a further payment":  {Transfer{Channel: byStatement, RailID: "Y", Statements: shown}, "S2"},
		"a return":           {Transfer{Channel: byStatement, RailID: "Y", Statements: shown, Return: true}, ""},
		"a settled payment":  {Transfer{Channel: byStatement, RailID: "Y", Statements: shown, Settled: true}, ""},
		"the bank's account": {Transfer{Channel: byAccount, RailID: "Y", Statements: shown}, ""},
		"without a source":   {Transfer{Channel: byStatement, RailID: "Y"}, ""},
	} {
		p := &Payout{Statement: "S1", Mark: markOf("X"), Transfers: Several([]Transfer{c.other})}
		p.withdraw("S1")
		stays := slices.ContainsFunc(p.transfers(), func(t Transfer) bool { return t.RailID == "Y" })
		if p.Statement != c.statement || stays != (c.statement == "") {
			t.Errorf("%s: shown by %q; the other transfer stays: %t", name, p.Statement, stays)
		}
	}
}

func TestFailedPayoutThatLosesItsReturnIsInDoubt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		statements []string
		withdrawn  int
		inDoubt    bool
	}{
		{[]string{"paid 0 X, returned 0 Z", "paid 0 X, returned 0 Z"}, 0, false},
		{[]string{"paid 0 X, returned 0 Z"}, 0, false},
		{[]string{"returned 0 Z", "paid 0 X"}, 0, true},
		{[]string{"returned 0 Z", "paid 0 X"}, 1, false},
	} {
		w := newChainWorld(t, Policy{})
		w.retire = 0
		no := w.payoutIn("failed")
		var ids []string
		for _, lines := range c.statements {
			w.importLines(no, "provider: "+lines)
			for id := range w.m.Statements {
				if !slices.Contains(ids, id) {
					ids = append(ids, id)
				}
			}
		}
		events := w.do(WithdrawStatement{Statement: ids[c.withdrawn], Payouts: []string{no}, Why: "wrong"}, byPlatform)
		if w.m.Payouts[no].MayStillBePaid() != c.inDoubt || (len(w.m.Breaks) == 1) != c.inDoubt {
			t.Errorf("%q: %v", c.statements, events)
		}
	}
}
