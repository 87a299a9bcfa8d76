package ledger

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

func lostPayout(r Request) domain.BookLostPayout {
	return domain.BookLostPayout{Payout: PayoutOfKey(r.Merchant, r.Key), Money: r.Command.(domain.RequestPayout).Money, Rail: "bank", Evidence: "statement"}
}

func (h *harness) startRecovery() {
	h.t.Helper()
	h.do(Request{Key: "start", Actor: platform, Command: domain.StartRecovery{Since: day(1)}})
	h.reopen()
}

func TestRecoveryModeRejectsOnlyNewRequests(t *testing.T) {
	h, ctx := newHarness(t), t.Context()
	h.merchant("m", 100_00, 50_00)
	first := h.do(payout("m", "before", 10_00))
	h.startRecovery()
	if _, err := h.Do(ctx, payout("m", "new", 10_00)); !errors.Is(err, ErrRecovering) {
		t.Fatalf("a new request: %v", err)
	}
	if again := h.do(payout("m", "before", 10_00)); !again.Repeated || again.First != first.First {
		t.Errorf("the retry of a request that survived: %+v", again)
	}
	for range 2 {
		if err := h.Resume(ctx, ""); err != nil {
			t.Fatal(err)
		}
	}
	if head := h.head(domain.RecoveryStream); head != 1 {
		t.Errorf("the recovery stream ends at revision %d, want 1", head)
	}
	h.reopen()
	if receipt := h.do(payout("m", "new", 10_00)); receipt.Repeated {
		t.Error("the rejected request used up its key")
	}
}

func TestLostPayoutIsChargedOnce(t *testing.T) {
	h, ctx := newHarness(t), t.Context()
	h.idle, h.every = 1, 1 // the booked payout leaves memory
	h.reopen()
	h.merchant("m", 100_00, 50_00)
	h.merchant("other", 100_00, 50_00)
	request := payout("m", "lost", 12_30)
	lost := lostPayout(request)
	for i := range 2 {
		lost.Evidence = fmt.Sprint("statement ", i)
		if receipt, err := h.BookLostPayout(ctx, "m", domain.Actor{Role: domain.RoleAgent, ID: "unknown"}, lost); err != nil || receipt.Refusal() != nil {
			t.Fatal(receipt, err)
		}
	}
	for i := range 5 {
		if _, err := h.BookLostPayout(ctx, "m", platform, lostPayout(payout("m", fmt.Sprint("more-", i), 1_00))); err != nil {
			t.Fatal(err)
		}
	}
	h.reopen()
	if _, err := h.BookLostPayout(ctx, "other", platform, lost); !isInvalid(err) {
		t.Errorf("booking it for a second merchant: %v", err)
	}
	if retry := h.do(request); !retry.Repeated || retry.Payout() != lost.Payout {
		t.Errorf("the retry: %+v", retry)
	}
	if _, err := h.Do(ctx, payout("m", "lost", 12_31)); !errors.Is(err, ErrKeyReused) {
		t.Errorf("the lost key with another amount: %v", err)
	}
	if w := h.wallet("m"); w.Paid != 17_30 || w.Held != 0 || h.wallet("other").Paid != 0 {
		t.Errorf("wallets: %+v and %+v", w, h.wallet("other"))
	}

	// A payment that was booked for the wrong merchant is not charged to the right one as well.
	mistaken := payout("m", "mistaken", 5_00)
	if _, err := h.BookLostPayout(ctx, "other", platform, lostPayout(mistaken)); err != nil {
		t.Fatal(err)
	}
	if _, err := h.Do(ctx, mistaken); !errors.Is(err, ErrKeyReused) {
		t.Errorf("the retry of a payout that another merchant has: %v", err)
	}
}

