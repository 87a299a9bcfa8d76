package domain

import "testing"

func toAccount(id string) func(*PayoutTerms) {
	return func(t *PayoutTerms) {
		t.Payee, t.Account = "pa-"+id, &PayeeAccount{Pseudonym: "pa-" + id, ID: id, Origin: PayeeAdded}
	}
}

func onOrderOf(orderNo, customer string) func(*PayoutTerms) {
	return func(t *PayoutTerms) {
		t.OrderNo, t.Order.ID, t.Order.Customer, t.Customer.Pseudonym = orderNo, orderNo, customer, customer
	}
}

func TestStrangersAccountIsRememberedOnAllOrders(t *testing.T) {
	for outcome, want := range map[string]string{"": "ask PAYEE_DISPUTED/open:A", DisputeUpheld: "ask PAYEE_DISPUTED/upheld:A", DisputeDismissed: "yes"} {
		w := newChainWorld(t, Policy{PayeeNotOnOrder: PayeeAllow})
		a := w.payoutIn("paid", toAccount("a1"))
		earlier := w.payoutIn("paid", toAccount("a1"), onOrderOf("O2", "c1"), ofAmount(2))
		w.do(OpenDispute{Payout: a, Kind: DisputeWrongPayee}, byPlatform)
		if outcome != "" {
			w.do(ResolveDispute{Payout: a, Dispute: DisputeID(a, 1), Outcome: outcome, Reason: "checked"}, byPlatform)
		}
		w.wantAnswer(want, []string{a}, toAccount("a1"), onOrderOf("O3", "c1"), ofAmount(3))
		w.wantAnswer("yes", nil, toAccount("a2"), onOrderOf("O4", "c1"), ofAmount(4))
		w.wantAnswer("yes", nil, toAccount("a1"), onOrderOf("O5", "c2")) // its holder may be a customer too
		expect(t, "the other payout is unpaid", w.standing(earlier) == StandingUnpaid, outcome == DisputeUpheld)
	}
}

func TestApprovalDuringACaseDoesNotOverruleItsOutcome(t *testing.T) {
	w := newChainWorld(t, Policy{PayeeNotOnOrder: PayeeAllow})
	a := w.payoutIn("paid", toAccount("a1"))
	w.do(OpenDispute{Payout: a, Kind: DisputeWrongPayee}, byPlatform)
	b := w.payoutIn("authorized", toAccount("a1"), onOrderOf("O2", "c1"), ofAmount(2))
	w.uphold(a, ResolveDispute{})
	expect(t, "standing", w.standing(b), StandingUnpaid)
	expect(t, "state", w.m.Payouts[b].State, Cancelled)
}

// typed is for an order that names no customer.
func typed(orderNo, name string) func(*PayoutTerms) {
	return func(t *PayoutTerms) {
		onOrderOf(orderNo, name)(t)
		t.Order.Customer = ""
	}
}

func TestStrangersAccountIsRememberedWhereOrdersNameNoCustomer(t *testing.T) {
	w := newChainWorld(t, Policy{PayeeNotOnOrder: PayeeAllow})
	a := w.payoutIn("paid", typed("O1", "lin"), toAccount("a1"))
	paid := w.payoutIn("paid", typed("O2", "wang"), toAccount("a1"), ofAmount(2))
	waiting := w.payoutIn("authorized", typed("O3", "lin mei"), toAccount("a1"), ofAmount(3))
	w.do(OpenDispute{Payout: a, Kind: DisputeWrongPayee}, byPlatform)
	w.uphold(a, ResolveDispute{})
	w.wantAnswer("ask PAYEE_DISPUTED/upheld:A", []string{a}, typed("O4", "mei"), toAccount("a1"), ofAmount(4))
	w.wantAnswer("yes", nil, typed("O5", "mei"), toAccount("a2"), ofAmount(5))
	w.try(SubmitPayout{Payout: waiting, Rail: "sandbox"}, byPlatform, w.nextName())
	expect(t, "the waiting payout", w.standing(waiting), StandingUnpaid)
	expect(t, "the payout under another name", w.standing(paid), StandingPaid)
}

func TestMarkHoldsWhereOrdersNameNoCustomer(t *testing.T) {
	w := newChainWorld(t, Policy{PayeeNotOnOrder: PayeeAllow})
	w.payoutIn("paid", typed("O1", "lin"), toAccount("a1"))
	w.do(SetCustomerMark{Customer: Subject{Pseudonym: "lin"}, Marked: true, OrderNo: "O1"}, byOwner)
	w.wantAnswer("ask CUSTOMER_MARKED/order:", nil, typed("O1", "lin mei"), toAccount("a2"), forReason(ReasonOther))
	w.wantAnswer("ask CUSTOMER_MARKED/account:", nil, typed("O2", "mei"), toAccount("a1"))
	w.wantAnswer("ask CUSTOMER_MARKED/account:", nil, typed("O6", "m. lin"), toAccount("a1"), ofAmount(6), func(t *PayoutTerms) { t.Order = nil })
	w.wantAnswer("yes", nil, typed("O3", "wang"), toAccount("a3"))
	w.do(SetCustomerMark{Customer: Subject{Pseudonym: "lin"}, Marked: true, OrderNo: "O4"}, byOwner)
	w.wantAnswer("ask CUSTOMER_MARKED/order:", nil, typed("O4", "l. mei"), toAccount("a4"))
	w.wantAnswer("ask CUSTOMER_MARKED/order:", nil, onOrderOf("O4", "buyer-1"), toAccount("a4"), forReason(ReasonOther), ofAmount(3))
	w.wantAnswer("yes", nil, onOrderOf("O5", "buyer-2"), toAccount("a1"), ofAmount(4))
}

func TestRequestAfterAFindingIsLeftToItsApprover(t *testing.T) {
	w := newChainWorld(t, Policy{PayeeNotOnOrder: PayeeAllow})
	a := w.payoutIn("paid", toAccount("a1"))
	other := w.payoutIn("paid", toAccount("a1"), onOrderOf("O2", "c1"), ofAmount(2))
	w.do(OpenDispute{Payout: a, Kind: DisputeWrongPayee}, byPlatform)
	w.uphold(a, ResolveDispute{})
	later := w.wantAnswer("ask PAYEE_DISPUTED/upheld:A", []string{a}, toAccount("a1"), onOrderOf("O3", "c1"), ofAmount(3))
	w.do(OpenDispute{Payout: other}, byPlatform)
	w.do(ResolveDispute{Payout: other, Dispute: DisputeID(other, 1), Outcome: DisputeDismissed, Reason: "checked"}, byPlatform)
	expect(t, "state", w.payout(later).State, AwaitingApproval)
}
