package audit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// Whatever the domain decided is found to be right by the evaluator that shares
// nothing with it.
func TestCheckFindsNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short no long stories are told: one goroutine does it all")
	}
	seeds, steps := uint64(torture.Of(12, 1_000)), 1_500
	types := map[string]int{}
	for seed := range seeds {
		s := atLevel(4, story(t, seed, steps))
		found, err := audit.Check(t.Context(), s, audit.CheckOptions{})
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range found.First {
			t.Errorf("seed %d: %v", seed, v)
		}
		if found.Events != int64(len(s.all)) || found.Merchants != 3 || found.Payouts == 0 {
			t.Fatalf("seed %d: %+v of %d events", seed, found, len(s.all))
		}
		for _, e := range s.all {
			types[e.Type]++
		}
	}
	for _, must := range []string{"PayoutApproved", "PayoutReturned", "PayoutExpired", "PayoutFailed", "SMSConfirmed", "QuotaRemoved", "DisputeResolved"} {
		if types[must] == 0 {
			t.Errorf("the stories have no %s: they prove little", must)
		}
	}
}

// tale is a merchant's log written by hand: every event is one command.
type tale struct {
	*events
	n int
}

// newTale begins with a merchant that may pay up to CNY 100 in all.
func newTale() *tale {
	w := &tale{events: &events{}}
	w.say("platform", "MerchantRegistered", `{"merchant":"m","zone":"UTC","currency":"CNY","policy":"p","owner":{"id":"boss","phone":{"pseudonym":"ph_0000000000000001"}}}`)
	w.say("platform", "PolicyAdopted", `{"name":"p","version":1,"policy":{"order_count_max":2,"order_percent_max":"50","amount_max":{"amount":"40.00","currency":"CNY"},`+
		`"merchant_daily_amount":{"amount":"90.00","currency":"CNY"},"customer_daily_amount":{"amount":"60.00","currency":"CNY"},"customer_count_max":3,"customer_count_days":30,`+
		`"sms_exempt_max":{"amount":"20.00","currency":"CNY"},"sms_exempt_daily_count":2,"sms_exempt_phone_hours":24,"order_window_days":90}}`)
	w.say("platform", "WalletCredited", `{"money":{"amount":"100.00","currency":"CNY"},"reference":"bank"}`)
	w.say("owner/boss", "AgentAdded", `{"agent":{"id":"amy","phone":{"pseudonym":"ph_0000000000000002"}}}`)
	w.say("owner/boss", "QuotaSet", `{"agent":"amy","per_payout":{"amount":"30.00","currency":"CNY"},"daily_amount":{"amount":"50.00","currency":"CNY"},"daily_count":3,"monthly_amount":{"amount":"55.00","currency":"CNY"}}`)
	w.say("owner/boss", "SMSExemptionSet", `{"max":{"amount":"10.00","currency":"CNY"}}`)
	return w
}

const morning = "2026-03-02T09:00:00Z"

func (w *tale) say(by, typ, data string) { w.sayAt(morning, by, typ, data) }

func (w *tale) sayAt(at, by, typ, data string) {
	w.n++
	meta := fmt.Sprintf(`{"effective_at":"%s","actor":"%s","key":"k%d","fingerprint":"f","events":1}`, at, by, w.n)
	e := synthetic(1).all[0]
	e.ID[0], e.ID[1] = byte(w.n), byte(w.n>>8)
	e.Stream, e.Type, e.Data, e.Meta = "merchant-m", typ, []byte(data), []byte(meta)
	e.Revision, e.Position = int64(w.n-1), eventstore.Position(w.n*3)
	w.all = append(w.all, e)
}

// request by an actor, with more members of the event.
func (w *tale) request(by, no, amount, confirm, more string) {
	w.say(by, "PayoutRequested", `{"payout_no":"`+no+`","money":{"amount":"`+amount+`","currency":"CNY"},"reason":"shipping","entry":"cli"`+more+
		`,"day":"2026-03-02","month":"2026-03","confirm":"`+confirm+`"}`)
}

// exempt is a payout that needs no SMS, up to where it is authorized.
func (w *tale) exempt(by, no, amount, more string) {
	w.request(by, no, amount, "exempt", more)
	w.say(by, "PayoutAuthorized", `{"payout_no":"`+no+`","by":"exempt"}`)
}

func (w *tale) submit(no, amount string) {
	w.say("processor", "PayoutSubmitted", `{"payout_no":"`+no+`","rail":"sandbox","reference":"`+no+`","money":{"amount":"`+amount+`","currency":"CNY"}}`)
}

