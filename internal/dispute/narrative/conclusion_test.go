package narrative_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/text/explain"
)

var (
	money = domain.Money{Minor: 12_00, Currency: "CNY"}
	terms = domain.PayoutTerms{
		Money: money, Reason: "shipping", Entry: "api", OrderNo: "order-4471", Customer: &domain.Subject{Pseudonym: "cu_1"},
		BuyerNote: "as <b>promised</b>", InternalNote: "secret note",
	}
	notOnOrder = domain.Failure{Rule: domain.RulePayeeNotOnOrder, Name: "replaced"}
	submitted  = act{"processor", "", domain.PayoutSubmitted{Rail: "alipay", Reference: "P1", Money: money}}
)

type act struct {
	by, via string
	event   domain.Event
}

func story(t *testing.T, state domain.PayoutState, outcome string, acts ...act) *replay.Story {
	t.Helper()
	s := &replay.Story{Merchant: "m1", Payout: "P1", State: state, Currency: "CNY", Amount: "12.00"}
	s.Decision = replay.Decision{Entry: "api", Outcome: outcome, Again: true, Policy: replay.Policy{Name: "secret-policy", Version: 2}}
	for i, a := range acts {
		data, err := domain.AppendData(nil, a.event)
		if err != nil {
			t.Fatal(err)
		}
		name, version := domain.EventName(a.event)
		s.Steps = append(s.Steps, replay.Step{Type: name, Version: version, By: a.by, Via: a.via, Said: data, EffectiveAt: time.Date(2026, 3, 1, 9, i, 0, 0, time.UTC)})
	}
	return s
}

func approved(t *testing.T) *replay.Story {
	t.Helper()
	s := story(t, domain.Paid, replay.OutcomeApproval,
		act{"agent/secret-amy", "platform/secret-desk", domain.PayoutRequested{PayoutTerms: terms, Labels: domain.Labels{ReasonLabel: "補運費"}}},
		act{"agent/secret-amy", "", domain.ApprovalRequested{Excess: []domain.Failure{notOnOrder}}},
		act{"owner/secret-boss", "", domain.PayoutApproved{Why: "secret reason"}},
		act{"agent/secret-amy", "", domain.PayoutAuthorized{By: domain.ConfirmBySMS}},
		submitted,
		act{"processor", "", domain.PayoutPaid{Money: money, Rail: "alipay", RailID: "2026030122"}},
		act{"processor", "", domain.FileAttached{Kind: domain.AttachmentReceipt, SHA256: "ab12"}},
	)
	s.Payee, s.Statement = &replay.Payee{Pseudonym: "pa_1", Origin: domain.PayeeReplaced, Masked: "bank:****9876"}, "S-0301"
	s.Decision.Checks = []domain.Check{{Failure: domain.Failure{Rule: domain.RuleServiceNotOpen}, Holds: true}, {Failure: notOnOrder}}
	return s
}

func byHand(t *testing.T) *replay.Story {
	t.Helper()
	return story(t, domain.Paid, replay.OutcomeExempt,
		act{"owner", "", domain.PayoutRequested{PayoutTerms: terms}},
		act{"owner", "", domain.PayoutAuthorized{By: domain.ConfirmExempt}},
		submitted,
		act{"platform/secret-ops", "", domain.PayoutPaid{Money: money, Rail: "alipay", Evidence: "secret phone call"}},
		act{"processor", "", domain.ReceiptUnavailable{Kind: domain.AttachmentReceipt, Reason: "manual_outcome"}},
	)
}

func failedReplacement(t *testing.T, then act) *replay.Story {
	t.Helper()
	replacing := terms
	replacing.Replaces = "P0"
	return story(t, domain.Failed, replay.OutcomeSMS,
		act{"owner", "", domain.PayoutRequested{PayoutTerms: replacing}},
		submitted,
		act{"processor", "", domain.PayoutFailed{Money: money, Rail: "alipay", Code: "PAYEE_NOT_EXIST"}},
		then,
	)
}

