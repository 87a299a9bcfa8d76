package narrative_test

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

func TestChecksSayWhatBecameOfTheApproval(t *testing.T) {
	t.Parallel()
	requested := act{"agent/amy", "", domain.PayoutRequested{PayoutTerms: terms}}
	waiting := act{"agent/amy", "", domain.ApprovalRequested{Excess: []domain.Failure{notOnOrder}}}
	const needed = "1 checks passed, and 1 needed approval, "
	for _, c := range []struct {
		acts     []act
		want     string
		approved bool
	}{
		{[]act{requested, waiting}, needed + "which has not been given", false},
		{[]act{requested, waiting, {"owner", "", domain.PayoutApproved{}}}, needed + "which was given", true},
		{[]act{requested, waiting, {"owner", "", domain.PayoutApproved{Self: true}}}, needed + "which the requester gave, as owner and administrator", true},
		{[]act{requested, waiting, {"owner", "", domain.PayoutRejected{Money: money}}}, needed + "which was refused", false},
		{[]act{{"agent/amy", "", domain.PayoutRefused{PayoutTerms: terms, Failures: []domain.Failure{notOnOrder}}}}, "1 of 2 checks passed", false},
		{[]act{requested}, "1 of 2 checks passed", false}, // only this release fails the check
	} {
		s := story(t, domain.Paid, replay.OutcomeApproval, c.acts...)
		s.Decision.Checks = approved(t).Decision.Checks
		v := narrative.Of(s, narrative.Options{})
		if v.Rules.Gist != c.want || v.Failed()[0].Approved != c.approved {
			t.Errorf("want %q, got %q and %+v", c.want, v.Rules.Gist, v.Failed())
		}
	}
}

func TestCheckWithoutFiguresHasNoLimit(t *testing.T) {
	t.Parallel()
	got := narrative.Of(approved(t), narrative.Options{}).Failed()[0]
	if got.Limit != "" || !strings.Contains(got.Finding, "different payee account") {
		t.Errorf("%+v", got)
	}
}

func TestProviderAndAccountAreInWords(t *testing.T) {
	t.Parallel()
	s := story(t, domain.Paid, replay.OutcomeSMS, act{"agent/amy", "", domain.PayoutRequested{PayoutTerms: terms}},
		act{"processor", "", domain.PayoutSubmitted{Rail: "http", Money: money}},
		act{"processor", "", domain.PayoutPaid{Rail: "http", Money: money}},
		act{"platform", "", domain.PayoutReturned{Money: money, Code: "BY_HAND", Evidence: "a letter"}})
	s.Payee = &replay.Payee{Masked: "bank:****0226"}
	for _, o := range []narrative.Options{{}, {Partial: true}, {ForCustomer: true}} {
		wantTimes(t, html(t, s, o), map[string]int{"Bank reported it as paid": 1, "Bank ****0226": 1, "http": 0, "bank:": 0, "BY_HAND": 0})
	}
	wantTimes(t, html(t, s, narrative.Options{}), map[string]int{"paid by Bank": 1})
}

func TestApprovalHasBothQuotas(t *testing.T) {
	t.Parallel()
	raised := time.Date(2026, 3, 1, 9, 1, 30, 0, time.UTC)
	const found = "as found at 2026-03-01 09:00:00 +00:00: CNY 12.00 exceeds the per-payout quota of agent amy, CNY 10.00"
	for want, change := range map[string]replay.QuotaChange{
		"changed to CNY 100.00 at 2026-03-01 09:01:30":                     {Name: "per_payout", Limit: "100.00", At: raised},
		"changed to CNY 100.00 before the approval at 2026-03-01 09:02:00": {Name: "per_payout", Limit: "100.00"},
		"lifted at 2026-03-01 09:01:30":                                    {Name: "per_payout", At: raised},
	} {
		s := throughBackend(t, "owner/boss")
		s.Steps[2].Quota = []replay.QuotaChange{{Name: "daily_count", Limit: "7"}, change}
		wantTimes(t, strings.Join(narrative.Of(s, narrative.Options{}).Lines(), "\n"), map[string]int{found: 2, "; that limit was " + want: 2}) // the deciding rule and the approval
	}
}

func TestShortReplayKeepsWhatStoppedThePayout(t *testing.T) {
	t.Parallel()
	refused := story(t, domain.Refused, replay.OutcomeRefused, act{"agent/amy", "", domain.PayoutRefused{PayoutTerms: terms, Failures: []domain.Failure{notOnOrder}}})
	for want, s := range map[string]*replay.Story{"Deciding rule": refused, "Break": paidAfterFailed(t), "Separation of duties": throughBackend(t, "agent/amy"), "": approved(t)} {
		got := ""
		for _, alert := range narrative.Of(s, narrative.Options{}).Alerts {
			got += alert.Name
		}
		if got != want {
			t.Errorf("the alerts are %q, want %q", got, want)
		}
	}
}

func TestShortHistoryLeavesOutRoutine(t *testing.T) {
	t.Parallel()
	wantTimes(t, strings.Join(narrative.Of(approved(t), narrative.Options{}).Brief(), "\n"), map[string]int{
		"2026-03-01T": 5, "submitted to Alipay": 1, "transaction 2026030122": 1, "awaiting approval": 0, "receipt": 0, "#1": 0,
	})
	wantTimes(t, strings.Join(narrative.Of(throughBackend(t, "owner/boss"), narrative.Options{}).Brief(), "\n"), map[string]int{"the code was wrong": 1, "code verified": 0})
	wantTimes(t, strings.Join(narrative.Of(replacementUnderpaid(t), narrative.Options{}).Brief(), "\n"), map[string]int{"#1  ": 2, "#2  ": 3, "submitted": 0})
}