func (w *tale) outcome(typ, no, amount, more string) {
	w.say("processor", typ, `{"payout_no":"`+no+`","money":{"amount":"`+amount+`","currency":"CNY"},"rail":"sandbox"`+more+`}`)
}

// paid is a whole exempt payout.
func (w *tale) paid(by, no, amount, more string) {
	w.exempt(by, no, amount, more)
	w.submit(no, amount)
	w.outcome("PayoutPaid", no, amount, "")
}

const (
	boss = "owner/boss"
	amy  = "agent/amy"
	// order has paid CNY 60.00, so that payouts may come to 30.00.
	order    = `,"order_no":"o1","order":{"id":"o1","total":{"amount":"60.00","currency":"CNY"},"placed_at":"2026-02-20T00:00:00Z"}`
	customer = `,"customer":{"pseudonym":"cu_0000000000000001"}`
	// otherwise is the same customer, whose account was spelled in another way.
	otherwise = `,"customer":{"pseudonym":"cu_0000000000000002","also":"cu_0000000000000001"}`
)

// payees adopts a policy with these members and an SMS exemption.
func (w *tale) payees(members string) {
	w.say("platform", "PolicyAdopted", `{"name":"p","version":2,"policy":{"sms_exempt_max":`+money("20.00")+`,`+members+`}}`)
}

// toAccount are the members of a request for customer n to an account that all of them share.
func toAccount(n int, origin string) string {
	return fmt.Sprintf(`,"customer":{"pseudonym":"cu_%d"},"payee":"pa_%[1]d","payee_account":{"pseudonym":"pa_%[1]d","id":"ac_1","origin":%q}`, n, origin)
}

func money(amount string) string { return `{"amount":"` + amount + `","currency":"CNY"}` }