// replaced is as the evidence of release 0.6.0 has it, without a promise.
func replaced(t *testing.T) *replay.Story {
	t.Helper()
	return failedReplacement(t, act{"owner", "", domain.PayoutReplaced{By: "P2", State: domain.Failed}})
}

func closed(t *testing.T) *replay.Story {
	t.Helper()
	return failedReplacement(t, act{"agent/secret-amy", "", domain.UnpaidClosed{Why: "secret voucher"}})
}

func paidTwice(t *testing.T) *replay.Story {
	t.Helper()
	s := story(t, domain.Paid, replay.OutcomeSMS,
		act{"owner", "", domain.PayoutRequested{PayoutTerms: terms}},
		submitted,
		act{"processor", "", domain.PayoutFailed{Money: money, Rail: "alipay", Code: "SYSTEM_ERROR"}},
		act{"owner", "", domain.PayoutReplaced{By: "P2", State: domain.Failed}},
		act{"processor", "", domain.PayoutPaid{Money: money, Rail: "alipay", After: domain.Failed}},
	)
	at := s.Steps[4].EffectiveAt
	s.Promise = &replay.Promise{
		PromiseSummary: domain.PromiseSummary{Standing: domain.StandingPaidTwice, Promised: money, Payouts: []domain.PromisePayout{
			{No: s.Payout, Money: money, Result: domain.ResultReceived, PaidAt: at}, {No: "P2", Money: money, Result: domain.ResultReceived, PaidAt: at},
		}},
		Breaks: []replay.Break{{BreakOpened: domain.BreakOpened{Break: "P2-B1", Payout: "P2", Kind: domain.BreakPaidTwice, Other: s.Payout}, Opened: replay.Act{At: at}}},
	}
	return s
}

func upheld(t *testing.T, kind, followUp string) *replay.Story {
	t.Helper()
	s := story(t, domain.Paid, replay.OutcomeSMS,
		act{"owner", "", domain.PayoutRequested{PayoutTerms: terms}},
		act{"platform", "", domain.DisputeOpened{Dispute: "P1-D1", Kind: kind, Side: domain.SideCustomer}},
		act{"platform", "", domain.DisputeResolved{Dispute: "P1-D1", Outcome: domain.DisputeUpheld, FollowUp: followUp}},
	)
	s.Promise = &replay.Promise{PromiseSummary: domain.PromiseSummary{
		Standing: domain.StandingPaid, Promised: money, Received: money,
		Payouts: []domain.PromisePayout{{No: s.Payout, Money: money, Result: domain.ResultReceived, PaidAt: s.Steps[0].EffectiveAt}},
	}}
	return s
}

func lost(t *testing.T) *replay.Story {
	t.Helper()
	booked := terms
	booked.Order = &domain.OrderFacts{ID: terms.OrderNo, Total: money, Payee: "pa_1"}
	s := story(t, domain.Paid, domain.ConfirmRecovered,
		act{"agent/amy", "", domain.PayoutRequested{PayoutTerms: booked, Confirm: domain.ConfirmRecovered}},
		act{"agent/amy", "", domain.PayoutPaid{Money: money, Rail: "bank", Evidence: "statement r.csv", After: domain.Requested}},
	)
	s.Payee = &replay.Payee{Pseudonym: "pa_1", Masked: "bank:****4461"}
	return s
}

func paidAfterFailed(t *testing.T) *replay.Story {
	t.Helper()
	s := failedReplacement(t, act{"processor", "", domain.PayoutPaid{Money: money, Rail: "alipay", After: domain.Failed}})
	late := domain.BreakOpened{Break: "S1-B1", Kind: domain.BreakPaidAfterFailed, Ours: money, State: domain.Failed, Theirs: money, Outcome: domain.LinePaid}
	s.State, s.Breaks = domain.Paid, []replay.Break{{BreakOpened: late, Opened: replay.Act{At: s.Steps[3].EffectiveAt}}}
	return s
}

