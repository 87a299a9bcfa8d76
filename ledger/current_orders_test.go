package ledger

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestDryRunEqualsTheDecision(t *testing.T) {
	h, rng := newHarness(t), rand.New(rand.NewPCG(1, 2))
	h.merchant("m", 10_000_00, 20_00)
	share, _ := domain.ParsePercent("30")
	h.do(Request{Key: "policy-2", Actor: platform, Command: domain.PublishPolicy{Name: "test", Policy: domain.Policy{
		SMSExemptMax: new(cny(20_00)), ApprovalPercent: &share, OrderStatesDenied: []string{domain.OrderCancelled},
	}}})
	var current domain.OrderFacts
	h.LookAgain(func(context.Context, string, string) (*domain.OrderFacts, error) { return new(current), nil })
	seen := map[string]bool{}
	both := func(r Request) Receipt {
		dry, err := h.Check(t.Context(), r)
		if err != nil {
			t.Fatal(err)
		}
		done, err := h.Do(t.Context(), r)
		if diff := cmp.Diff(dry.Events, done.Events); diff != "" || err != nil {
			t.Fatalf("%s: %v (-dry run +decision):\n%s", r.Key, err, diff)
		}
		for _, e := range done.Events {
			seen[domain.TypeName(e)] = true
		}
		return done
	}
	for i := range 60 {
		change := func() {
			state := []string{"paid", "paid", "shipped", "cancelled"}[rng.IntN(4)]
			current = domain.OrderFacts{ID: fmt.Sprint("o", i/2), State: state, Total: cny(100_00), Refunded: cny(rng.Int64N(2) * 50_00)}
		}
		change()
		terms := domain.PayoutTerms{Money: cny(1 + rng.Int64N(35_00)), Reason: "shipping", Entry: "cli", Order: new(current)}
		no := both(Request{Merchant: "m", Key: fmt.Sprint(i), Actor: owner, Command: domain.RequestPayout{PayoutTerms: terms}}).Payout()
		for _, c := range []domain.Command{domain.ApprovePayout{Payout: no}, domain.SubmitPayout{Payout: no, Rail: "sandbox", Late: true}} {
			change()
			both(Request{Merchant: "m", Key: fmt.Sprint(domain.CommandName(c), i), Actor: platform, Command: c})
		}
	}
	for _, name := range []string{"PayoutRefused", "PayoutApproved", "PayoutRejected", "PayoutSubmitted"} {
		if !seen[name] {
			t.Errorf("no decision led to %s", name)
		}
	}
}

func TestDeletedOrderEndsALateSubmission(t *testing.T) {
	h := newHarness(t)
	h.merchant("m", 100_00, 20_00)
	h.LookAgain(func(context.Context, string, string) (*domain.OrderFacts, error) {
		return nil, fmt.Errorf("look up: %w", ErrOrderMissing)
	})
	terms := domain.PayoutTerms{Money: cny(5_00), Reason: "shipping", Entry: "cli", Order: &domain.OrderFacts{ID: "o", Total: cny(100_00)}}
	no := h.do(Request{Merchant: "m", Key: "ask", Actor: owner, Command: domain.RequestPayout{PayoutTerms: terms}}).Payout()
	done := h.do(Request{Merchant: "m", Key: "send", Actor: platform, Command: domain.SubmitPayout{Payout: no, Rail: "sandbox", Late: true}})
	if e, ok := done.Events[0].(domain.PayoutRejected); !ok || e.Why != "ORDER_MISSING" {
		t.Errorf("events: %+v", done.Events)
	}
}

func TestCancellationReadsTheOrderIfItCan(t *testing.T) {
	requested := domain.OrderFacts{ID: "o1", Total: cny(100_00)}
	corrected := domain.OrderFacts{ID: "o1", Total: cny(100_00), Payee: "corrected"}
	for failure, unpaid := range map[error]bool{nil: true, context.DeadlineExceeded: false} {
		h := newHarness(t)
		h.merchant("m", 100_00, 20_00)
		h.LookAgain(func(context.Context, string, string) (*domain.OrderFacts, error) { return &corrected, failure })
		terms := domain.PayoutTerms{Money: cny(5_00), Reason: "shipping", Entry: "cli", Order: &requested}
		no := h.do(Request{Merchant: "m", Key: "request", Actor: owner, Command: domain.RequestPayout{PayoutTerms: terms}}).Payout()
		got := h.do(Request{Merchant: "m", Key: "cancel", Actor: owner, Command: domain.CancelPayout{Payout: no}}).Events
		want := []domain.Event{domain.PayoutCancelled{Payout: no, Money: cny(5_00), StillUnpaid: unpaid}}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("with the error %v (-want +got):\n%s", failure, diff)
		}
	}
}
