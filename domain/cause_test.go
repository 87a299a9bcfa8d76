package domain

import "testing"

func TestCodeOfAStatementOrAPersonStatesTheCause(t *testing.T) {
	t.Parallel()
	naming := func(t *PayoutTerms) { t.Order = &OrderFacts{ID: t.OrderNo, Payee: "acc_1", Total: *yuan(100)} }
	byStatement := func(outcome string) func(chainWorld, string, string) {
		return func(w chainWorld, no, code string) {
			line := StatementLine{Reference: no, Money: w.m.Payouts[no].Money, Outcome: outcome, Code: code}
			w.do(ImportStatement{Statement: "S", Rail: "sandbox", Currency: "CNY", From: w.now.Add(-day24), To: w.now, Lines: []StatementLine{line}}, byPlatform)
		}
	}
	sources := map[string]func(w chainWorld, no, code string){
		"a statement's failure": byStatement(LineFailed),
		"a statement's return":  byStatement(LineReturned),
		"a person's failure": func(w chainWorld, no, code string) {
			w.do(RecordFailed{Payout: no, Code: code, Evidence: "letter 77"}, byPlatform)
		},
		"a person's return": func(w chainWorld, no, code string) {
			w.do(RecordReturned{Payout: no, Code: code, Evidence: "letter 77"}, byPlatform)
		},
	}
	for source, report := range sources {
		for code, want := range map[string]bool{"account_closed": true, "PAYEE_NAME_MISMATCH": true, "insufficient_funds": false, "R99": false} {
			w := newChainWorld(t, Policy{})
			w.retire = 0
			no := w.payoutIn("sent", naming)
			report(w, no, code)
			p := w.m.Payouts[no]
			if got := w.m.Orders[p.Order].Refused("acc_1"); p.IsOpen() || got != want {
				t.Errorf("%s with %s: the payout is %s, and its account is refused: %t, want %t", source, code, p.State, got, want)
			}
		}
	}
}