func TestRetryClaimsAnUnassignedPayment(t *testing.T) {
	h, ctx := newHarness(t), t.Context()
	h.merchant("m", 10_00, 50_00)
	h.startRecovery()
	request := payout("m", "lost", 12_30)
	open := domain.OpenUnassignedBreak{Rail: "bank", Line: domain.StatementLine{Reference: PayoutOfKey("m", "lost"), Money: cny(12_30), Outcome: domain.LinePaid}}
	for _, by := range []domain.Actor{{Role: domain.RoleProcessor, ID: "bank"}, platform} {
		if _, err := h.OpenUnassignedBreak(ctx, by, open); err != nil {
			t.Fatal(err)
		}
	}
	if breaks, err := h.UnassignedBreaks(ctx); err != nil || len(breaks) != 1 {
		t.Fatal(breaks, err)
	}
	for _, result := range h.DoBatch(ctx, []Request{request, request}) {
		if result.Err != nil || result.Receipt.Payout() != open.Line.Reference {
			t.Fatalf("%+v", result)
		}
		if requested := result.Receipt.Events[0].(domain.PayoutRequested); requested.OrderNo != "o-lost" {
			t.Errorf("the booking lacks the order: %+v", requested)
		}
	}
	if w := h.wallet("m"); w.Paid != 12_30 || w.Owed != 2_30 {
		t.Errorf("wallet: %+v", w)
	}
	if breaks, err := h.UnassignedBreaks(ctx); err != nil || len(breaks) != 0 {
		t.Error(breaks, err)
	}
}

// afterGap is a ledger that has resumed after a restore with a gap, and whose gap was checked.
func afterGap(t *testing.T, credit int64) *harness {
	h := newHarness(t)
	h.merchant("m", credit, 50_00)
	h.startRecovery()
	if err := errors.Join(h.Resume(t.Context(), ""), h.CheckGap(t.Context(), domain.CheckGap{Manual: true})); err != nil {
		t.Fatal(err)
	}
	return h
}

func TestPaymentOfAGapIsNotRefused(t *testing.T) {
	h, ctx := afterGap(t, 10_00), t.Context()
	atBank := map[string]bool{}
	h.o.FindPayment = func(_ context.Context, _, number string) (found domain.AssignLostPayout, _ error) {
		if atBank[number] {
			found = domain.AssignLostPayout{Number: number, Rail: "bank"}
		}
		return found, nil
	}
	noAccount := errors.New("the order has no account")
	for _, c := range []struct {
		key    string
		amount int64
		veto   error
		atBank bool
		booked int64
		err    error
	}{
		{"accepted", 1_00, nil, true, 0, nil},
		{"new-and-vetoed", 2_00, noAccount, false, 0, noAccount},
		{"vetoed", 3_00, noAccount, true, 3_00, nil},
		{"vetoed", 3_00, noAccount, true, 0, nil},
		{"new-and-refused", 20_00, nil, false, 0, nil},
		{"refused", 30_00, nil, true, 30_00, nil},
	} {
		request, before := payout("m", c.key, c.amount), h.wallet("m").Paid
		request.Veto = c.veto
		atBank[PayoutOfKey("m", c.key)] = c.atBank
		_, err := h.Do(ctx, request)
		if booked := h.wallet("m").Paid - before; booked != c.booked || !errors.Is(err, c.err) {
			t.Errorf("%s: booked %d with the error %v, want %d and %v", c.key, booked, err, c.booked, c.err)
		}
	}
}

