package ledger

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// settledClock is when no transfer that a restore at testClock's time has lost can be pending.
type settledClock struct{ testClock }

func (c settledClock) Now() time.Time { return c.testClock.Now().Add(domain.GapSettlesAfter) }

func TestRequestsWaitUntilTheGapIsChecked(t *testing.T) {
	h, ctx := newHarness(t), t.Context()
	h.merchant("m", 100_00, 50_00)
	h.merchant("n", 100_00, 50_00)
	h.startRecovery()
	manual := domain.CheckGap{Manual: true}
	if err := h.CheckGap(ctx, manual); !errors.Is(err, ErrRecovering) {
		t.Fatalf("a check in recovery mode: %v", err)
	}
	after := func(step string, err error, waiting ...string) {
		t.Helper()
		if err != nil {
			t.Fatalf("%s: %v", step, err)
		}
		h.reopen()
		for _, merchant := range []string{"m", "n"} {
			receipt := h.do(payout(merchant, step, 1_00))
			if slices.ContainsFunc(receipt.Events, needsApproval) != slices.Contains(waiting, merchant) {
				t.Errorf("%s: merchant %s got %v", step, merchant, receipt.Events)
			}
		}
	}
	bookWithoutOrder := func(key string) error {
		lost := domain.BookLostPayout{Payout: PayoutOfKey("m", key), Money: cny(1_00), Rail: "bank", Evidence: "a statement"}
		_, err := h.BookLostPayout(ctx, "m", platform, lost)
		return err
	}
	after("resumed", h.Resume(ctx, ""), "m", "n")
	after("booked", bookWithoutOrder("first"), "m", "n")
	after("read-early", h.CheckGap(ctx, domain.CheckGap{}), "m", "n")
	if err := h.CheckGap(ctx, domain.CheckGap{}); err != nil { // this must not use up the key of the next check
		t.Fatal(err)
	}
	h.o.Clock = settledClock{}
	after("read", h.CheckGap(ctx, domain.CheckGap{}), "m")
	after("checked", h.CheckGap(ctx, manual))
	after("booked-again", bookWithoutOrder("second"), "m")
	after("checked-again", h.CheckGap(ctx, manual))
}

func TestRetryOfALostRequestNeedsNoApproval(t *testing.T) {
	h := newHarness(t)
	h.merchant("m", 100_00, 50_00)
	h.startRecovery()
	if err := h.Resume(t.Context(), ""); err != nil {
		t.Fatal(err)
	}
	h.o.FindPayment = func(_ context.Context, _, number string) (none domain.AssignLostPayout, _ error) {
		if number == PayoutOfKey("m", "lost") {
			return domain.AssignLostPayout{Number: number, Rail: "bank"}, nil
		}
		return none, errors.New("the bank is down")
	}
	h.do(payout("m", "lost", 3_00))
	if paid := h.wallet("m").Paid; paid != 3_00 {
		t.Errorf("the retry booked %d", paid)
	}
	if receipt := h.do(payout("m", "new", 4_00)); !slices.ContainsFunc(receipt.Events, needsApproval) {
		t.Errorf("a request during an outage: %v", receipt.Events)
	}
}
