package ledger

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

// coldHarness has a merchant whose closed records are in snapshots only, before each command.
type coldHarness struct {
	*harness
	t    *testing.T
	keys int
}

func newColdHarness(t *testing.T) *coldHarness {
	h := &coldHarness{harness: newHarness(t), t: t}
	h.idle, h.every, h.points = 1, 1, 2
	h.reopen()
	h.merchant("m", 1_000_00, 50_00)
	return h
}

func (h *coldHarness) restart() {
	h.t.Helper()
	h.reopen()
	if err := h.View(h.t.Context(), "m", func(m *domain.Merchant) {
		for no, p := range m.Payouts {
			if !p.IsOpen() {
				h.t.Errorf("closed payout %s is in memory after a restart", no)
			}
		}
	}); err != nil {
		h.t.Fatal(err)
	}
}

// give checks that a dry batch and the command itself both lead to events of the wanted types.
func (h *coldHarness) give(by domain.Actor, onDay int, c domain.Command, want string) Receipt {
	h.t.Helper()
	h.keys++
	r := Request{Merchant: "m", Key: fmt.Sprint("k", h.keys), Actor: by, EffectiveAt: day(onDay), Command: c}
	h.restart()
	dry, err := h.CheckBatch(h.t.Context(), "m", []Request{r})
	if err != nil || dry[0].Err != nil {
		h.t.Fatal(err, dry)
	}
	h.restart()
	receipt, err := h.Do(h.t.Context(), r)
	if err != nil {
		h.t.Fatal(err)
	}
	if diff := cmp.Diff(receipt.Events, dry[0].Receipt.Events); diff != "" {
		h.t.Errorf("%s (-stored +dry):\n%s", domain.CommandName(c), diff)
	}
	var types []string
	for _, e := range receipt.Events {
		if name := domain.TypeName(e); name != "PolicyAdopted" {
			types = append(types, name)
		}
	}
	if got := strings.Join(types, " "); got != want {
		h.t.Fatalf("%s leads to %s, want %s: %+v", domain.CommandName(c), got, want, receipt.Events)
	}
	return receipt
}

func requestOn(order, replaces string, minor int64) domain.RequestPayout {
	return domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: cny(minor), Reason: "shipping", Entry: "cli", OrderNo: order, Replaces: replaces}}
}

func (h *coldHarness) submit(no string) {
	h.t.Helper()
	h.give(processor, 1, domain.SubmitPayout{Payout: no, Rail: "sandbox"}, "PayoutSubmitted")
}

func (h *coldHarness) fail(no string) {
	h.t.Helper()
	h.submit(no)
	h.give(processor, 1, domain.RecordFailed{Payout: no, Code: "CLOSED"}, "PayoutFailed")
}

func (h *coldHarness) failed(order string) string {
	h.t.Helper()
	no := h.give(owner, 1, requestOn(order, "", 10_00), "PayoutRequested PayoutAuthorized").Payout()
	h.fail(no)
	return no
}

const replacing = "PayoutRequested PayoutAuthorized PayoutReplaced"

func TestLatePaymentStopsAReplacementFromSnapshots(t *testing.T) {
	h := newColdHarness(t)
	first := h.failed("o1")
	second := h.give(owner, 1, requestOn("o1", "", 10_00), replacing).Payout()
	h.fail(second)
	third := h.give(owner, 1, requestOn("o1", first, 10_00), replacing).Payout()
	h.give(owner, 1, requestOn("o1", first, 10_00), "PayoutRefused")
	late := h.give(processor, 1, domain.RecordPaid{Payout: first, RailID: "r1"}, "PayoutPaid BreakOpened PayoutRejected")
	if stopped := late.Events[2].(domain.PayoutRejected); stopped.Payout != third {
		t.Errorf("%s is stopped, want %s", stopped.Payout, third)
	}
}

func TestSecondPaymentOpensABreakFromSnapshots(t *testing.T) {
	h := newColdHarness(t)
	first := h.failed("o1")
	second := h.give(owner, 1, requestOn("o1", first, 10_00), replacing).Payout()
	h.submit(second)
	h.give(processor, 1, domain.RecordPaid{Payout: second, RailID: "r2"}, "PayoutPaid")
	late := h.give(processor, 1, domain.RecordPaid{Payout: first, RailID: "r1"}, "PayoutPaid BreakOpened BreakOpened")
	if b := late.Events[2].(domain.BreakOpened); b.Kind != domain.BreakPaidTwice || b.Payout != first || b.Other != second {
		t.Errorf("break %+v", b)
	}
	h.give(processor, 1, domain.RecordReturned{Payout: second}, "PayoutReturned BreakClosed UnpaidClosed")
}