// replacementUnderpaid has a case about another payout of the promise, whose second complaint is the graver.
func replacementUnderpaid(t *testing.T) *replay.Story {
	t.Helper()
	s, less := replaced(t), domain.Money{Minor: 1_20, Currency: "CNY"}
	s.Promise = &replay.Promise{PromiseSummary: domain.PromiseSummary{
		Standing: domain.StandingPaid, Promised: money, Received: less, Payouts: []domain.PromisePayout{
			{No: s.Payout, Money: money, Result: domain.ResultFailed},
			{No: "P2", Money: less, Result: domain.ResultReceived, PaidAt: s.Steps[3].EffectiveAt},
		},
	}}
	replacement := story(t, domain.Paid, replay.OutcomeSMS,
		act{"owner", "", domain.DisputeOpened{Dispute: "P2-D1", Kind: domain.DisputeOther}},
		act{"platform", "", domain.DisputeJoined{Dispute: "P2-D1", Kind: domain.DisputeUnderpaid, Side: domain.SideCustomer}},
		act{"platform", "", domain.DisputeResolved{Dispute: "P2-D1", Outcome: domain.DisputeUpheld, FollowUp: "P3"}},
	)
	for _, e := range replacement.Steps {
		s.Promise.Events = append(s.Promise.Events, replay.PromiseEvent{Payout: "P2", Type: e.Type, Version: e.Version, By: e.By, Said: e.Said})
	}
	return s
}

func misdirectedByAnotherCase(t *testing.T) *replay.Story {
	t.Helper()
	return story(t, domain.Paid, replay.OutcomeSMS,
		act{"owner", "", domain.PayoutRequested{PayoutTerms: terms}},
		submitted,
		act{"processor", "", domain.PayoutPaid{Money: money, Rail: "alipay"}},
		act{"platform", "", domain.DeliveryChanged{Money: money, Delivery: domain.DeliveryMisdirected}},
	)
}

// AMENDS_UPDATE=1 rewrites the golden file.
func TestConclusions(t *testing.T) {
	requested, claim := act{"agent/amy", "", domain.PayoutRequested{PayoutTerms: terms}}, terms
	claim.Claim = domain.ClaimAccount
	waiting := act{"agent/amy", "", domain.ApprovalRequested{Excess: []domain.Failure{notOnOrder}}}
	stories := []*replay.Story{
		approved(t), byHand(t),
		story(t, domain.Refused, replay.OutcomeRefused, act{"agent/amy", "", domain.PayoutRefused{PayoutTerms: terms, Failures: []domain.Failure{
			{Rule: domain.RuleQuotaExceeded, Name: "per_payout", Unit: "CNY", Limit: "10.00", Asked: "12.00"},
		}}}),
		story(t, domain.AwaitingApproval, replay.OutcomeApproval, requested, waiting),
		story(t, domain.Rejected, replay.OutcomeApproval, requested, waiting, act{"owner", "", domain.PayoutRejected{Money: money, Why: "a friend's card"}}),
		story(t, domain.Unknown, replay.OutcomeSMS, requested, submitted),
		story(t, domain.Failed, replay.OutcomeSMS, requested, submitted, act{"processor", "", domain.PayoutFailed{Money: money, Rail: "alipay", Code: "PAYEE_NOT_EXIST"}}),
		story(t, domain.Expired, replay.OutcomeSMS, act{"agent/amy", "", domain.PayoutRequested{PayoutTerms: claim}}),
		story(t, domain.Paid, replay.OutcomeSMS, requested, submitted,
			act{"owner", "", domain.DisputeOpened{Dispute: "P1-D1", Why: "a typo"}},
			act{"auditor/ann", "", domain.DisputeJoined{Dispute: "P1-D1", Side: domain.SideCustomer, Kind: domain.DisputeWrongPayee, Claimed: &money, Why: "not my card"}},
			act{"platform/ops", "", domain.DisputeResolved{Dispute: "P1-D1", Outcome: domain.DisputeUpheld, Reason: "paid again", FollowUp: "P2", Recovered: &money}},
			act{"auditor/ann", "", domain.DisputeOpened{Dispute: "P1-D2", Side: domain.SidePlatform}},
		),
		withAccount(t, "", &uploaded), contested(t),
		replaced(t), closed(t), paidTwice(t), upheld(t, domain.DisputeUnderpaid, "P2"), upheld(t, domain.DisputeNotReceived, ""), upheld(t, "", ""),
		lost(t), paidAfterFailed(t), replacementUnderpaid(t), misdirectedByAnotherCase(t),
	}
	var got strings.Builder
	for _, lang := range explain.Langs() {
		for _, s := range stories {
			fmt.Fprintf(&got, "%s\n\n", strings.Join(narrative.Of(s, narrative.Options{Lang: lang}).Lines(), "\n"))
		}
	}
	const golden = "testdata/conclusions.txt"
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(golden, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if diff := cmp.Diff(string(want), got.String()); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
}

func html(t *testing.T, s *replay.Story, o narrative.Options) string {
	t.Helper()
	var page strings.Builder
	if err := narrative.HTML(&page, s, o); err != nil {
		t.Fatal(err)
	}
	return page.String()
}

func TestPageLeadsWithTheConclusion(t *testing.T) {
	rest := html(t, approved(t), narrative.Options{})
	for _, want := range []string{
		"order-4471", "secret-amy", "secret-desk", "secret-boss", "shipping", "as &lt;b&gt;promised", "secret note",
		"Bank ****9876", "2026030122", "ab12", "S-0301", "PAYEE_NOT_ON_ORDER",
		"PAYEE_NOT_ON_ORDER", "<details>", "SERVICE_NOT_OPEN", "</details>",
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order", want)
		}
	}
	if !strings.Contains(html(t, approved(t), narrative.Options{AllChecks: true}), "<details open>") {
		t.Error("AllChecks leaves the passed checks folded")
	}
}

