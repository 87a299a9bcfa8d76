package evidence_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// chainShop pays without codes, for one order whose window closes after a day.
type chainShop struct {
	*shop
	placed time.Time
}

func newChainShop(t *testing.T) *chainShop {
	s := newShop(t, domain.Policy{SMSExemptMax: new(cny(50_00)), DuplicateMinutes: 1, OrderWindowDays: 1})
	s.do(owner, domain.SetSMSExemption{Max: cny(50_00)}, "SMSExemptionSet")
	return &chainShop{s, s.now}
}

func (s *chainShop) terms(reason, account, replaces string) domain.PayoutTerms {
	return domain.PayoutTerms{
		Money: cny(10_00), Reason: reason, Entry: "api", Replaces: replaces, Customer: &domain.Subject{Pseudonym: "cu_1", Commitment: "c"},
		Order: &domain.OrderFacts{ID: "o1", Total: cny(500_00), PlacedAt: s.placed, Payee: account},
	}
}

func (s *chainShop) pay(terms domain.PayoutTerms) string {
	s.Helper()
	return s.do(owner, domain.RequestPayout{PayoutTerms: terms}, "PayoutRequested").(domain.PayoutRequested).Payout
}

func (s *chainShop) refuse(terms domain.PayoutTerms, want domain.Rule) {
	s.Helper()
	refused := s.do(owner, domain.RequestPayout{PayoutTerms: terms}, "PayoutRefused").(domain.PayoutRefused)
	if refused.Failures[0].Rule != want {
		s.Fatalf("refused by %+v, want %s", refused.Failures, want)
	}
}

func (s *chainShop) submit(no string) string {
	s.Helper()
	s.do(processor, domain.SubmitPayout{Payout: no, Rail: "bank"}, "PayoutSubmitted")
	return no
}

func (s *chainShop) fail(no string) string {
	s.Helper()
	s.do(processor, domain.RecordFailed{Payout: s.submit(no), Code: "CLOSED"}, "PayoutFailed")
	return no
}

func (s *chainShop) events() (log []eventstore.Recorded) {
	for e, err := range s.log.ReadAll(s.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			s.Fatal(err)
		}
		e.Data, e.Meta = slices.Clone(e.Data), slices.Clone(e.Meta)
		log = append(log, e)
	}
	return log
}

// Each request is decided again from its own evidence, which names no payout and no account that its
// events do not.
func TestEvidenceOfChains(t *testing.T) {
	s := newChainShop(t)
	s.fail(s.pay(s.terms("other", "pa_old", ""))) // stays unpaid
	first := s.fail(s.pay(s.terms("quality", "pa_old", "")))
	s.refuse(s.terms("quality", "pa_new", first), domain.RuleReplacementAccount)
	second := s.fail(s.pay(s.terms("quality", "pa_new", ""))) // a repeat
	third := s.submit(s.pay(s.terms("shipping", "pa_new", first)))
	s.refuse(s.terms("quality", "pa_new", ""), domain.RuleDuplicateSuspected) // the third stands for that reason
	stranger := s.terms("quality", "pa_new", first)
	stranger.Customer.Pseudonym, stranger.Order.ID = "cu_2", "o2"
	s.refuse(stranger, domain.RuleReplacementForbidden)
	s.now = s.now.Add(48 * time.Hour)
	s.do(owner, domain.CloseUnpaid{Payouts: &[]string{third}, Why: "paid in cash"}, "UnpaidClosed")
	fourth := s.pay(s.terms("shipping", "pa_new", first)) // at risk, and only in time as a replacement
	s.do(processor, domain.RecordPaid{Payout: first, RailID: "r1"}, "PayoutPaid")
	s.refuse(s.terms("shipping", "pa_new", second), domain.RuleReplacementForbidden)

	p := newProver(t, s.log)
	chains := map[string][]string{}
	for _, of := range p.payouts {
		file, _, alone := p.verified(of, false)
		_, _, whole := p.verified(of, true)
		c := replay.Conclude(alone.Story.Story)
		if diff := cmp.Diff(asJSON(t, []any{whole.Story.Decision, replay.Conclude(whole.Story.Story)}), asJSON(t, []any{alone.Story.Decision, c})); diff != "" {
			t.Errorf("payout %s (-whole +alone):\n%s", of.No, diff)
		}
		if !alone.Story.Decision.Again || alone.Story.Form != whole.Story.Form {
			t.Errorf("payout %s: decided again %v, form %d of %d", of.No, alone.Story.Decision.Again, alone.Story.Form, whole.Story.Form)
		}
		own := []byte(asJSON(t, []any{alone.Story.Steps, alone.Story.Breaks}))
		names := []string{"pa_old", "pa_new", "cu_1"}
		for _, other := range p.payouts {
			names = append(names, other.No)
		}
		for _, name := range names {
			if bytes.Contains(file, []byte(name)) && !bytes.Contains(own, []byte(name)) {
				t.Errorf("the evidence of %s names %s", of.No, name)
			}
		}
		if c.Replaces+c.ReplacedBy == "" {
			continue
		}
		chains[of.No] = []string{c.Replaces, c.ReplacedBy, c.Instead}
		if c.Closed != nil {
			chains[of.No] = append(chains[of.No], c.Closed.By, c.Closed.Why)
		}
		if alone.Story.Form < replay.FormChain {
			t.Errorf("payout %s has form %d", of.No, alone.Story.Form)
		}
	}
	if diff := cmp.Diff(map[string][]string{
		first:  {"", second, ""},
		second: {first, third, third},
		third:  {second, fourth, "", "owner/boss", "paid in cash"},
		fourth: {third, "", ""},
	}, chains); diff != "" {
		t.Error(diff)
	}
}

