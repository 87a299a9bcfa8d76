package domain

import "testing"

func TestStrangersAccountIsNotUsedAgain(t *testing.T) {
	for name, c := range map[string]struct {
		kind    string
		outcome ResolveDispute
		refused bool
	}{
		"wrong payee":         {DisputeWrongPayee, ResolveDispute{}, true},
		"a stranger repays":   {DisputeOther, ResolveDispute{Recovered: yuan(4), RepaidBy: "account_holder"}, true},
		"the customer repays": {DisputeWrongPayee, ResolveDispute{Recovered: yuan(10), RepaidBy: SideCustomer}, false},
		"the provider repays": {DisputeNotReceived, ResolveDispute{Recovered: yuan(10), RepaidBy: "provider"}, false},
	} {
		w := newChainWorld(t, Policy{})
		no := w.disputed(c.kind)
		w.uphold(no, c.outcome)
		w.recallAll()
		p := w.m.Payouts[no]
		expect(t, name, w.m.Orders[p.Order].Refused(p.Customer.Pseudonym), c.refused)
	}
}

func TestAccountIsNotUsedWhileACaseDoubtsIt(t *testing.T) {
	for kind, doubted := range map[string]bool{DisputeWrongPayee: true, DisputeNotReceived: false} {
		w := newChainWorld(t, Policy{})
		no := w.disputed(kind)
		refused := func() bool {
			w.recallAll()
			p := w.m.Payouts[no]
			return w.m.Orders[p.Order].Refused(p.Customer.Pseudonym)
		}
		expect(t, kind+", open", refused(), doubted)
		w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeDismissed, Reason: "checked"}, byPlatform)
		expect(t, kind+", dismissed", refused(), false)
	}
}

func TestWaitingPayoutToAStrangerIsCancelled(t *testing.T) {
	to := func(account string) func(*PayoutTerms) {
		return func(t *PayoutTerms) {
			t.Payee, t.Account = account, &PayeeAccount{Pseudonym: account, ID: "id-" + account, Origin: PayeeAdded}
		}
	}
	w := newChainWorld(t, Policy{})
	paid := w.payoutIn("paid", to("stranger"))
	same := w.payoutIn("code", to("stranger"), ofAmount(3), forReason(ReasonOther))
	other := w.payoutIn("code", to("customer"), ofAmount(4), forReason(ReasonQuality))
	w.do(OpenDispute{Payout: paid, Kind: DisputeWrongPayee}, byPlatform)
	w.uphold(paid, ResolveDispute{})
	w.recallAll()
	expect(t, "the payout to that account is unpaid", w.m.Payouts[same].IsUnpaid(w.now), true)
	expect(t, "the other payout", w.m.Payouts[other].State, AwaitingSMS)
}

func TestWrongPayeeWithoutAnOrderOrAPayout(t *testing.T) {
	w := newChainWorld(t, Policy{})
	orderless := w.payoutIn("paid", func(t *PayoutTerms) {
		t.OrderNo, t.Order = "", nil
		t.Payee, t.Account = "stranger", &PayeeAccount{Pseudonym: "stranger", ID: "id", Origin: PayeeAdded}
	})
	w.do(OpenDispute{Payout: orderless, Kind: DisputeWrongPayee}, byPlatform)
	w.uphold(orderless, ResolveDispute{})
	expect(t, "the payout without an order is unpaid", w.m.Payouts[orderless].IsUnpaid(w.now), true)

	w.do(OpenDispute{Payout: "P1", Kind: DisputeWrongPayee, Refused: &RefusedRequest{}}, byPlatform)
	w.wantEvents(w.do(ResolveDispute{Payout: "P1", Dispute: "P1-D1", Outcome: DisputeUpheld}, byPlatform), "DisputeResolved")
}
