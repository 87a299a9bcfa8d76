package domain

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
)

func TestRefusalSays(t *testing.T) {
	one := &Refusal{Failures: []Failure{{Rule: RuleQuotaMissing}}}
	if got := one.Error(); got != "refused: QUOTA_MISSING" {
		t.Error(got)
	}
	three := &Refusal{Failures: []Failure{{Rule: RuleQuotaDisabled}, {Rule: RuleQuotaExceeded}, {Rule: RuleArrearsOutstanding}}}
	if got := three.Error(); got != "refused: QUOTA_DISABLED and 2 more" {
		t.Error(got)
	}
	if three.Outcome() != RuleQuotaDisabled {
		t.Error(three.Outcome())
	}
}

// Texts from outside are checked for length and shape, each under its own name.
func TestShapes(t *testing.T) {
	long := func(n int) string { return strings.Repeat("款", n) }
	terms := func(edit func(t *PayoutTerms)) Command {
		t := PayoutTerms{Money: Money{100, "CNY"}, Reason: "other", Entry: "cli", OrderNo: "O1"}
		edit(&t)
		return RequestPayout{PayoutTerms: t}
	}
	statement := func(edit func(c *ImportStatement)) Command {
		at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
		c := ImportStatement{Statement: "S", Rail: "bank", From: at, To: at.Add(1), Currency: "CNY", Lines: []StatementLine{
			{Reference: "X", Money: Money{1, "CNY"}, Outcome: LinePaid}, {Reference: "Y", Money: Money{1, "CNY"}, Outcome: LinePaid},
		}}
		edit(&c)
		return c
	}
	for _, x := range []struct {
		c    Command
		want string // as for isInvalid; "" is fine
	}{
		{terms(func(t *PayoutTerms) { t.BuyerNote = long(60) }), ""},
		{terms(func(t *PayoutTerms) { t.BuyerNote = long(61) }), "buyer_note: 60"},
		{terms(func(t *PayoutTerms) { t.RailNote = long(32) }), ""},
		{terms(func(t *PayoutTerms) { t.RailNote = long(33) }), "rail_note: 32"},
		{terms(func(t *PayoutTerms) { t.InternalNote = long(200) }), ""},
		{terms(func(t *PayoutTerms) { t.InternalNote = long(201) }), "internal_note: 200"},
		{terms(func(t *PayoutTerms) { t.BuyerNote = "a\xff" }), "buyer_note"},
		{terms(func(t *PayoutTerms) { t.Reason = "" }), "reason"},
		{terms(func(t *PayoutTerms) { t.Reason = strings.Repeat("x", 64) }), ""},
		{terms(func(t *PayoutTerms) { t.Reason = strings.Repeat("x", 65) }), "reason: 64"},
		{terms(func(t *PayoutTerms) { t.Reason = "a\nb" }), "reason"},
		{terms(func(t *PayoutTerms) { t.Reason = "a\x7fb" }), "reason"},
		{terms(func(t *PayoutTerms) { t.OrderNo = "\xff" }), "order_no"},
		{terms(func(t *PayoutTerms) { t.OrderNo = strings.Repeat("x", 128) }), ""},
		{terms(func(t *PayoutTerms) { t.OrderNo = strings.Repeat("x", 129) }), "order_no: 128"},
		{terms(func(t *PayoutTerms) { t.External = "\x01" }), "external"},
		{terms(func(t *PayoutTerms) { t.Earlier = "\x01" }), "earlier"},
		{terms(func(t *PayoutTerms) { t.Money = Money{MaxMinor + 1, "CNY"} }), "money"},
		{terms(func(t *PayoutTerms) { t.Money = Money{1, "cny"} }), "money"},
		{terms(func(t *PayoutTerms) { t.Money = Money{-1, "CNY"} }), "money"},
		{terms(func(t *PayoutTerms) { t.Order = &OrderFacts{ID: "O2", Total: Money{1, "CNY"}} }), "order.id"},
		{terms(func(t *PayoutTerms) { t.Order = &OrderFacts{Total: Money{1, "CNY"}}; t.OrderNo = "" }), "order.id"},
		{terms(func(t *PayoutTerms) { t.Order = &OrderFacts{ID: "O1"} }), "order.total"},
		{terms(func(t *PayoutTerms) { t.Order = &OrderFacts{ID: "O1", Total: Money{1, "USD"}} }), "order.total"},
		{terms(func(t *PayoutTerms) { t.Order = &OrderFacts{ID: "O1", Total: Money{-1, "CNY"}} }), "order.total"},
		{terms(func(t *PayoutTerms) {
			t.Order = &OrderFacts{ID: "O1", Total: Money{1, "CNY"}, Refunded: Money{1, "USD"}}
		}), "order.refunded"},
		{terms(func(t *PayoutTerms) { t.Order = &OrderFacts{ID: "O1", Total: Money{0, "CNY"}} }), ""},
		{CancelPayout{Why: long(500)}, ""},
		{CancelPayout{Why: long(501)}, "why: 500"},
		{CloseService{Why: long(501)}, "why: 500"},
		{SuspendService{Why: long(501)}, "why: 500"},
		{ApprovePayout{Why: long(501)}, "why: 500"},
		{RejectPayout{Why: long(501)}, "why: 500"},
		{OpenDispute{Why: long(501)}, "why: 500"},
		{ResolveDispute{Outcome: DisputeUpheld, Why: long(501)}, "why: 500"},
		{InviteMerchant{Why: long(501)}, "why: 500"},
		{SuspendMerchant{Why: long(501)}, "why: 500"},
		{ReinstateMerchant{Why: long(501)}, "why: 500"},
		{RecordFailed{Code: "X", Why: long(501)}, "why: 500"},
		{RecordUnknown{Why: long(501)}, "why: 500"},
		{RecordReturned{Why: long(501)}, "why: 500"},
		{RecordReturned{Code: "\x01"}, "code"},
		{RecordReturned{RailID: "\x01"}, "rail_id"},
		{RecordPaid{RailID: "\x01"}, "rail_id"},
		{RecordPaid{Evidence: long(501)}, "evidence: 500"},
		{RecordFailed{Code: "X", Evidence: long(501)}, "evidence: 500"},
		{RecordReturned{Evidence: long(501)}, "evidence: 500"},
		{statement(func(c *ImportStatement) {}), ""},
		{statement(func(c *ImportStatement) { c.Statement = "" }), "statement"},
		{statement(func(c *ImportStatement) { c.Statement = strings.Repeat("x", 101) }), "statement: 100"},
		{statement(func(c *ImportStatement) { c.Rail = "" }), "rail"},
		{statement(func(c *ImportStatement) { c.Currency = "cny" }), "currency"},
		{statement(func(c *ImportStatement) { c.To = c.From.Add(-1) }), "to"},
		{statement(func(c *ImportStatement) { c.Lines = make([]StatementLine, 301) }), "lines: 300"},
		{statement(func(c *ImportStatement) { c.Expected = make([]string, 301) }), "lines: 300"},
		{statement(func(c *ImportStatement) { c.Expected = []string{""} }), "expected"},
		{statement(func(c *ImportStatement) { c.Lines[1].Reference = "" }), "lines[1].reference"},
		{statement(func(c *ImportStatement) { c.Lines[0].Reference = strings.Repeat("x", 129) }), "lines[0].reference: 128"},
		{statement(func(c *ImportStatement) { c.Lines[0].Money.Currency = "yen" }), "lines[0].money"},
		{statement(func(c *ImportStatement) { c.Lines[0].RailID = "\x01" }), "lines[0].rail_id"},
		{statement(func(c *ImportStatement) { c.Lines[0].Code = "\x01" }), "lines[0].code"},
		{statement(func(c *ImportStatement) { c.Lines[0].Outcome = "PAID" }), "lines[0].outcome"},
		{statement(func(c *ImportStatement) { c.Lines[0].Money.Minor, c.Lines[1].Money.Minor = MaxMinor, 1 }), "lines"},
		{CloseBreak{}, "break"},
		{CloseBreak{Break: "B", Resolution: strings.Repeat("x", 65)}, "resolution: 64"},
		{CloseBreak{Break: "B", Resolution: "x", Note: long(501)}, "note: 500"},
		{SealStatement{Day: "2026-02-30", Head: "x", Position: 1}, "day"},
		{SealStatement{Day: "2026-03-02", Head: strings.Repeat("x", 129), Position: 1}, "head: 128"},
		{RecordSMSFailed{Why: long(501)}, "why: 500"},
		{RaiseFinding{Finding: "\x01"}, "finding"},
		{RaiseFinding{Finding: "F", About: "x", Why: long(501)}, "why: 500"},
		{CloseFinding{Why: long(501)}, "why: 500"},
		{ErasePersonalData{Pseudonym: "", Why: "x"}, "pseudonym"},
		{ErasePersonalData{Pseudonym: "c", Why: long(501)}, "why: 500"},
		{CreditWallet{Money: Money{1, "CNY"}, Reference: "\x01"}, "reference"},
		{DebitWallet{Money: Money{1, "CNY"}, Reference: "\x01"}, "reference"},
		{RecordArrears{Money: Money{1, "CNY"}, Reference: "\x01"}, "reference"},
		{RecordArrears{}, "money"},
		{ClearArrears{Reference: "\x01"}, "reference"},
		{OpenService{Agreement: "\x01"}, "agreement"},
		{AddAgent{Agent: Operator{ID: strings.Repeat("x", 61)}}, "agent.id: 60"},
		{AddAgent{Agent: Operator{ID: "x", Phone: Subject{Pseudonym: "\x01"}}}, "agent.phone"},
		{ChangePhone{Account: "boss"}, "phone"},
		{CountPhoneSend{}, "challenge"},
		{UncountPhoneSend{}, "challenge"},
		{CompareSMS{Payout: "x", Attempt: 21}, ""}, // no such payout: refused
		{UpdateMerchantProfile{Profile{Currency: "CNY"}}, "zone"},
		{UpdateMerchantProfile{Profile{Currency: "CNY", Zone: "UTC", Name: "\x01"}}, "name"},
	} {
		w := newWorld(t)
		w.open(Policy{}, "100.00")
		_, _, err := Decide(w.m, x.c, w.meta(defaultActor(x.c), "x"), w.policy())
		if x.want == "" && err == nil {
			continue
		}
		if !isInvalid(err, x.want) {
			t.Errorf("%s %+v: %v, want %q", CommandName(x.c), x.c, err, x.want)
		}
	}
}

