package domain

import (
	"cmp"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
)

// newReturnWorld has the default limits on an order of 100.00, and an allowance of 30.00 for return postage.
func newReturnWorld(t *testing.T) chainWorld {
	return newChainWorld(t, Policy{
		OrderStatesDenied: DefaultPolicy("CNY").OrderStatesDenied, OrderPercentMax: percent("100"), ApprovalPercent: percent("30"),
		ApprovalRules: []Rule{RuleOrderAmountExceeded}, AllowanceReason: ReasonReturnShipping, AllowanceAmount: yuan(30),
	})
}

var postage = forReason(ReasonReturnShipping)

func orderIs(state string, refunded int64) func(*PayoutTerms) {
	return func(t *PayoutTerms) { t.Order.State, t.Order.Refunded = state, *yuan(refunded) }
}

func TestAllowanceByOrderState(t *testing.T) {
	const forbidden = "no ORDER_STATE_FORBIDDEN/"
	const unshipped = forbidden + "refunded_unshipped:"
	for state, want := range map[string]string{
		OrderCompleted: "yes", OrderRefunded: "yes", "已发货，退款成功": "yes", ShippedOrderState("交易關閉"): "yes",
		"未发货，退款成功": unshipped, OrderRefundedUnshipped: unshipped, OrderPaid: unshipped, "待发货": unshipped, OrderShipped: "yes",
		"交易关闭": forbidden + "cancelled:", ShippedOrderState("已取消"): forbidden + "cancelled:",
		OrderBeforePayment: forbidden + "before_payment:", OrderLocked: forbidden + "locked:", OrderCancelling: forbidden + "cancelling:",
	} {
		_, events := newReturnWorld(t).ask(postage, ofAmount(30), orderIs(state, 100))
		if got := answer(events, nil); got != want {
			t.Errorf("%s: got %q, want %q", state, got, want)
		}
	}
	_, events := newReturnWorld(t).ask(orderIs(OrderRefunded, 0))
	if got := answer(events, nil); got != forbidden+"refunded:" {
		t.Errorf("another reason: got %q", got)
	}
}

func TestUnreadableOrderIsRefusedUnderAnyPolicy(t *testing.T) {
	for _, w := range []chainWorld{newReturnWorld(t), newChainWorld(t, Policy{})} {
		for _, state := range []string{OrderUnreadable, OrderOutdated} {
			_, events := w.ask(postage, orderIs(state, 0))
			expect(t, "answer", answer(events, nil), "no ORDER_STATE_FORBIDDEN/"+state+":")
		}
	}
}

