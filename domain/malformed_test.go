package domain

import (
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

// given is a command that the scene of wellFormed accepts.
type given struct {
	c  Command
	by Actor
}

// wellFormed is a merchant in the middle of everything, and a command of each type
// that it accepts, with all texts given.
func wellFormed(t *testing.T) (*world, []given) {
	w := newWorld(t)
	w.open(Policy{
		AmountMax: w.limit("10.00"), ApprovalRules: []Rule{RuleAmountAboveMax}, SMSExemptMax: w.limit("2.00"), AgreementVersion: "1",
	}, "500.00")
	w.agent("amy", SetQuota{DailyAmount: w.limit("100.00")})
	w.do(SetSMSExemption{Max: w.money("2.00")}, byOwner)
	ask := func(name, amount string) string {
		terms := w.terms(amount)
		terms.OrderNo, terms.Order.ID = "O-"+name, "O-"+name
		no, events := w.request(name, byOwner, terms)
		if f := failuresOf(events); f != nil {
			t.Fatal(name, f)
		}
		return no
	}
	texted, waits, ready, sent, gone, paid, contested := ask("texted", "5.00"), ask("waits", "11.00"), ask("ready", "1.00"),
		ask("sent", "1.00"), ask("gone", "1.00"), ask("paid", "1.00"), ask("contested", "1.00")
	w.do(SubmitPayout{Payout: sent, Rail: "bank"}, byProcessor)
	w.do(SubmitPayout{Payout: gone, Rail: "bank"}, byProcessor)
	w.pay(paid)
	w.pay(contested)
	dispute := w.do(OpenDispute{Payout: contested, Why: "not there", AnswerBy: w.now.Add(time.Second)}, byPlatform)[0].(DisputeOpened).Dispute
	w.now = w.now.Add(time.Second) // its reminder is due
	w.do(RaiseFinding{Finding: "F1", About: "wallet", Why: "why"}, byAuditor)
	from := w.now.Add(-time.Hour)
	statement := ImportStatement{Statement: "S1", Rail: "bank", From: from, To: w.now, Currency: w.currency, Lines: []StatementLine{
		{Reference: "none of ours", Money: w.money("1.00"), Outcome: LinePaid},
	}}
	w.do(statement, byPlatform)
	w.do(RecordArrears{Money: w.money("1.00"), Reference: "a1"}, byPlatform)
	if w.m.Payouts[texted].State != AwaitingSMS || w.m.Payouts[waits].State != AwaitingApproval || w.m.Payouts[ready].State != Authorized {
		t.Fatal("the scene is another one")
	}
	challenge := w.m.Payouts[texted].Challenge.ID
	fewer, changed := w.profile(), w.profile()
	fewer.Name, changed.Name = "another", "changed"
	statement.Statement, statement.Expected = "S2", []string{paid}
	statement.Lines = []StatementLine{{Reference: sent, Money: w.money("1.00"), Outcome: LinePaid, RailID: "r", Code: "c", SettledAt: from}}
	terms := w.terms("1.00")
	terms.OrderNo, terms.Order.ID = "O-new", "O-new"
	terms.BuyerNote, terms.RailNote, terms.InternalNote, terms.External = "b", "r", "i", "e"
	return w, []given{
		{UpdateMerchantProfile{changed}, byPlatform},
		{InviteMerchant{"why"}, byPlatform},
		{SuspendMerchant{"why"}, byPlatform},
		{SuspendService{"why"}, byOwner},
		{PublishPolicy{Name: "p", Policy: Policy{Label: "l", AgreementVersion: "2", EligibleModes: []string{"a"}, ReasonLabels: map[string]string{"a": "b"}}}, byPlatform},
		{AddAgent{Operator{"bob", Subject{Pseudonym: "ph-bob", Commitment: "c"}}}, byOwner},
		{GrantPermissions{"amy", []string{PermissionView}}, byOwner},
		{RemoveAgent{"amy"}, byOwner},
		{ChangePhone{"amy", Subject{Pseudonym: "ph-2", Commitment: "c"}}, byOwner},
		{DisableQuota{"amy"}, byOwner},
		{RemoveQuota{"amy"}, byOwner},
		{SetQuota{Agent: "amy", DailyAmount: w.limit("1.00")}, byOwner},
		{SetSMSExemption{Max: w.money("1.00")}, byOwner},
		{CreditWallet{w.money("1.00"), "ref"}, byPlatform},
		{DebitWallet{Money: w.money("1.00"), Reference: "ref"}, byPlatform},
		{RecordArrears{w.money("1.00"), "ref"}, byPlatform},
		{ClearArrears{"ref"}, byPlatform},
		{ResendSMS{Payout: texted}, byOwner},
		{RecordSMSSent{texted, challenge, 1, "p", "m"}, bySender},
		{RecordSMSFailed{texted, challenge, 1, "p", "why", time.Time{}}, bySender},
		{RecordSMSReceipt{texted, challenge, 1, "p", false, "why"}, bySender},
		{RejectPayout{Payout: waits, Why: "why"}, byOwner},
		{CancelPayout{Payout: texted, Why: "why"}, byOwner},
		{RecordPaid{sent, "r", "e", "bank", Money{100, "CNY"}, "f", "", 0}, byProcessor},
		{RecordMismatch{sent, "bank", "r", LinePaid, Money{1, "CNY"}, "name", 0}, byProcessor},
		{RecordFailed{sent, "c", "why", "e", "", 0, false, CausePayee, 0}, byProcessor},
		{RecordUnknown{sent, "why", 0}, byProcessor},
		{RecordRefused{sent, 0, 1, CauseFunds, "c", "why"}, byProcessor},
		{RetryTransfer{Payout: sent, Attempt: 2, Settings: "s"}, byProcessor},
		{RecordPayeeAsked{sent, "link", 0}, byProcessor},
		{RecordReturned{paid, "r", "c", "why", "e", "", "", 0, CausePayee}, byProcessor},
		{ObserveRefund{"O-paid", w.money("1.00"), "ref"}, byPlatform},
		{RecordPaidElsewhere{OrderNo: "O-paid", Money: w.money("1.00"), Reason: "shipping", External: "ref", Note: "note"}, byPlatform},
		{OpenDispute{Payout: paid, Why: "why", Kind: DisputeUnderpaid, Claimed: w.limit("1.00"), Side: SideCustomer}, byPlatform},
		{ReplyToDispute{Dispute: dispute, Payout: contested, Side: SidePlatform, Text: "text"}, byPlatform},
		{RemindDispute{Dispute: dispute, Payout: contested}, Actor{Role: RoleClock}},
		{ResolveDispute{Dispute: dispute, Payout: contested, Outcome: DisputeUpheld, Recovered: w.limit("1.00"), Why: "why", Reason: "reason"}, byPlatform},
		{RaiseFinding{"F2", "about", "why"}, byAuditor},
		{CloseFinding{"F1", "why"}, byAuditor},
		{RevealPersonalData{"cu", "why"}, byAuditor},
		{ErasePersonalData{Pseudonym: "cu", Why: "why"}, byAuditor},
		{SetCustomerMark{Customer: Subject{Pseudonym: "cu"}, Marked: true, OrderNo: "O1"}, byOwner},
		{statement, byPlatform},
		{CloseBreak{"S1-B1", "rail_corrected", "note"}, byPlatform},
		{RequestPayout{PayoutTerms: terms}, byOwner},
	}
}

// A text that is too long, or not UTF-8, is never let in, in whatever command and
// whatever member: it is an *Invalid, or names nothing that there is.
func TestMalformedCommands(t *testing.T) {
	w, all := wellFormed(t)
	for _, g := range all {
		m := w.stream(g.c)
		switch g.c.(type) {
		case RequestPayout, ResendSMS:
			w.do(ClearArrears{}, byPlatform)
		}
		ask := func(c Command) ([]Event, error) {
			events, _, err := w.decide(m, c, w.meta(g.by, "now"))
			return events, err
		}
		if events, err := ask(g.c); err != nil || len(events) == 0 || failuresOf(events) != nil {
			t.Errorf("%+v is not accepted as it is: %v, %v", g.c, failuresOf(events), err)
			continue
		}
		v := reflect.New(reflect.TypeOf(g.c)).Elem()
		v.Set(reflect.ValueOf(g.c))
		eachText(v, CommandName(g.c), func(path string, text reflect.Value) {
			was := text.String()
			for name, wrong := range map[string]string{"too long": strings.Repeat("x", 100_000), "not UTF-8": "a\xffb"} {
				text.SetString(wrong)
				events, err := ask(v.Interface().(Command))
				var invalid *Invalid
				if len(events) > 0 && failuresOf(events) == nil || err != nil && !errors.As(err, &invalid) {
					t.Errorf("%s that is %s gives %d events, %v", path, name, len(events), err)
				}
				for _, e := range events {
					s, err := Encode(e, w.meta(g.by, "now"), 0, 1)
					if err != nil || len(s.Data) > 10_000 || !utf8.Valid(s.Data) {
						t.Errorf("%s that is %s is stored in %d bytes, %v", path, name, len(s.Data), err)
					}
				}
			}
			text.SetString(was)
		})
	}
}

// eachText calls fn with every text in v that can be set.
func eachText(v reflect.Value, path string, fn func(string, reflect.Value)) {
	switch v.Kind() {
	case reflect.String:
		fn(path, v)
	case reflect.Pointer:
		if !v.IsNil() {
			eachText(v.Elem(), path, fn)
		}
	case reflect.Slice:
		for i := range v.Len() {
			eachText(v.Index(i), path+"[]", fn)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			return
		}
		for i := range v.NumField() {
			eachText(v.Field(i), path+"."+v.Type().Field(i).Name, fn)
		}
	}
}

// What a trusted source says of an order is held against the request.
func TestOrderFactsAreChecked(t *testing.T) {
	w, _ := wellFormed(t)
	for field, change := range map[string]func(*PayoutTerms){
		"order.id":       func(p *PayoutTerms) { p.Order.ID, p.OrderNo = "", "" },
		"order.total":    func(p *PayoutTerms) { p.Order.Total = Money{1, "USD"} },
		"order.refunded": func(p *PayoutTerms) { p.Order.Refunded = Money{1, "USD"} },
	} {
		terms := w.terms("1.00")
		change(&terms)
		var invalid *Invalid
		if err := terms.check(w.m, false); !errors.As(err, &invalid) || invalid.Field != field {
			t.Errorf("a wrong %s: %v", field, err)
		}
	}
	terms := w.terms("1.00")
	terms.OrderNo = "another"
	var invalid *Invalid
	if err := terms.check(w.m, false); !errors.As(err, &invalid) || invalid.Field != "order.id" {
		t.Errorf("facts of another order: %v", err)
	}
	terms = w.terms("1.00")
	if err := terms.check(w.m, false); err != nil {
		t.Errorf("good facts: %v", err)
	}
}