// Each line is a log with one thing wrong in it, in its last event, and the
// invariant that says so. What is said before it is right.
func TestCheckFinds(t *testing.T) {
	for name, c := range map[string]struct {
		tell func(w *tale)
		want audit.Invariant
		what string
	}{
		"other amount released": {func(w *tale) {
			w.request(boss, "P1", "30.00", "sms", "")
			w.outcome("PayoutCancelled", "P1", "31.00", "")
		}, audit.I1, "31.00 is posted for payout P1, which reserved CNY 30.00"},
		"another account without approval": {func(w *tale) {
			w.payees(`"payee_not_on_order":"require_approval"`)
			w.exempt(boss, "P1", "1.00", toAccount(1, "added"))
			w.request(amy, "P2", "1.00", "sms", toAccount(2, "added"))
		}, audit.I4, "PAYEE_NOT_ON_ORDER"},
		"another account without a code": {func(w *tale) {
			w.payees(`"payee_not_on_order":"require_approval"`)
			w.request(boss, "P1", "1.00", "exempt", toAccount(1, "replaced"))
		}, audit.I5, "without an SMS code"},
		"a forbidden account": {func(w *tale) {
			w.payees(`"payee_not_on_order":"forbid"`)
			w.request(amy, "P1", "1.00", "sms", toAccount(1, "order"))
			w.request(boss, "P2", "1.00", "sms", toAccount(2, "added"))
		}, audit.I4, "forbids"},
		"one account for too many customers": {func(w *tale) {
			w.payees(`"payee_customers_max":1`)
			w.request(amy, "P1", "1.00", "sms", toAccount(1, "added"))
			w.outcome("PayoutCancelled", "P1", "1.00", "")
			w.request(amy, "P2", "1.00", "sms", toAccount(2, "added"))
			w.request(amy, "P3", "1.00", "sms", toAccount(2, "added"))
			w.request(amy, "P4", "1.00", "sms", toAccount(1, "added"))
		}, audit.I4, "PAYEE_LIMIT_EXCEEDED"},
		"other amount paid": {func(w *tale) {
			w.exempt(boss, "P1", "10.00", "")
			w.submit("P1", "10.00")
			w.outcome("PayoutPaid", "P1", "9.99", "")
		}, audit.I1, "9.99 is posted"},
		"more than there is": {func(w *tale) { w.say("platform", "WalletDebited", `{"money":`+money("100.01")+`,"reference":"x"}`) }, audit.I1, "available is CNY -0.01"},
		"another currency": {func(w *tale) {
			w.say("platform", "WalletCredited", `{"money":{"amount":"1.00","currency":"EUR"},"reference":"x"}`)
		}, audit.I1, "EUR 1.00 is posted to a wallet in CNY"},
		"statement": {func(w *tale) {
			w.say("clock", "StatementSealed", `{"day":"2026-03-01","revision":5,"head":"x","position":1,"available":`+money("99.99")+`,"held":`+money("0.00")+
				`,"credited":`+money("100.00")+`,"debited":`+money("0.00")+`,"paid":`+money("0.00")+`,"returned":`+money("0.00")+`,"arrears":`+money("0.00")+`,"counts":{}}`)
		}, audit.I1, "available 9999, but the events sum to 10000"},
		"more recovered than paid": {func(w *tale) {
			w.paid(boss, "P1", "10.00", "")
			w.say("platform", "DisputeResolved", `{"dispute":"P1-D1","payout_no":"P1","outcome":"upheld","recovered":`+money("6.00")+`}`)
			w.say("platform", "DisputeResolved", `{"dispute":"P1-D2","payout_no":"P1","outcome":"upheld","recovered":`+money("4.01")+`}`)
		}, audit.I1, "P1-D2 recovers"},
		"an unpaid follow-up": {func(w *tale) {
			w.exempt(boss, "P2", "1.00", "")
			w.say("platform", "DisputeResolved", `{"dispute":"P1-D1","payout_no":"P1","outcome":"upheld","follow_up":"P2"}`)
		}, audit.I3, "settled by payout P2"},
		"one follow-up for two disputes": {func(w *tale) {
			w.paid(boss, "P2", "1.00", "")
			w.say("platform", "DisputeResolved", `{"dispute":"P1-D1","payout_no":"P1","outcome":"upheld","follow_up":"P2"}`)
			w.say("platform", "DisputeResolved", `{"dispute":"P1-D2","payout_no":"P1","outcome":"upheld","follow_up":"P2"}`)
		}, audit.I3, "P1-D2 is settled by payout P2"},
		"paid twice": {func(w *tale) {
			w.paid(boss, "P1", "10.00", "")
			w.outcome("PayoutPaid", "P1", "10.00", "")
		}, audit.I3, "payout P1 is not open"},
		"paid after it failed, which it did not": {func(w *tale) {
			w.paid(boss, "P1", "10.00", "")
			w.outcome("PayoutPaid", "P1", "10.00", `,"after":"FAILED"`)
		}, audit.I3, "P1 is recorded as paid after being FAILED"},
		"spent while something is owed": {func(w *tale) {
			w.exempt(boss, "P1", "10.00", "")
			w.submit("P1", "10.00")
			w.outcome("PayoutFailed", "P1", "10.00", `,"code":"X"`)
			w.say("platform", "WalletDebited", `{"money":`+money("95.00")+`,"reference":"x"}`)
			w.outcome("PayoutPaid", "P1", "10.00", `,"after":"FAILED"`)
			w.say("platform", "WalletDebited", `{"money":`+money("0.01")+`,"reference":"y"}`)
		}, audit.I1, "available is CNY -5.01"},
		"submitted as another amount": {func(w *tale) {
			w.exempt(boss, "P1", "10.00", "")
			w.submit("P1", "10.01")
		}, audit.I3, "is submitted as P1 of CNY 10.01"},
		"comes back unpaid": {func(w *tale) {
			w.exempt(boss, "P1", "10.00", "")
			w.outcome("PayoutReturned", "P1", "10.00", "")
		}, audit.I3, "was not paid"},
		"returned twice": {func(w *tale) {
			w.paid(boss, "P1", "10.00", "")
			w.outcome("PayoutReturned", "P1", "10.00", "")
			w.outcome("PayoutReturned", "P1", "10.00", "")
		}, audit.I3, "returned twice"},
		"submitted without a code": {func(w *tale) {
			w.request(boss, "P1", "30.00", "sms", "")
			w.say(boss, "SMSChallengeIssued", `{"payout_no":"P1","challenge":"P1-1","send":1,"phone":"ph_0000000000000001","digits":6,"expires_at":"2026-03-02T09:05:00Z"}`)
			w.submit("P1", "30.00")
		}, audit.I5, "is submitted while awaiting SMS"},
		"a try that was not counted": {func(w *tale) {
			w.request(boss, "P1", "30.00", "sms", "")
			w.say(boss, "SMSChallengeIssued", `{"payout_no":"P1","challenge":"P1-1","send":1,"phone":"ph_0000000000000001","digits":6,"expires_at":"2026-03-02T09:05:00Z"}`)
			w.say(boss, "SMSConfirmed", `{"payout_no":"P1","challenge":"P1-1","attempt":1}`)
		}, audit.I5, "which was not counted"},
		"a code of before": {func(w *tale) {
			w.request(boss, "P1", "30.00", "sms", "")
			w.say(boss, "SMSChallengeIssued", `{"payout_no":"P1","challenge":"P1-1","send":1,"phone":"ph_0000000000000001","digits":6,"expires_at":"2026-03-02T09:05:00Z"}`)
			w.say(boss, "SMSAttempted", `{"payout_no":"P1","challenge":"P1-1","attempt":1,"day":"2026-03-02"}`)
			w.say(boss, "SMSChallengeIssued", `{"payout_no":"P1","challenge":"P1-2","send":2,"phone":"ph_0000000000000001","digits":6,"expires_at":"2026-03-02T09:05:00Z"}`)
			w.say(boss, "SMSConfirmed", `{"payout_no":"P1","challenge":"P1-1","attempt":1}`)
		}, audit.I5, "for its last code P1-2"},
		"over the exemption": {func(w *tale) { w.request(boss, "P1", "10.01", "exempt", "") }, audit.I5, "the owner's exemption is CNY 10.00"},
		"third without SMS": {func(w *tale) {
			w.paid(boss, "P1", "1.00", "")
			w.paid(boss, "P2", "1.00", "")
			w.request(boss, "P3", "1.00", "exempt", "")
		}, audit.I5, "number 3 without SMS"},
		"new phone": {func(w *tale) {
			w.say(boss, "PhoneChanged", `{"account":"boss","phone":{"pseudonym":"ph_0000000000000003"}}`)
			w.request(boss, "P1", "1.00", "exempt", "")
		}, audit.I5, "the account's phone was changed"},
		"released at the rail": {func(w *tale) {
			w.exempt(boss, "P1", "10.00", "")
			w.submit("P1", "10.00")
			w.outcome("PayoutExpired", "P1", "10.00", `,"state":"SUBMITTED"`)
		}, audit.I6, "is released while it is submitted"},
		"released on a time-out": {func(w *tale) {
			w.exempt(boss, "P1", "10.00", "")
			w.submit("P1", "10.00")
			w.say("processor", "PayoutOutcomeUnknown", `{"payout_no":"P1","rail":"sandbox"}`)
			w.outcome("PayoutCancelled", "P1", "10.00", "")
		}, audit.I6, "is released while it is unknown"},
		"failed before it was submitted": {func(w *tale) {
			w.exempt(boss, "P1", "10.00", "")
			w.outcome("PayoutFailed", "P1", "10.00", `,"code":"X"`)
		}, audit.I6, "fails at a rail while authorized"},
		"quota, one payout": {func(w *tale) { w.request(amy, "P1", "30.01", "sms", "") }, audit.I4, "QUOTA_EXCEEDED per_payout"},
		"quota, a day": {func(w *tale) {
			w.request(amy, "P1", "30.00", "sms", "")
			w.request(amy, "P2", "20.01", "sms", "")
		}, audit.I4, "QUOTA_EXCEEDED daily_amount"},
		"quota, count": {func(w *tale) {
			for i := range 4 {
				w.request(amy, fmt.Sprint("P", i), "1.00", "sms", "")
			}
		}, audit.I4, "QUOTA_EXCEEDED daily_count"},
		"quota disabled": {func(w *tale) {
			w.say(boss, "QuotaDisabled", `{"agent":"amy"}`)
			w.request(amy, "P1", "1.00", "sms", "")
		}, audit.I4, "is disabled"},
		"no quota": {func(w *tale) {
			w.say(boss, "QuotaRemoved", `{"agent":"amy"}`)
			w.request(amy, "P1", "1.00", "sms", "")
		}, audit.I4, "has no quota"},
		"amount": {func(w *tale) { w.request(boss, "P1", "40.01", "sms", "") }, audit.I4, "AMOUNT_ABOVE_MAX amount_max"},
		"merchant's day": {func(w *tale) {
			w.request(boss, "P1", "40.00", "sms", "")
			w.request(boss, "P2", "40.00", "sms", "")
			w.request(boss, "P3", "10.01", "sms", "")
		}, audit.I4, "merchant_daily_amount"},
		"payouts on an order": {func(w *tale) {
			for i := range 3 {
				w.request(boss, fmt.Sprint("P", i), "1.00", "sms", order)
			}
		}, audit.I4, "order_count_max"},
		"share of an order": {func(w *tale) {
			w.request(boss, "P1", "20.00", "sms", order)
			w.request(boss, "P2", "10.01", "sms", order)
		}, audit.I4, "order_percent_max"},
		"share of a refunded order": {func(w *tale) {
			w.say("platform", "RefundObserved", `{"order_no":"o1","money":`+money("40.00")+`,"reference":"r"}`)
			w.request(boss, "P1", "10.01", "sms", order)
		}, audit.I4, "order_percent_max"},
		"old order": {func(w *tale) {
			w.request(boss, "P1", "1.00", "sms", strings.Replace(order, "2026-02-20", "2025-02-20", 1))
		}, audit.I4, "ORDER_WINDOW_CLOSED"},
		"customer's day": {func(w *tale) {
			w.request(boss, "P1", "40.00", "sms", customer)
			w.request(boss, "P2", "20.01", "sms", customer)
		}, audit.I4, "customer_daily_amount"},
		"customer's day, under two pseudonyms": {func(w *tale) {
			w.request(boss, "P1", "40.00", "sms", customer)
			w.request(boss, "P2", "20.01", "sms", otherwise)
		}, audit.I4, "customer_daily_amount"},
		"customer's count, under two pseudonyms": {func(w *tale) {
			for i := range 3 {
				w.request(boss, fmt.Sprint("P", i), "1.00", "sms", customer)
			}
			w.request(boss, "P3", "1.00", "sms", otherwise)
		}, audit.I4, "customer_count_max"},
		"customer's count": {func(w *tale) {
			for i := range 4 {
				w.request(boss, fmt.Sprint("P", i), "1.00", "sms", customer)
			}
		}, audit.I4, "customer_count_max"},
		"approval of something else": {func(w *tale) {
			w.request(amy, "P1", "30.01", "approval", "")
			w.say(amy, "ApprovalRequested", `{"payout_no":"P1","excess":[{"rule":"QUOTA_EXCEEDED","name":"per_payout"}],"expires_at":"2026-03-03T09:00:00Z"}`)
			w.say(boss, "PayoutApproved", `{"payout_no":"P1","excess":[{"rule":"QUOTA_EXCEEDED","name":"daily_amount"}]}`)
		}, audit.I4, "exceeds QUOTA_EXCEEDED per_payout"},
		"a gap": {func(w *tale) {
			w.say("platform", "WalletCredited", `{"money":`+money("1.00")+`,"reference":"x"}`)
			w.all[len(w.all)-1].Revision++
		}, audit.I8, "revision 7 follows revision 5"},
		"a command begins in another": {func(w *tale) {
			w.say("platform", "WalletCredited", `{"money":`+money("1.00")+`,"reference":"x"}`)
			last := &w.all[len(w.all)-1]
			last.Meta = []byte(strings.Replace(string(last.Meta), `"events":1`, `"events":2`, 1))
			w.say("platform", "WalletCredited", `{"money":`+money("1.00")+`,"reference":"y"}`)
		}, audit.I2, "1 events of command"},
		"an event of no command": {func(w *tale) {
			w.say("platform", "WalletCredited", `{"money":`+money("1.00")+`,"reference":"x"}`)
			last := &w.all[len(w.all)-1]
			last.Meta = []byte(`{"effective_at":"` + morning + `","actor":"platform"}`)
		}, audit.I2, "belongs to no command"},
		"a key used twice": {func(w *tale) {
			w.say("platform", "WalletCredited", `{"money":`+money("1.00")+`,"reference":"x"}`)
			first, last := &w.all[2], &w.all[len(w.all)-1]
			last.ID = first.ID
			last.Meta = []byte(strings.Replace(string(first.Meta), `"fingerprint":"f"`, `"fingerprint":"g"`, 1))
		}, audit.I8, `key "k3" was used for another command, in merchant-m revision 2`},
		"an event of a later release": {func(w *tale) { w.say("platform", "PayoutTeleported", `{}`) }, audit.Readable, "PayoutTeleported"},
	} {
		w := newTale()
		good, err := audit.Check(t.Context(), w, audit.CheckOptions{})
		if err != nil || !good.Good() {
			t.Fatalf("the tale is wrong before it begins: %v, %v", good.First, err)
		}
		c.tell(w)
		found, err := audit.Check(t.Context(), w, audit.CheckOptions{})
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		last := w.all[len(w.all)-1]
		hit := false
		for _, v := range found.First {
			if v.Position != last.Position || v.Stream != last.Stream || v.Revision != last.Revision {
				t.Errorf("%s: %v is not at the last event", name, v)
			}
			hit = hit || v.Invariant == c.want && strings.Contains(v.What, c.what)
		}
		if !hit {
			t.Errorf("%s: %v\nwant %s: … %s …", name, found.First, c.want, c.what)
		}
	}
}