func TestAllowanceOnAnOrderThatAwaitsShipment(t *testing.T) {
	for _, c := range []struct {
		stated, observed int64
		want             string
	}{{0, 0, "yes"}, {99, 0, "yes"}, {0, 100, "no ORDER_STATE_FORBIDDEN/refunded_unshipped:"}} {
		w := newReturnWorld(t)
		if c.observed > 0 {
			w.do(ObserveRefund{OrderNo: "O1", Money: *yuan(c.observed), Reference: "r1"}, byPlatform)
		}
		_, events := w.ask(postage, orderIs(OrderPaid, c.stated))
		if got := answer(events, nil); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestAllowanceDecidesBeforeADuplicate(t *testing.T) {
	w := newChainWorld(t, Policy{DuplicateMinutes: 10, AllowanceReason: ReasonReturnShipping, AllowanceAmount: yuan(30)})
	w.payoutIn("paid", postage, ofAmount(12))
	_, events := w.ask(postage, ofAmount(25))
	e := events[len(events)-1].(PayoutRefused)
	if len(e.Failures) != 2 || e.DecidingRule(nil) != RuleOrderAmountExceeded || e.Remedy.Largest == nil || *e.Remedy.Largest != *yuan(18) {
		t.Errorf("got %+v with %+v", e.Failures, e.Remedy)
	}
}

func TestAllowanceIsApartFromTheOrdersPrice(t *testing.T) {
	w := newReturnWorld(t)
	first := w.payoutIn("paid", postage, ofAmount(20))
	for _, refund := range []Command{
		CheckRefunded{OrderNo: "O1", Total: *yuan(100), Refunded: *yuan(100)},
		ObserveRefund{OrderNo: "O1", Money: *yuan(5), Reference: "r1"},
		CorrectRefund{OrderNo: "O1", Money: *yuan(10), Reference: "r1"},
	} {
		for _, e := range w.do(refund, byPlatform) {
			if _, warned := e.(DuplicateSuspected); warned {
				t.Errorf("%s warns of return postage", CommandName(refund))
			}
		}
	}
	_, events := w.ask(postage, ofAmount(11), onTopOf(first))
	if got := answer(events, nil); got != "no ORDER_AMOUNT_EXCEEDED/allowance_amount:" {
		t.Errorf("11.00 after 20.00: got %q", got)
	}
	other, events := w.ask(ofAmount(27)) // 30 percent of the 90.00 that remain
	if got := answer(events, nil); got != "yes" {
		t.Errorf("another reason: got %q", got)
	}
	w.advance(other, "paid")
	w.payoutIn("paid", postage, ofAmount(10), onTopOf(first))
	warning := w.do(ObserveRefund{OrderNo: "O1", Money: *yuan(90), Reference: "r2"}, byPlatform)[1].(DuplicateSuspected)
	if warning.Compensated != *yuan(27) || warning.Over != *yuan(27) || !slices.Equal(warning.Payouts, []string{other}) {
		t.Errorf("the warning is %+v", warning)
	}
}

func TestAllowanceCountsLostPayouts(t *testing.T) {
	for reason, want := range map[string]string{"": "25.00", ReasonReturnShipping: "25.00", ReasonQuality: "0.00"} {
		w := newReturnWorld(t)
		w.do(BookLostPayout{Payout: "P0BQ7ZK3M5N8R2T4V6X9A", Money: *yuan(25), Rail: "sandbox", Evidence: "a statement", Reason: reason, OrderNo: "O1"}, byPlatform)
		_, events := w.ask(postage, ofAmount(31), onTopOf("P0BQ7ZK3M5N8R2T4V6X9A"))
		if failures := failuresOf(events); len(failures) == 0 || failures[0].Used != want {
			t.Errorf("reason %q: got %v, want %s used", reason, failures, want)
		}
	}
}

// The test keeps its own account of what each payout is for and whether the customer has it or may get it.
func TestNoSequenceExceedsTheAllowance(t *testing.T) {
	full := 0
	seeds := uint64(15)
	if os.Getenv("AMENDS_TORTURE") != "" { // the domain cannot import package torture
		seeds = 60
	}
	for seed := range seeds {
		r, w := rand.New(rand.NewPCG(seed, 0)), newReturnWorld(t)
		held := map[string]int64{}   // of return postage
		first := map[string]string{} // of each payout's promise
		var all, paid, sent []string
		state, refunded := OrderCompleted, int64(0)
		take := func(list *[]string) string {
			i := r.IntN(len(*list))
			no := (*list)[i]
			*list = slices.Delete(*list, i, i+1)
			return no
		}
		for range 40 {
			switch n := r.IntN(10); {
			case n == 0:
				w.do(ObserveRefund{OrderNo: "O1", Money: *yuan(1 + r.Int64N(40)), Reference: w.nextName()}, byPlatform)
			case n == 1:
				state, refunded = []string{OrderCompleted, OrderRefunded}[r.IntN(2)], r.Int64N(101)
			case n == 2 && len(paid) > 0:
				no := take(&paid)
				w.report(no, "returned")
				delete(held, no)
			case n == 3 && len(sent) > 0:
				no := take(&sent)
				w.report(no, "failed")
				delete(held, no)
			default:
				amount, reason := 1+r.Int64N(20), []string{ReasonReturnShipping, ReasonReturnShipping, ReasonQuality}[r.IntN(3)]
				relation := onTopOf(all...)
				replaces := len(all) > 0 && r.IntN(3) == 0
				replaced := ""
				if replaces {
					replaced = all[r.IntN(len(all))]
					relation = replacing(replaced)
				}
				used := sumOf(held)
				no, events := w.ask(forReason(reason), ofAmount(amount), orderIs(state, refunded), relation)
				if failures := failuresOf(events); failures != nil {
					if reason == ReasonReturnShipping && !replaces && used+amount <= 30 {
						t.Fatalf("seed %d: %d after %d is refused: %v", seed, amount, used, failures)
					}
					continue
				}
				all = append(all, no)
				first[no] = cmp.Or(first[replaced], no)
				end := []string{"paid", "sent", "unknown", "failed", "cancelled"}[r.IntN(5)]
				w.advance(no, end)
				if end == "failed" || end == "cancelled" {
					continue
				}
				if end == "paid" {
					paid = append(paid, no)
				} else {
					sent = append(sent, no)
				}
				if reason == ReasonReturnShipping {
					held[no] = amount
				}
			}
			perPromise := map[string]int64{}
			for no, amount := range held {
				perPromise[first[no]] = max(perPromise[first[no]], amount)
			}
			switch total := sumOf(perPromise); {
			case total > 30:
				t.Fatalf("seed %d: the order got %d of return postage", seed, total)
			case total == 30:
				full++
			}
		}
	}
	if full == 0 {
		t.Error("no seed used the whole allowance")
	}
}

func sumOf(amounts map[string]int64) (sum int64) {
	for _, amount := range amounts {
		sum += amount
	}
	return sum
}

func TestReplacementEntersAnAllowanceOnlyByApproval(t *testing.T) {
	for _, c := range []struct{ original, replacement, state, want string }{
		{ReasonQuality, ReasonReturnShipping, OrderRefunded, "ask REPLACEMENT_AT_RISK/allowance:A"},
		{ReasonQuality, ReasonReturnShipping, OrderCompleted, "ask REPLACEMENT_AT_RISK/allowance:A"},
		{ReasonReturnShipping, ReasonReturnShipping, OrderRefunded, "yes"},
		{ReasonReturnShipping, ReasonQuality, OrderCompleted, "yes"},
	} {
		w := newReturnWorld(t)
		a := w.payoutIn("failed", forReason(c.original))
		_, events := w.ask(replacing(a), forReason(c.replacement), orderIs(c.state, 0))
		if got := answer(events, map[string]string{a: "A"}); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestReplacementFollowsTheAllowanceToAnotherReason(t *testing.T) {
	w := newReturnWorld(t)
	a := w.payoutIn("failed", postage)
	moved := w.policy().Policy
	moved.AllowanceReason = ReasonShipping
	w.do(PublishPolicy{Name: "p", Policy: moved}, byPlatform)
	_, events := w.ask(replacing(a), forReason(ReasonShipping), orderIs(OrderRefunded, 0))
	if got := answer(events, map[string]string{a: "A"}); got != "yes" {
		t.Errorf("got %q, want yes", got)
	}
}