// No hint names the order's other payout, whose money did not reach the customer.
func TestLatePaymentBesideAMisdirectedOneFromSnapshots(t *testing.T) {
	h := newColdHarness(t)
	first := h.failed("o1")
	other := requestOn("o1", "", 6_00)
	other.Reason = domain.ReasonQuality
	second := h.give(owner, 1, other, "PayoutRequested PayoutAuthorized").Payout()
	h.submit(second)
	h.give(processor, 1, domain.RecordPaid{Payout: second, RailID: "r2"}, "PayoutPaid")
	h.give(owner, 1, domain.OpenDispute{Payout: second, Kind: domain.DisputeWrongPayee}, "DisputeOpened")
	h.give(owner, 1, domain.ResolveDispute{Payout: second, Dispute: domain.DisputeID(second, 1), Outcome: domain.DisputeUpheld}, "DisputeResolved")
	h.give(processor, 1, domain.RecordPaid{Payout: first, RailID: "r1"}, "PayoutPaid BreakOpened")
}

func TestClosingFromSnapshots(t *testing.T) {
	h := newColdHarness(t)
	a, b := h.failed("o1"), h.failed("o2")
	h.give(owner, 1, domain.CloseUnpaid{Payouts: &[]string{a, b}, Why: "paid in cash"}, "UnpaidClosed UnpaidClosed")
	h.give(owner, 1, requestOn("o1", "", 10_00), "PayoutRequested ApprovalRequested PayoutReplaced")
	h.give(owner, 1, requestOn("o2", b, 10_00), "PayoutRequested ApprovalRequested PayoutReplaced")
}

func TestRepeatingAPayoutAtItsProviderFromSnapshots(t *testing.T) {
	h := newColdHarness(t)
	h.failed("o1")
	h.submit(h.give(owner, 1, requestOn("o1", "", 10_00), replacing).Payout())
	h.give(owner, 3, requestOn("o1", "", 10_00), "PayoutRequested ApprovalRequested PayoutReplaced")
}

// A point holds the chain of each request, although those payouts had left memory.
func TestPastOfAChain(t *testing.T) {
	h := newColdHarness(t)
	first := h.failed("o1")
	h.fail(h.give(owner, 1, requestOn("o1", first, 10_00), replacing).Payout())
	accepted := h.give(owner, 1, requestOn("o1", first, 10_00), replacing)
	refused := h.give(owner, 1, requestOn("o1", first, 10_00), "PayoutRefused")
	past := h.past()
	for _, request := range []Receipt{accepted, refused} {
		teller := replay.NewTeller(request.Payout(), replay.Options{})
		if err := past.Visit(t.Context(), request.Stream, []int64{request.First}, teller.Fold); err != nil {
			t.Fatal(err)
		}
		if story, err := teller.Story(); err != nil || !story.Decision.Again {
			t.Errorf("revision %d is decided differently: %+v, %v", request.First, story, err)
		}
	}
}

func TestViewPayoutsLoadsEveryChain(t *testing.T) {
	h := newColdHarness(t)
	a, b := h.failed("o1"), h.failed("o2")
	h.fail(h.give(owner, 1, requestOn("o2", b, 10_00), replacing).Payout())
	h.restart()
	if err := h.ViewPayouts(t.Context(), "m", []string{a, b}, func(m *domain.Merchant) {
		if replaceable, atRisk := m.Replaceable(m.Payouts[b]); !replaceable || atRisk {
			t.Errorf("replaceable %v, at risk %v", replaceable, atRisk)
		}
	}); err != nil {
		t.Fatal(err)
	}
}

// A replacement's receipt ends with events about other payouts.
func TestReplacementsShareACode(t *testing.T) {
	h := newColdHarness(t)
	var rows []Request
	for _, order := range []string{"o1", "o2"} {
		rows = append(rows, Request{Merchant: "m", Key: order, Actor: owner, EffectiveAt: day(1), Command: requestOn(order, h.failed(order), 60_00)})
	}
	h.restart()
	results, codes := h.DoTogether(t.Context(), rows)
	if len(codes) != 1 || codes[0].Err != nil {
		t.Fatalf("codes %+v", codes)
	}
	var issued []string
	for _, e := range codes[0].Receipt.Events {
		issued = append(issued, e.(domain.SMSChallengeIssued).Payout)
	}
	if want := []string{results[0].Receipt.Payout(), results[1].Receipt.Payout()}; !slices.Equal(issued, want) {
		t.Errorf("the code is for %v, want %v", issued, want)
	}
}