// isInvalid reports whether err is a validation error as want describes it: "field", or
// "field: limit" if the message must state that limit.
func isInvalid(err error, want string) bool {
	field, limit, _ := strings.Cut(want, ": ")
	invalid, ok := errors.AsType[*Invalid](err)
	return ok && invalid.Field == field && (limit == "" || slices.Contains(strings.Fields(invalid.Why), limit))
}

func TestEventIDs(t *testing.T) {
	meta := Meta{ID: uuid.MustParse("00000000-0000-5000-80ff-fffffffffffe")}
	for n, want := range map[int]string{
		0: "00000000-0000-5000-80ff-fffffffffffe",
		1: "00000000-0000-5000-80ff-ffffffffffff",
		2: "00000000-0000-5000-8100-000000000000",
	} {
		if got := meta.EventID(n).String(); got != want {
			t.Errorf("event %d: %s, want %s", n, got, want)
		}
	}
}

func TestPayoutNo(t *testing.T) {
	seen := map[string]bool{}
	for i := range 1_000 {
		no := PayoutNo(commandID(itoa(i)))
		if len(no) != 21 || no[0] != 'P' || strings.Trim(no, "0123456789ABCDEFGHJKMNPQRSTVWXYZ") != "" || seen[no] {
			t.Fatalf("%s", no)
		}
		seen[no] = true
	}
	// Numbers are for ever: each character is five bits of the id, from the left.
	for id, want := range map[string]string{
		"00000000-0000-0000-0000-000000000000": "P00000000000000000000",
		"ffffffff-ffff-ffff-ffff-ffff00000000": "PZZZZZZZZZZZZZZZZZZZG",
		"00443214-c742-54b6-35cf-000000000000": "P0123456789ABCDEF0000",
	} {
		if got := PayoutNo(uuid.MustParse(id)); got != want {
			t.Errorf("%s has the number %s, want %s", id, got, want)
		}
	}
}

