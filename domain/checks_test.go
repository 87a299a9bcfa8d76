package domain

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func expect[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

// answer decides a command without applying it. It returns the invalid field, the first rule that
// refuses, or the names of the events.
func (w *world) answer(c Command, by Actor) string {
	events, _, err := Decide(w.m, c, w.meta(by, w.nextName()), w.policy())
	if invalid, ok := errors.AsType[*Invalid](err); ok {
		return "invalid " + invalid.Field
	}
	if err != nil {
		w.t.Fatal(err)
	}
	if failures := failuresOf(events); failures != nil {
		return string(failures[0].Rule)
	}
	var names []string
	for _, e := range events {
		names = append(names, TypeName(e))
	}
	return strings.Join(names, " ")
}

func TestInputAndRoleChecks(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{}, "100.00")
	w.agent("amy", SetQuota{DailyCount: 9})
	no, _ := w.request("p1", byOwner, w.terms("5.00"))
	w.do(ObserveRefund{OrderNo: "O1", Money: *yuan(1), Reference: "r1"}, byPlatform)
	w.do(ObserveRefund{OrderNo: "O1", Money: *yuan(1), Reference: "r2"}, byPlatform)
	w.do(ObserveRefund{OrderNo: "O2", Money: *yuan(1), Reference: "r1"}, byPlatform)
	most, finance := Money{MaxMinor, "CNY"}, Actor{Role: RoleFinance}
	hash := strings.Repeat("a", 64)
	file := func(kind, sha string, size int64, dispute string) Command {
		return AttachFile{FileAttached: FileAttached{Payout: no, Kind: kind, SHA256: sha, Bytes: size, Dispute: dispute, MediaType: "image/png"}}
	}
	noReceipt := func(kind string) Command {
		return RecordNoReceipt{ReceiptUnavailable: ReceiptUnavailable{Payout: no, Kind: kind, Reason: NoReceiptTooOld}}
	}
	unassigned := func(outcome string, money Money) Command {
		return OpenUnassignedBreak{Rail: "wx", Line: StatementLine{Reference: "X", Outcome: outcome, Money: money}}
	}
	upload := func(added, replaced int, list OrderList) Command {
		return RecordOrderChange{Upload: "u", SHA256: hash, Added: added, Replaced: replaced, AccountsAdded: list}
	}
	for i, c := range []struct {
		command Command
		by      Actor
		want    string
	}{
		{file("other", hash, 1, ""), byOwner, "invalid kind"},
		{file(AttachmentUpload, "a", 1, ""), byOwner, "invalid sha256"},
		{file(AttachmentUpload, strings.ToUpper(hash), 1, ""), byOwner, "invalid sha256"},
		{file(AttachmentUpload, hash, 0, ""), byOwner, "invalid bytes"},
		{file(AttachmentUpload, hash, 5<<20+1, ""), byOwner, "invalid bytes"},
		{file(AttachmentUpload, hash, 1, "other-D1"), byOwner, "DISPUTE_MISSING"},
		{file(AttachmentUpload, hash, 1, no+"-D1"), byOwner, "DISPUTE_MISSING"},
		{file(AttachmentUpload, hash, 1, ""), Actor{RoleOwner, "former"}, "ROLE_FORBIDDEN"},
		{file(AttachmentUpload, hash, 1, ""), byAgent("amy"), "ROLE_FORBIDDEN"},
		{file(AttachmentStatementLine, hash, 1, ""), byProcessor, "FileAttached"},
		{RequestReceipt{Payout: "other", RequestedBy: "owner"}, byOwner, "PAYOUT_MISSING"},
		{noReceipt(AttachmentUpload), byProcessor, "invalid kind"},
		{noReceipt(AttachmentStatementLine), byProcessor, "ReceiptUnavailable"},
		{unassigned(LinePaid, Money{}), byProcessor, "BreakOpened"},
		{unassigned(LineReturned, *yuan(1)), byPlatform, "BreakOpened"},
		{unassigned(LinePaid, *yuan(1)), byOwner, "ROLE_FORBIDDEN"},
		{unassigned(LinePaid, *yuan(-1)), byPlatform, "invalid line.money"},
		{unassigned(LineFailed, *yuan(1)), byPlatform, "invalid line.outcome"},
		{upload(-1, 0, OrderList{}), byPlatform, "invalid added"},
		{upload(0, -1, OrderList{}), byPlatform, "invalid added"},
		{upload(1, 0, OrderList{0, []string{"O1"}}), byPlatform, "invalid accounts_added"},
		{upload(1, 0, OrderList{1, []string{strings.Repeat("1", 8193)}}), byPlatform, "invalid accounts_added"},
		{AdjustWallet{Category: AdjustSurplus, Money: most, Reference: "a"}, byPlatform, "invalid money"},
		{CorrectRefund{"O1", most, "r1"}, byPlatform, "invalid money"},
		{CorrectRefund{"O1", *yuan(2), "r1"}, byOwner, "ROLE_FORBIDDEN"},
		{CorrectRefund{"O1", *yuan(2), "r3"}, byPlatform, "invalid reference"},
		{CorrectRefund{"O2", *yuan(2), "r1"}, byPlatform, "RefundCorrected"},
		{CheckRefunded{"O2", *yuan(9), *yuan(5)}, byPlatform, ""},
		{CheckRefunded{"O3", *yuan(9), *yuan(5)}, byPlatform, ""},
		{GoLive{}, byPlatform, "invalid rails"},
		{GoLive{SMSProvider: "aliyun"}, byPlatform, "SMSWentLive"},
		{GoLive{Rails: []RailWentLive{{Rail: "wx"}}}, byPlatform, "RailWentLive"},
		{ReviewPayouts{}, byOwner, "invalid payouts"},
		{ReviewPayouts{Payouts: Several(make([]string, 201))}, byOwner, "invalid payouts"},
		{ReviewPayouts{Refund: &RefundReviewed{"O2", *yuan(2)}}, byOwner, "RefundReviewed"},
		{ReviewPayouts{Refund: &RefundReviewed{"O2", *yuan(2)}}, byAgent("amy"), "OWNER_ONLY"},
		{ReviewPayouts{Refund: &RefundReviewed{"O2", *yuan(0)}}, byOwner, "invalid refund.refunded"},
		{ReviewPayouts{Refund: &RefundReviewed{"", *yuan(2)}}, byOwner, "invalid refund.order_no"},
		{ReviewPayouts{Refund: &RefundReviewed{"unknown", *yuan(2)}}, byOwner, "invalid refund.order_no"},
		{ReviewPayouts{Payouts: &[]string{"p"}, Refund: &RefundReviewed{"O2", *yuan(2)}}, byOwner, "invalid refund"},
		{ErasePersonalData{Others: Several(make([]string, 1001))}, byAuditor, "invalid others"},
		{RecordSMSReceipt{Payout: no}, bySender, "invalid why"},
		{SubmitPayout{Payout: no, Rail: "wx", Source: "\n"}, byProcessor, "invalid source"},
		{SubmitPayout{Payout: no, Rail: "wx", Settings: strings.Repeat("款", 667)}, byProcessor, "invalid settings"},
		{RecordExport{What: "payouts", Rows: -1}, byOwner, "invalid rows"},
		{RecordExport{What: "payouts", Bytes: -1}, byOwner, "invalid rows"},
		{RecordExport{What: "payouts", AllMerchants: true}, finance, "PersonalDataExported"},
		{RecordExport{What: "payouts", AllMerchants: true}, byAuditor, "PersonalDataExported"},
		{RecordExport{What: "payouts", AllMerchants: true}, byPlatform, "PersonalDataExported"},
		{DecideReconciliation{Action: ReconcilePair}, finance, "invalid items"},
		{DecideReconciliation{Action: ReconcileExplain, Items: make([]string, 2001)}, finance, "invalid items"},
		{DecideReconciliation{Action: ReconcileWithdraw, Items: []string{"a"}}, finance, "invalid why"},
		{CountPhoneSend{Challenge: "c", HourMax: -1}, bySender, "invalid hour_max"},
		{CountPhoneSend{Challenge: "c", DayMax: -1}, bySender, "invalid hour_max"},
		{CountPhoneSend{Challenge: "c"}, byPlatform, "PhoneSendCounted"},
		{CompareSMS{Payout: no}, byOwner, "invalid attempt"},
		{CompareSMS{Payout: no, Attempt: 21}, byOwner, "invalid attempt"},
		{RecordReturned{Payout: "other", BankDate: "2026-03-01"}, byProcessor, "PAYOUT_MISSING"},
		{RaiseFinding{Finding: "a\x7f"}, byAuditor, "invalid finding"},
		{RaiseFinding{Finding: "款\x7f"}, byAuditor, "invalid finding"},
		{RaiseFinding{Finding: "款\n"}, byAuditor, "invalid finding"},
		{PublishPolicy{Name: "q", Policy: Policy{PayeeReviewMax: yuan(1)}}, byPlatform, "invalid payee_review_max"},
		{PublishPolicy{Name: "q", Policy: Policy{SMSPhoneHourMax: 5}}, byPlatform, "PolicyPublished"},
		{PublishPolicy{Name: "q", Policy: Policy{PayeeSource: PayeeSourceClaim}}, byPlatform, "PolicyPublished"},
		{RegisterMerchant{Profile: w.profile(), Owner: Operator{"boss", Subject{Pseudonym: "other"}}}, byPlatform, "MERCHANT_EXISTS"},
		{RegisterMerchant{Profile: w.profile(), Owner: Operator{"other", Subject{Pseudonym: "ph-boss"}}}, byPlatform, "MERCHANT_EXISTS"},
	} {
		expect(t, itoa(i)+" "+CommandName(c.command), w.answer(c.command, c.by), c.want)
	}
	unregistered := newWorld(t)
	expect(t, "orders of an unknown merchant", unregistered.answer(upload(1, 0, OrderList{}), byPlatform), "MERCHANT_MISSING")
	expect(t, "shared orders", unregistered.answer(RecordOrderChange{Upload: "u", SHA256: hash, AllMerchants: true}, byPlatform), "OrdersChanged")
}

func TestLimitsOnAgents(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{}, "100.00")
	w.agent("amy", SetQuota{DailyCount: 9})
	w.agent("bob", SetQuota{DailyCount: 9})
	w.do(RemoveAgent{Agent: "bob"}, byOwner)
	program := func(n int) Command { return AddAutomatedAgent{Agent: itoa(n), DailyAmount: yuan(1)} }
	for n := range 20 {
		w.do(program(n), byOwner)
	}
	expect(t, "21st program", w.answer(program(20), byOwner), "invalid agent")
	w.do(RemoveAgent{Agent: "0"}, byOwner)
	for n := range MaxAgents {
		w.m.Agents["person"+itoa(n)] = &Account{}
	}
	expect(t, "new program", w.answer(program(20), byOwner), "invalid agent")
	expect(t, "returning program", w.answer(program(0), byOwner), "AgentAdded AgentAutomated PermissionsGranted QuotaSet")
	expect(t, "returning person", w.answer(AddAgent{Agent: Operator{ID: "bob"}}, byOwner), "AgentAdded")
}
