package domain

import (
	"strings"
	"testing"
)

// namesOf lists the types of events, with the flags that matter to attempts.
func namesOf(events []Event) string {
	var names []string
	for _, e := range events {
		name := TypeName(e)
		if retried, ok := e.(TransferRetried); ok && retried.InDoubt {
			name += "/doubt"
		}
		if refused, ok := e.(TransferRefused); ok && refused.Again {
			name += "/again"
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}

func TestAttempts(t *testing.T) {
	t.Parallel()
	commands := func(no string) map[string]Command {
		return map[string]Command{
			"refuse0": RecordRefused{Payout: no, Cause: CauseFunds, Code: "EMPTY"},
			"refuse1": RecordRefused{Payout: no, Attempt: 1, Cause: CauseFunds, Code: "EMPTY"},
			"refuse2": RecordRefused{Payout: no, Attempt: 2, Cause: CauseFunds, Code: "EMPTY"},
			"limit2":  RecordRefused{Payout: no, Attempt: 2, Cause: CauseLimit, Code: "LIMIT"},
			"retry2":  RetryTransfer{Payout: no, Attempt: 2},
			"retry3":  RetryTransfer{Payout: no, Attempt: 3},
			"found2":  RetryTransfer{Payout: no, Attempt: 2, Found: true},
			"unknown": RecordUnknown{Payout: no},
			"asked":   RecordPayeeAsked{Payout: no},
			"fail1":   RecordFailed{Payout: no, Code: "X", Attempt: 1},
			"fail2":   RecordFailed{Payout: no, Code: "X", Attempt: 2},
			"byhand":  RecordFailed{Payout: no, Code: "X", Evidence: "a call"},
			"absent":  RecordFailed{Payout: no, Code: "X", Evidence: "a call", Provider: ProviderNotFound},
			"paid":    RecordPaid{Payout: no, Evidence: "a call"},
		}
	}
	for _, c := range []struct {
		steps, last           string
		allRefused, mayBePaid bool
	}{
		{"refuse1", "TransferRefused", true, true},
		{"refuse2", "", false, true},
		{"refuse1 refuse1", "", true, true},
		{"refuse1 unknown", "", true, true},
		{"refuse1 asked", "PayeeAsked", false, true},
		{"refuse1 retry2", "TransferRetried", false, true},
		{"refuse1 retry3", "", true, true},
		{"refuse1 found2", "TransferRetried/doubt", false, true},
		{"refuse1 retry2 refuse2", "TransferRefused/again", true, true},
		{"refuse1 retry2 limit2", "TransferRefused", true, true},
		{"refuse1 retry2 retry3", "TransferRetried/doubt", false, true},
		{"refuse1 retry2 unknown refuse2", "TransferRefused/again", true, true}, // its query failed at first
		{"refuse1 retry2 fail1", "", false, true},
		{"refuse1 retry2 fail2", "PayoutFailed", false, false},
		{"retry2 refuse2", "", false, true},
		{"retry2 retry3", "", false, true},
		{"retry2 fail2", "", false, true},
		{"refuse0", "TransferRefused", false, true},
		{"refuse0 refuse0", "", false, true},
		{"refuse0 byhand", "PayoutFailed", false, true},
		{"refuse1 byhand", "PayoutFailed", false, false},
		{"refuse1 byhand retry2", "", false, false},
		{"refuse1 retry2 byhand", "CommandRefused", false, true},
		{"refuse1 retry2 absent", "CommandRefused", false, true},
		{"refuse1 paid", "PayoutPaid", false, false},
	} {
		w := newChainWorld(t, Policy{})
		w.retire = 0
		no := w.payoutIn("sent")
		var events []Event
		for step := range strings.FieldsSeq(c.steps) {
			by := byProcessor
			if step == "byhand" || step == "absent" || step == "paid" {
				by = byPlatform
			}
			var err error
			if events, err = w.try(commands(no)[step], by, w.nextName()); err != nil {
				t.Fatal(err)
			}
		}
		if p := w.m.Payouts[no]; namesOf(events) != c.last || p.AllRefused() != c.allRefused || p.MayStillBePaid() != c.mayBePaid {
			t.Errorf("%+v: got %q, all refused %v, may be paid %v", c, namesOf(events), p.AllRefused(), p.MayStillBePaid())
		}
	}
}

func TestReplacedPayoutIsNotRetried(t *testing.T) {
	t.Parallel()
	for replacement, want := range map[string]PayoutState{"approval": Failed, "rejected": Submitted, "authorized": Failed, "sent": Failed, "paid": Failed, "failed": Submitted} {
		w := newChainWorld(t, Policy{})
		w.retire = 0
		no := w.payoutIn("sent")
		w.do(RecordRefused{Payout: no, Attempt: 1, Cause: CauseFunds, Code: "EMPTY"}, byProcessor)
		w.payoutIn(replacement, replacing(no))
		w.do(RetryTransfer{Payout: no, Attempt: 2}, byProcessor)
		if got := w.m.Payouts[no].State; got != want || len(w.m.Breaks) > 0 && want == Failed {
			t.Errorf("beside a replacement that is %s: %s with breaks %v, want %s", replacement, got, w.m.Breaks, want)
		}
	}
}

func TestRetryIsJudgedByCurrentFacts(t *testing.T) {
	t.Parallel()
	lose := func(order, customer string) func(chainWorld, *RetryTransfer) {
		return func(w chainWorld, _ *RetryTransfer) {
			lost := BookLostPayout{Payout: PayoutNo(commandID("lost")), Money: *yuan(12), Rail: "sandbox", Evidence: "statement", OrderNo: order}
			if customer != "" {
				lost.Customer = &Subject{Pseudonym: customer, Commitment: "x"}
			}
			w.do(lost, byPlatform)
		}
	}
	for name, c := range map[string]struct {
		change func(chainWorld, *RetryTransfer)
		want   string // the event, or the code of the failure
	}{
		"nothing":     {func(chainWorld, *RetryTransfer) {}, "TransferRetried"},
		"suspended":   {func(w chainWorld, _ *RetryTransfer) { w.do(SuspendMerchant{"fake orders"}, byPlatform) }, ""},
		"rail closed": {func(_ chainWorld, c *RetryTransfer) { c.Closed = true }, "EMPTY"},
		"order cancelled": {func(w chainWorld, c *RetryTransfer) {
			c.Order = w.terms("10.00").Order
			c.Order.State = OrderCancelled
		}, string(RuleOrderStateForbidden)},
		"lost payout without order":       {lose("", ""), string(RuleReplacementAtRisk)},
		"lost payout of another customer": {lose("", "c2"), "TransferRetried"},
		"lost payout of its order":        {lose("O1", ""), string(RuleReplacementAtRisk)},
		"lost payout of another order":    {lose("O2", ""), "TransferRetried"},
	} {
		w := newChainWorld(t, Policy{OrderStatesDenied: []string{OrderCancelled}})
		w.retire = 0
		no := w.payoutIn("sent")
		w.do(RecordRefused{Payout: no, Attempt: 1, Cause: CauseFunds, Code: "EMPTY"}, byProcessor)
		retry := RetryTransfer{Payout: no, Attempt: 2}
		c.change(w, &retry)
		events, err := w.try(retry, byProcessor, w.nextName())
		got := namesOf(events)
		if w.m.Payouts[no].State == Failed {
			got = events[0].(PayoutFailed).Code
		}
		if err != nil || got != c.want {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, c.want)
		}
	}
}

func TestOrderRemembersARefusedAccount(t *testing.T) {
	t.Parallel()
	naming := func(t *PayoutTerms) { t.Order = &OrderFacts{ID: t.OrderNo, Payee: "acc_1", Total: *yuan(100)} }
	for cause, refused := range map[Cause]bool{CausePayee: true, CauseFunds: false, "": false} {
		w := newChainWorld(t, Policy{})
		w.retire = 0
		no := w.payoutIn("sent", naming)
		order := w.m.Orders[w.m.Payouts[no].Order]
		w.do(RecordFailed{Payout: no, Code: "X", Cause: cause}, byProcessor)
		if order.Refused("acc_1") != refused {
			t.Errorf("after a failure with the cause %q: %v", cause, order.RefusedAccounts)
		}
		w.report(no, "paid")
		if order.RefusedAccounts != nil {
			t.Errorf("after the payment: %v", order.RefusedAccounts)
		}
		w.do(RecordReturned{Payout: no, Cause: cause}, byProcessor)
		if order.Refused("acc_1") != refused {
			t.Errorf("after a return with the cause %q: %v", cause, order.RefusedAccounts)
		}
		next := w.payoutIn("authorized", naming, func(t *PayoutTerms) { t.Claim = ClaimAccount })
		if p := w.m.Payouts[next]; !p.AwaitsClaim() || p.Payee != "" {
			t.Errorf("the replacement is %s, to %q", p.State, p.Payee)
		}
	}
}