func TestActors(t *testing.T) {
	for text, a := range map[string]Actor{"platform": byPlatform, "owner/boss": byOwner, "agent/a/b": {RoleAgent, "a/b"}} {
		if got := a.String(); got != text {
			t.Errorf("%+v is %s", a, got)
		}
		if got := ParseActor(text); got != a {
			t.Errorf("%s is %+v", text, got)
		}
	}
}

// Effective time is raised to the merchant's last, and is in UTC without a
// monotonic clock, as it reads back.
func TestEffectiveTime(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{}, "100.00")
	last := w.m.At
	for _, at := range []time.Time{last.Add(-time.Hour), last, last.Add(time.Hour).In(w.zone), {}} {
		meta := w.meta(byPlatform, "x")
		meta.EffectiveAt = at
		_, stamped, err := Decide(w.m, ClearArrears{}, meta, nil)
		want := at.UTC()
		if want.Before(last) {
			want = last
		}
		if err != nil || stamped.EffectiveAt != want {
			t.Errorf("%s became %s, want %s (%v)", at, stamped.EffectiveAt, want, err)
		}
	}
	now := time.Now()
	meta := w.meta(byPlatform, "x")
	meta.EffectiveAt = now
	if _, stamped, _ := Decide(w.m, ClearArrears{}, meta, nil); stamped.EffectiveAt == now || !stamped.EffectiveAt.Equal(now) {
		t.Error("the monotonic clock stayed")
	}
}

