package domain

import "testing"

func TestReplayOfAReviewBacklog(t *testing.T) {
	w := newChainWorld(t, Policy{PayeeNotOnOrder: PayeeRequireApproval, PayeeCustomersMax: 3, PayeeReviewMax: yuan(20)})
	terms := w.terms("10.00")
	terms.Payee, terms.Account = "pa-1", &PayeeAccount{Pseudonym: "pa-1", ID: "a1", Origin: PayeeAdded}
	needsApproval := []Failure{{Rule: RulePayeeNotOnOrder, Name: "added"}}
	for _, c := range []struct {
		name       string
		unreviewed int
		recorded   []Failure
		review     Rule
	}{
		{"below the limit", MaxUnreviewed - 1, nil, RulePayeeNotOnOrder},
		{"at the limit", MaxUnreviewed, nil, ""},
		{"0.6.0 counted a failed payout", MaxUnreviewed - 1, needsApproval, ""},
	} {
		w.m.spender(byAgent("amy")).Unreviewed = make([]string, c.unreviewed)
		answer, _ := ReplayRequest(w.m, &terms, c.recorded, w.meta(byAgent("amy"), "request"))
		expect(t, c.name, answer.(PayoutRequested).Review, c.review)
	}
}
