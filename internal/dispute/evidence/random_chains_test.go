package evidence_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/dispute/evidence"
)

// randomStep requests a payout, or takes one of the latest a step further. Late and contradicting
// reports are far more frequent than in the simulation.
func (s *chainShop) randomStep(r *rand.Rand, payouts []string) []domain.Event {
	pick := func(from ...string) string { return from[r.IntN(len(from))] }
	no := ""
	if len(payouts) > 0 {
		no = pick(payouts[max(0, len(payouts)-3):]...)
	}
	n := r.IntN(100)
	if no == "" || n < 20 {
		terms := s.terms(pick("quality", "quality", "shipping"), pick("pa_1", "pa_1", "pa_1", "pa_2"), pick("", no, no))
		terms.NewAccount = domain.AccountChoice(pick("", "", "confirmed"))
		return s.try(owner, domain.RequestPayout{PayoutTerms: terms})
	}
	switch p := s.m.Payouts[no]; {
	case n < 25:
		s.now = s.now.Add(25 * time.Hour)
		return s.try(platform, domain.ExpirePayout{Payout: no})
	case n < 33:
		return s.try(owner, domain.CloseUnpaid{Payouts: &[]string{no}, Why: "paid in cash"})
	case n < 36:
		return s.try(owner, domain.CancelPayout{Payout: no})
	case n < 42:
		return s.try(processor, domain.RecordPaid{Payout: no, RailID: "r" + no})
	case p.State == domain.AwaitingApproval:
		return s.try(platform, domain.ApprovePayout{Payout: no})
	case p.State == domain.AwaitingSMS:
		attempt := s.try(owner, domain.ConfirmSMS{Payout: no, Code: "123456"})
		if _, counted := attempt[0].(domain.SMSAttempted); !counted { // the code has expired
			return s.try(platform, domain.ExpirePayout{Payout: no})
		}
		return s.try(owner, domain.CompareSMS{Payout: no, Challenge: p.Challenge.ID, Attempt: p.Challenge.Tries, Matched: true})
	case p.State == domain.Authorized:
		return s.try(processor, domain.SubmitPayout{Payout: no, Rail: "bank"})
	case p.State == domain.Paid:
		return s.try(processor, domain.RecordReturned{Payout: no})
	case n < 55:
		return s.try(platform, domain.RecordFailed{Payout: no, Code: "CLOSED", Evidence: "a call", Provider: domain.ProviderPending})
	case n < 75:
		return s.try(processor, domain.RecordFailed{Payout: no, Code: "CLOSED"})
	}
	return nil
}

// raiseLevel turns on the checks that skip the decisions of earlier releases.
func (s *chainShop) raiseLevel() {
	raised := eventstore.Event{
		ID: uuid.UUID{1}, Type: domain.TypeName(domain.NewerReleaseRequired{}), Version: 1, RecordedAt: s.now,
		Data: []byte(`{"level":4}`), Meta: []byte(`{"events":1}`),
	}
	_, err := s.log.Append(s.Context(), eventstore.Write{Stream: domain.PlatformStream, Expect: eventstore.At(-1), Events: []eventstore.Event{raised}})
	if err != nil {
		s.Fatal(err)
	}
}

// wantPromise verifies the evidence of a payout with its promise.
func (p *prover) wantPromise(of evidence.Payout, want domain.PromiseSummary) {
	p.Helper()
	for _, other := range p.payouts {
		if slices.ContainsFunc(want.Payouts, func(member domain.PromisePayout) bool { return member.No == other.No }) {
			of.Promise = append(of.Promise, other.Revisions...)
		}
	}
	slices.Sort(of.Promise)
	for _, whole := range []bool{false, true} {
		_, _, checked := p.verified(of, whole)
		got := checked.Story.Promise.PromiseSummary
		got.Standing = want.Standing // no clock records here that a transfer is overdue
		if diff := cmp.Diff(want, got); diff != "" {
			p.Fatalf("payout %s, whole: %t (-ledger +evidence):\n%s", of.No, whole, diff)
		}
	}
}

// Whatever the rules allow of chains passes the independent checker, and is decided the same from
// the evidence of one payout.
func TestRandomChains(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(torture.Of(25, 1_000)) {
		s, r := newChainShop(t), rand.New(rand.NewPCG(seed, 0))
		s.policy.Version++
		s.policy.Policy.OrderCountMax, s.policy.Policy.CustomerCountMax, s.policy.Policy.CustomerCountDays = 2, 2, 30
		s.raiseLevel()
		var payouts []string
		for range 120 {
			for _, e := range s.randomStep(r, payouts) {
				switch e := e.(type) {
				case domain.PayoutRequested:
					payouts = append(payouts, e.Payout)
				case domain.BreakOpened:
					seen[e.Kind] = true
				case domain.UnpaidClosed:
					seen[fmt.Sprint("closed by a person: ", e.Instead == "")] = true
				case domain.PayoutApproved:
					seen["risk: "+e.Excess[0].Name] = true
				case domain.PayoutRejected:
					seen[e.Why] = true
				}
			}
		}
		found, err := audit.Check(t.Context(), s.log, audit.CheckOptions{})
		if err != nil || !found.Good() {
			t.Fatalf("seed %d: %v, %v", seed, found.First, err)
		}
		p := newProver(t, s.log)
		of := p.payouts[r.IntN(len(p.payouts))]
		if payout := s.m.Payouts[of.No]; payout != nil {
			p.wantPromise(of, s.m.PromiseOf(payout).Summary(s.now))
		}
		_, _, alone := p.verified(of, false)
		_, _, whole := p.verified(of, true)
		if diff := cmp.Diff(asJSON(t, whole.Story.Decision), asJSON(t, alone.Story.Decision)); diff != "" || !alone.Story.Decision.Again {
			t.Fatalf("seed %d, payout %s, decided again %v (-whole +alone):\n%s", seed, of.No, alone.Story.Decision.Again, diff)
		}
	}
	for _, want := range []string{"PAID_TWICE", "closed by a person: true", "closed by a person: false", "risk: provider", "risk: closed", "REPLACEMENT_FORBIDDEN"} {
		if !seen[want] {
			t.Errorf("no seed reaches %q", want)
		}
	}
}