// Without a zone the calendar is UTC's.
func TestNoZone(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{}, "100.00")
	meta := w.meta(byOwner, "x")
	meta.Zone, meta.EffectiveAt = nil, time.Date(2026, 3, 31, 23, 30, 0, 0, time.UTC) // April in Shanghai
	events, _, err := Decide(w.m, RequestPayout{PayoutTerms: w.terms("1.00")}, meta, w.policy())
	if err != nil {
		t.Fatal(err)
	}
	if p := events[0].(PayoutRequested); p.Day != "2026-03-31" || p.Month != "2026-03" {
		t.Errorf("counted on %s of %s", p.Day, p.Month)
	}
}

// A policy of an older version is not adopted again: a ledger that is behind on
// the platform's stream must not undo what a merchant was decided under.
func TestOlderPolicyIsNotAdopted(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{OrderCountMax: 1}, "100.00")
	old := w.policy()
	w.do(PublishPolicy{Name: "p", Policy: Policy{OrderCountMax: 2}}, byPlatform)
	w.do(RequestPayout{PayoutTerms: w.terms("1.00")}, byOwner)
	if w.m.Adopted.Version != 2 {
		t.Fatalf("version %d is adopted", w.m.Adopted.Version)
	}
	for _, p := range []*PolicyPublished{old, nil} {
		events, _, err := Decide(w.m, RequestPayout{PayoutTerms: w.terms("1.00")}, w.meta(byOwner, "x"), p)
		if err != nil {
			t.Fatal(err)
		}
		if _, adopted := events[0].(PolicyAdopted); adopted {
			t.Errorf("%v was adopted", p)
		}
	}
	if !errors.Is(error(&Invalid{"a", "b"}), &Invalid{"a", "b"}) && (&Invalid{"a", "b"}).Error() != "a: b" {
		t.Error("Invalid says something else")
	}
}