// A payment that a restore lost may have been the replacement, so the next one needs an approver.
func TestEvidenceBesideALostPayout(t *testing.T) {
	s := newChainShop(t)
	failed := s.fail(s.pay(s.terms("quality", "pa_1", "")))
	s.do(platform, domain.BookLostPayout{
		Payout: domain.PayoutNo(uuid.UUID{1}), Money: cny(7_00), OrderNo: "o1", Reason: "other", Rail: "bank", Evidence: "a statement",
	}, "PayoutRequested")
	s.pay(s.terms("quality", "pa_1", failed))
	p := newProver(t, s.log)
	_, _, c := p.verified(p.payouts[2], false)
	if d := c.Story.Decision; !d.Again || d.Outcome != replay.OutcomeApproval {
		t.Errorf("outcome %s, decided again %v", d.Outcome, d.Again)
	}
}

func TestWhatIfOfAReplacement(t *testing.T) {
	s := newChainShop(t)
	large := s.terms("quality", "pa_1", "")
	large.Money = cny(20_00)
	original := s.submit(s.pay(large))
	replacement := s.pay(s.terms("quality", "pa_1", original))
	s.do(platform, domain.ApprovePayout{Payout: replacement}, "PayoutApproved")

	lower := s.policy.Policy
	lower.AmountMax = new(cny(15_00))
	for _, test := range []struct {
		policy domain.Policy
		want   []string
	}{
		{s.policy.Policy, nil},
		{lower, []string{original + " exempt AMOUNT_ABOVE_MAX", replacement + " approval exempt"}}, // nothing is left to replace
	} {
		all, m := replay.NewWhatIf(test.policy, time.Time{}, time.Time{}, replay.Folded{M: domain.NewMerchant("m1")}, nil), domain.NewMerchant("m1")
		var one *replay.Under
		for _, e := range s.events() {
			no, _ := domain.PayoutOf(e.Data)
			var err error
			if no == replacement && one == nil {
				one, err = replay.DecideUnder(m, &e, test.policy, nil)
			} else if no == replacement {
				err = one.Follow(m, &e)
			}
			if err = errors.Join(err, all.Fold(&e), replay.Fold(m, &e)); err != nil {
				t.Fatal(err)
			}
		}
		var got []string
		for _, turn := range all.Result().Changes {
			got = append(got, turn.Payout+" "+turn.Before+" "+turn.After)
		}
		if !slices.Equal(got, test.want) || one.Before != "approval" || one.After != "approval" {
			t.Errorf("changes %v, want %v; the replacement alone goes from %s to %s", got, test.want, one.Before, one.After)
		}
	}
}