func TestPaymentOfAGapDoesNotEndUnsent(t *testing.T) {
	no, errDown := PayoutOfKey("m", "repeat"), errors.New("the bank is down")
	timer, dispatcher := domain.Actor{Role: domain.RoleClock}, domain.Actor{Role: domain.RoleProcessor}
	submit := domain.SubmitPayout{Payout: no, Rail: "bank", Late: true}
	reject := domain.SubmitPayout{Payout: no, Rail: "bank", Late: true, OrderMissing: true}
	for name, c := range map[string]struct {
		by        domain.Actor
		command   domain.Command
		atBank    int64
		bankError error
		paid      int64
		err       error
	}{
		"expiry":                    {timer, domain.ExpirePayout{Payout: no}, 10_00, nil, 10_00, nil},
		"cancellation":              {owner, domain.CancelPayout{Payout: no}, 10_00, nil, 10_00, nil},
		"another amount":            {owner, domain.CancelPayout{Payout: no}, 7_00, nil, 0, nil},
		"submission":                {dispatcher, submit, 10_00, nil, 0, nil},
		"rejection":                 {dispatcher, reject, 10_00, nil, 10_00, nil},
		"closing the service":       {owner, domain.CloseService{}, 10_00, nil, 10_00, nil},
		"without permission":        {timer, domain.CloseService{}, 10_00, nil, 0, nil},
		"expiry in an outage":       {timer, domain.ExpirePayout{Payout: no}, 10_00, errDown, 0, ErrRecovering},
		"rejection in an outage":    {dispatcher, reject, 10_00, errDown, 0, ErrRecovering},
		"cancellation in an outage": {owner, domain.CancelPayout{Payout: no}, 10_00, errDown, 0, nil},
	} {
		h := afterGap(t, 100_00)
		h.o.FindPayment = func(_ context.Context, _, number string) (domain.AssignLostPayout, error) {
			return domain.AssignLostPayout{Number: number, Rail: "bank", Money: cny(c.atBank)}, c.bankError
		}
		h.do(payout("m", "repeat", 10_00))
		_, err := h.Do(t.Context(), Request{Merchant: "m", Key: "end", Actor: c.by, EffectiveAt: day(44), Command: c.command})
		if paid := h.wallet("m").Paid; !errors.Is(err, c.err) || paid != c.paid {
			t.Errorf("%s: the wallet has paid %d with the error %v, want %d and %v", name, paid, err, c.paid, c.err)
		}
	}
}

func TestNothingExpiresInRecoveryMode(t *testing.T) {
	h, ctx := newHarness(t), t.Context()
	h.merchant("m", 100_00, 50_00)
	no := h.do(payout("m", "before", 10_00)).Payout()
	h.startRecovery()
	expire := Request{Merchant: "m", Key: "expire", Actor: platform, Command: domain.ExpirePayout{Payout: no}}
	if _, err := h.Do(ctx, expire); !errors.Is(err, ErrRecovering) {
		t.Fatalf("an expiry: %v", err)
	}
	if err := h.Resume(ctx, ""); err != nil {
		t.Fatal(err)
	}
	h.do(expire)
}

func TestLedgerKnowsWhetherARestoreLeftAGap(t *testing.T) {
	for steps, want := range map[string]bool{
		"manual resume":          true,
		"complete resume":        false,
		"manual complete resume": true,
		"complete book resume":   true,
		"complete resume book":   true,
		"book":                   false,
	} {
		h, ctx := newHarness(t), t.Context()
		h.merchant("m", 100_00, 50_00)
		for step := range strings.FieldsSeq(steps) {
			state, unreadable := h.Recovery(ctx)
			var err error
			switch step {
			case "resume":
				err = h.EndRecovery(ctx, domain.EndRecovery{Complete: state.Complete})
			case "book":
				_, err = h.BookLostPayout(ctx, "m", platform, lostPayout(payout("m", "lost", 1_00)))
			default:
				h.do(Request{Key: step, Actor: platform, Command: domain.StartRecovery{Since: day(1), Complete: step == "complete"}})
			}
			if err := errors.Join(err, unreadable); err != nil {
				t.Fatal(err)
			}
			h.reopen()
		}
		var gap bool
		err := h.View(ctx, "m", func(m *domain.Merchant) { gap = m.Gap > 0 })
		if err != nil || gap != want {
			t.Errorf("%s: gap %t, error %v", steps, gap, err)
		}
	}
}

func TestSecondRestoreRemembersARecentGap(t *testing.T) {
	for days, want := range map[int]bool{1: true, 8: false} {
		var s recoveryState
		s.apply(domain.RecoveryStarted{Since: day(1)}, &eventstore.Recorded{Event: eventstore.Event{RecordedAt: day(2)}})
		s.apply(domain.RecoveryEnded{}, &eventstore.Recorded{})
		s.apply(domain.RecoveryStarted{Since: day(2).AddDate(0, 0, days)}, &eventstore.Recorded{})
		if got := s.state().Since.Equal(day(1)); got != want {
			t.Errorf("after %d days, the first gap is remembered: %t", days, got)
		}
	}
}
