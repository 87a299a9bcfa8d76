package domain

import (
	"slices"
	"strings"
	"testing"
)

// chainWorld is a shop whose agent amy pays on order O1 with a code.
type chainWorld struct{ *world }

func newChainWorld(t *testing.T, p Policy) chainWorld {
	w := chainWorld{newWorld(t)}
	w.retire = 100 // whatever is closed leaves memory at once
	p.DuplicateMinutes = 10
	w.open(p, "1000.00")
	w.agent("amy", SetQuota{DailyAmount: yuan(900)})
	return w
}

// ask requests 10.00 for shipping as amy, with changes.
func (w chainWorld) ask(changes ...func(*PayoutTerms)) (string, []Event) {
	w.t.Helper()
	terms := w.terms("10.00")
	for _, change := range changes {
		change(&terms)
	}
	return w.request(w.nextName(), byAgent("amy"), terms)
}

func replacing(no string) func(*PayoutTerms) { return func(t *PayoutTerms) { t.Replaces = no } }
func onTopOf(nos ...string) func(*PayoutTerms) {
	return func(t *PayoutTerms) { t.AdditionalTo = &nos }
}

func naming(no string) func(*PayoutTerms) { return func(t *PayoutTerms) { t.Earlier = no } }

func forReason(reason string) func(*PayoutTerms) { return func(t *PayoutTerms) { t.Reason = reason } }

func ofAmount(n int64) func(*PayoutTerms) { return func(t *PayoutTerms) { t.Money = *yuan(n) } }

// advance takes a payout that awaits its code or approval to a state of the tables.
func (w chainWorld) advance(no, state string) {
	w.t.Helper()
	p := w.m.Payouts[no]
	if p.State == AwaitingApproval && state != "approval" && state != "rejected" && state != "overlooked" {
		w.do(ApprovePayout{Payout: no}, byOwner)
	}
	switch state {
	case "code", "approval":
		return
	case "rejected":
		w.do(RejectPayout{Payout: no}, byOwner)
		return
	case "cancelled":
		w.do(CancelPayout{Payout: no}, byOwner)
		return
	case "expired", "overlooked":
		w.now = p.Deadline
		w.do(ExpirePayout{Payout: no}, byClock)
		return
	}
	w.do(ConfirmSMS{Payout: no, Code: "123456"}, p.By)
	w.do(CompareSMS{Payout: no, Challenge: p.Challenge.ID, Attempt: 1, Matched: true}, p.By)
	if state == "authorized" {
		return
	}
	w.do(SubmitPayout{Payout: no, Rail: "sandbox"}, byProcessor)
	switch state {
	case "sent":
	case "unknown":
		w.do(RecordUnknown{Payout: no}, byProcessor)
	case "paid", "failed", "returned":
		w.report(no, state)
	case "doubted":
		w.do(RecordFailed{Payout: no, Code: "X", Evidence: "a call", Provider: ProviderPending}, byPlatform)
	case "unanswered":
		w.do(RecordFailed{Payout: no, Code: "X", Evidence: "a call"}, byPlatform)
	case "notfound":
		w.do(RecordFailed{Payout: no, Code: "X", Evidence: "a call", Provider: ProviderNotFound}, byPlatform)
	case "closed":
		w.report(no, "failed")
		w.do(CloseUnpaid{Payouts: &[]string{no}, Why: "paid in cash"}, byOwner)
	default:
		w.t.Fatalf("no way to the state %q", state)
	}
}

// report is what the provider says of a payout.
func (w chainWorld) report(no, outcome string) {
	w.t.Helper()
	w.do(map[string]Command{
		"paid":     RecordPaid{Payout: no, RailID: "r-" + no},
		"failed":   RecordFailed{Payout: no, Code: "X"},
		"returned": RecordReturned{Payout: no, RailID: "back-" + no},
	}[outcome], byProcessor)
}

// statement is report by way of a statement, with a line for each payout.
func (w chainWorld) statement(outcome string, nos ...string) {
	w.t.Helper()
	c := ImportStatement{Statement: w.nextName(), Rail: "sandbox", Currency: "CNY", From: w.now.Add(-day24), To: w.now}
	for _, no := range nos {
		id := map[string]string{LinePaid: "r-" + no, LineReturned: "back-" + no}[outcome]
		c.Lines = append(c.Lines, StatementLine{Reference: no, RailID: id, Money: w.m.Payouts[no].Money, Outcome: outcome})
	}
	w.do(c, byPlatform)
}

func (w chainWorld) payoutIn(state string, changes ...func(*PayoutTerms)) string {
	w.t.Helper()
	no, events := w.ask(changes...)
	if failures := failuresOf(events); failures != nil {
		w.t.Fatalf("the request was refused: %v", failures)
	}
	w.advance(no, state)
	return no
}

// answer names how a request was decided: "yes", or "ask" or "no" with the failures and their payouts.
func answer(events []Event, names map[string]string) string {
	outcome, failures := outcomeOf(events)
	words := []string{strings.Replace(outcome, "-", "yes", 1)}
	for _, f := range failures {
		words = append(words, strings.TrimRight(string(f.Rule)+"/"+f.Name, "/")+":"+names[f.Earlier])
	}
	return strings.Join(words, " ")
}

// breakBetween returns the ID of the open PAID_TWICE break about two payouts, or "".
func (m *Merchant) breakBetween(a, b string) string {
	for id, open := range m.Breaks {
		pair := []string{open.Payout, open.Other}
		if open.Kind == BreakPaidTwice && slices.Contains(pair, a) && slices.Contains(pair, b) {
			return id
		}
	}
	return ""
}