func TestCustomerSeesNoStrangersAccount(t *testing.T) {
	s := upheld(t, domain.DisputeWrongPayee, "")
	s.Payee = &replay.Payee{Pseudonym: "pa_1", Masked: "bank:****0453"}
	for _, forCustomer := range []bool{false, true} {
		if shown := strings.Contains(html(t, s, narrative.Options{ForCustomer: forCustomer}), "****0453"); shown == forCustomer {
			t.Errorf("for the customer: %v; the account is shown: %v", forCustomer, shown)
		}
	}
}

func TestProofUnfoldsIfTheBankDiffers(t *testing.T) {
	for differing, want := range map[string]bool{"P1": true, "P2": false} {
		rows := []types.CompensationRow{{Number: differing, Result: "received", Warnings: []string{"bank_differs"}}}
		onOrder := terms
		onOrder.Order = &domain.OrderFacts{ID: terms.OrderNo, Customer: "cu_1", Total: money, Refunded: money}
		s := story(t, domain.Paid, replay.OutcomeSMS, act{"owner", "", domain.PayoutRequested{PayoutTerms: onOrder}}, submitted,
			act{"processor", "", domain.PayoutPaid{Money: money, Rail: "alipay", RailID: "T1"}})
		if v := narrative.Of(s, narrative.Options{Compensation: &types.Compensation{Rows: rows}}); v.Proof.Warns != want {
			t.Errorf("the bank differs on %s, and the proof of P1 unfolds: %v", differing, v.Proof.Warns)
		}
	}
}

func TestCustomerSeesNothingInternal(t *testing.T) {
	for _, s := range []*replay.Story{approved(t), byHand(t), contested(t), closed(t)} {
		page := html(t, s, narrative.Options{ForCustomer: true, Customer: "b***@example.com"})
		if strings.Contains(page, "secret") || strings.Contains(page, "PAYEE_NOT_ON_ORDER") || !strings.Contains(page, "order-4471") {
			t.Errorf("the customer's page:\n%s", page)
		}
	}
}
