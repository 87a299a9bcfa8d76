package narrative_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

func wantTimes(t *testing.T, text string, want map[string]int) {
	t.Helper()
	for words, n := range want {
		if got := strings.Count(text, words); got != n {
			t.Errorf("%q appears %d times, want %d:\n%s", words, got, n, text)
		}
	}
}

// throughBackend is approved by the owner, over the quota.
func throughBackend(t *testing.T, approver string) *replay.Story {
	const via = "platform/market"
	over := []domain.Failure{{Rule: domain.RuleQuotaExceeded, Name: "per_payout", Unit: "CNY", Limit: "10.00", Asked: "12.00"}}
	s := story(t, domain.Paid, replay.OutcomeApproval,
		act{"agent/amy", via, domain.PayoutRequested{PayoutTerms: terms}},
		act{"agent/amy", via, domain.ApprovalRequested{Excess: over}},
		act{approver, via, domain.PayoutApproved{Excess: over}},
		act{"agent/amy", via, domain.CommandRefused{Command: "CompareSMS", Failures: []domain.Failure{{Rule: domain.RuleSMSWrong}}}},
		act{"agent/amy", via, domain.SMSConfirmed{}},
	)
	for i := range s.Steps {
		s.Steps[i].Person = "token:k7"
	}
	return s
}

func TestBackendIsNamedOnce(t *testing.T) {
	t.Parallel()
	wantTimes(t, html(t, throughBackend(t, "owner/boss"), narrative.Options{}), map[string]int{
		"token k7": 1, "through platform account market": 2, "one person may have made both": 0, "the code was wrong": 1,
	})
	wantTimes(t, html(t, throughBackend(t, "agent/amy"), narrative.Options{}), map[string]int{"one person may have made both": 1})
}

func TestKeyIsTheBackendsOwn(t *testing.T) {
	t.Parallel()
	s := throughBackend(t, "owner/boss")
	for i := range s.Steps {
		s.Steps[i].Credential = "token operator platform"
	}
	wantTimes(t, html(t, s, narrative.Options{}), map[string]int{"the token was issued": 1, "(market): the token was issued": 1, "token k7": 1})
}

func TestRotatedKeyIsNamedWhereItChanges(t *testing.T) {
	t.Parallel()
	s := throughBackend(t, "owner/boss")
	for range 5 {
		later := s.Steps[3]
		later.Person = "token:k8"
		other := later
		other.By = "owner/boss"
		s.Steps = append(s.Steps, later, other)
	}
	wantTimes(t, html(t, s, narrative.Options{}), map[string]int{"token k7": 1, "token k8": 1})
}

func TestApprovalDatesItsFigures(t *testing.T) {
	t.Parallel()
	for _, f := range narrative.Of(throughBackend(t, "owner/boss"), narrative.Options{}).Rules.Facts {
		if dated := strings.Contains(f.Value, "as found at 2026-03-01 09:00:00"); dated != (f.Name == "At the approval") {
			t.Errorf("%s: %s", f.Name, f.Value)
		}
	}
}

func TestFormerOwnerInEverySentence(t *testing.T) {
	t.Parallel()
	s := throughBackend(t, "owner/boss")
	s.FormerOwners = []string{"owner/boss"}
	wantTimes(t, html(t, s, narrative.Options{}), map[string]int{"approved by the former owner": 1, "the owner": 0, "(owner)": 0})
}

func TestRepaymentMovesTheWallet(t *testing.T) {
	t.Parallel()
	for before, want := range map[replay.Wallet][]narrative.Move{
		{Available: "5.00", Owed: "0.00"}:  {{"available", "5.00", "17.00"}},
		{Available: "0.00", Owed: "2.00"}:  {{"available", "0.00", "10.00"}, {"owed", "2.00", "0.00"}},
		{Available: "0.00", Owed: "20.00"}: {{"owed", "20.00", "8.00"}},
	} {
		s := story(t, domain.Paid, replay.OutcomeSMS, act{"agent/amy", "", domain.PayoutRequested{PayoutTerms: terms}},
			act{"platform/ops", "", domain.DisputeResolved{Dispute: "P1-D1", Outcome: domain.DisputeUpheld, Recovered: &money}})
		s.Steps[1].Before.Wallet, s.Steps[1].After.Wallet = before, before
		steps := narrative.Of(s, narrative.Options{}).Steps
		if diff := cmp.Diff(want, steps[1].Moved); diff != "" {
			t.Error(diff)
		}
	}
}

func TestSandboxReceiptIsNotTheProviders(t *testing.T) {
	t.Parallel()
	s := story(t, domain.Paid, replay.OutcomeSMS, act{"agent/amy", "", domain.PayoutRequested{PayoutTerms: terms}},
		act{"processor", "", domain.PayoutSubmitted{Rail: "sandbox", Money: money}},
		act{"processor", "", domain.PayoutPaid{Rail: "sandbox", Money: money}},
		act{"processor", "", domain.FileAttached{Kind: domain.AttachmentReceipt, SHA256: "ab12"}})
	wantTimes(t, html(t, s, narrative.Options{}), map[string]int{"No money moved": 1, "simulated receipt": 2, "electronic receipt": 0})
}
