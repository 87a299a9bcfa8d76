package domain

import (
	"reflect"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"
)

// What these tests are about was found by mutation: each breaks if one operator or
// statement is another.

// What lies right behind Z is no letter: as one it would spell another currency, or
// lie outside of the table.
func TestCurrencyLetters(t *testing.T) {
	for _, code := range []Currency{"B[D", "XT[", "[AA", "A[A", "AA[", "@AA", "B@D", "AAB", "AAZ", "ZZZ", "CNX\x00", "CN", "cny"} {
		if scale, ok := code.Scale(); ok {
			t.Errorf("%q is a currency with %d digits", code, scale)
		}
	}
}

// Whatever is no digit behind the point ends the reading.
func TestParseMoneyFraction(t *testing.T) {
	for _, amount := range []string{"1.a", "1./", "1.:", "1.-", "1. ", "1.1a", "1.1/", "1.1:", "1.0 "} {
		if m, err := ParseMoney(amount, "CNY"); err == nil {
			t.Errorf("%q is %v", amount, m)
		}
	}
}

// A command's events have ids of their own, also where the low half of its id ends;
// the high half stays.
func TestEventIDsAround(t *testing.T) {
	meta := Meta{ID: uuid.MustParse("00000000-0000-5000-ffff-ffffffffffff")}
	if got := meta.EventID(1).String(); got != "00000000-0000-5000-0000-000000000000" {
		t.Error(got)
	}
}

// A record that is marked does not leave memory before it is kept: what was kept is
// older, and would come back in its place.
func TestMarkedStays(t *testing.T) {
	m := NewMerchant("m")
	p := &Payout{No: "P1", State: Paid, Challenge: noChallenge}
	put(&m.Payouts, p.No, p)
	m.idle(ColdPayout, p.No, &p.resident)
	m.Mark(PayoutReturned{Payout: p.No})
	m.Mark(PayoutReturned{Payout: p.No})
	if m.Marked() != 1 {
		t.Errorf("%d records are marked", m.Marked())
	}
	if gone := m.Retire(9); len(gone) > 0 {
		t.Errorf("%v left before it was kept", gone)
	}
	for kept := range m.Keep().All() {
		if kept.ID != p.No || kept.Open {
			t.Errorf("kept: %v", kept)
		}
	}
	if gone := m.Retire(9); len(gone) > 0 {
		t.Errorf("%v left before it was known to be kept", gone)
	}
	m.EndKeep()
	if gone := m.Retire(9); len(gone) != 1 {
		t.Errorf("%v left after it was kept", gone)
	}
	for _, kind := range []string{ColdPayout, ColdOrder, ColdCustomer, ColdStatement, "nonsense"} {
		if r := m.find(ColdKey{kind, "P1"}); r != nil {
			t.Errorf("a %s is found that is not there", kind)
		}
	}
}

// The shape tells records apart as well as the core, by what they are and in which
// order: else a state of another release would be read as one of this.
func TestShapeOfAll(t *testing.T) {
	parts := shapes()
	for _, typ := range []reflect.Type{reflect.TypeFor[Payout](), reflect.TypeFor[Order](), reflect.TypeFor[Customer](), reflect.TypeFor[Statement](), reflect.TypeFor[Merchant]()} {
		found := false
		for _, part := range parts {
			found = found || part == packingOf(typ).shape
		}
		if !found {
			t.Errorf("the shape says nothing of %v", typ)
		}
	}
	seen := map[uint64]bool{}
	for _, list := range [][]string{{"a", "b"}, {"b", "a"}, {"ab"}, {"a", "b", ""}, {"", "a", "b"}, {"a"}, {}} {
		seen[shapeOf(list)] = true
	}
	if len(seen) != 7 {
		t.Errorf("seven lists of shapes have %d numbers", len(seen))
	}
	if Shape() != shapeOf(parts) {
		t.Error("the state's shape is not that of its parts")
	}
}

// The hash of a statement is stored: another release must find the same one.
func TestStatementHashStays(t *testing.T) {
	at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	c := ImportStatement{Statement: "S", Rail: "bank", From: at, To: at.Add(24 * time.Hour), Currency: "CNY", Lines: []StatementLine{
		{"P1", Money{1000, "CNY"}, LinePaid, "B-1", "", at, "", false}, {"P2", Money{1, "CNY"}, LineFailed, "", "CLOSED", time.Time{}, "", false},
	}}
	if got := c.exactHash(); got != "eTTi4UWIlGfToXZWq5AZFL7h8DU9rwurJ8yBXZUe7h8" {
		t.Error(got)
	}
	if got := c.hash(); got != "SnC48KCKIOYudoEPW6MAth0pA588OCAJpb8F73A2I38" {
		t.Error(got)
	}
	for _, hash := range []string{c.hash(), c.exactHash()} { // of this release, and of logs before it
		m := NewMerchant("m1")
		m.Registered, m.Profile.Currency, m.Statements = true, "CNY", map[string]*Statement{"S": {Hash: hash}}
		if events, _, err := Decide(m, c, Meta{Actor: byPlatform, EffectiveAt: at}, nil); err != nil || len(events) > 0 {
			t.Errorf("the same statement again leads to %v, %v", events, err)
		}
	}
}

// Every number that is expected is looked at, also behind a good one.
func TestExpectedAreChecked(t *testing.T) {
	at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	c := ImportStatement{Statement: "S", Rail: "bank", From: at, To: at.Add(1), Currency: "CNY", Expected: []string{"P1", ""}}
	if err := c.check("CNY"); err == nil || err.(*Invalid).Field != "expected" {
		t.Errorf("an expected payout without a number: %v", err)
	}
}

// Every label is looked at, also behind a good one.
func TestLabelsAreChecked(t *testing.T) {
	for name, labels := range map[string]map[string]string{
		"text": {"a": "good", "b": string([]byte{0xff})}, "code": {"a": "good", "b\n": "good"},
	} {
		p := DefaultPolicy("CNY")
		p.ReasonLabels = labels
		if err := p.Validate(); err == nil || err.(*Invalid).Field != "reason_labels" {
			t.Errorf("a wrong %s behind a good one: %v", name, err)
		}
	}
	p := Policy{ReasonLabels: map[string]string{"a": "good", "b": "good"}, SMSPhoneHourMax: 5, SMSPhoneDayMax: 5}
	if err := p.Validate(); err != nil {
		t.Error(err)
	}
}

// A number that begins with an escape is read, not cut.
func TestPayoutOfEscape(t *testing.T) {
	if no, err := PayoutOf([]byte(`{"payout_no":"\u00501"}`)); no != "P1" || err != nil {
		t.Errorf("%q, %v", no, err)
	}
}

// A customer who is paid often keeps the window's payouts, in order, however the room
// for them grows.
func TestCustomerGrows(t *testing.T) {
	at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	var c Customer
	var want []string
	for i := range 40 {
		p := &Payout{No: itoa(i), Money: Money{1, "CNY"}, Day: "2026-03-02", RequestedAt: at.Add(time.Duration(i) * time.Minute)}
		c.add(p, "")
		want = append(want, p.No)
	}
	var got []string
	for _, r := range c.Recent {
		got = append(got, r.Payout)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// A record of each kind is counted while it is in memory, and is gone when it left.
func TestEveryKindLeaves(t *testing.T) {
	m := NewMerchant("m")
	put(&m.Payouts, "1", &Payout{No: "1", State: Paid, Challenge: noChallenge})
	put(&m.Orders, "2", &Order{})
	put(&m.Customers, "3", &Customer{})
	put(&m.Statements, "4", &Statement{})
	keys := []ColdKey{{ColdPayout, "1"}, {ColdOrder, "2"}, {ColdCustomer, "3"}, {ColdStatement, "4"}}
	for i, k := range keys {
		if m.Records() != len(keys)-i || !m.Holds(k) {
			t.Errorf("%d records before %v left", m.Records(), k)
		}
		m.idle(k.Kind, k.ID, m.find(k).at())
		if gone := m.Retire(9); len(gone) != 1 || gone[0] != k || m.Holds(k) {
			t.Errorf("%v left, not %v", gone, k)
		}
	}
	if m.Records() != 0 || m.Idle() != 0 {
		t.Errorf("%d records are left, %d of them idle", m.Records(), m.Idle())
	}
}

// A record that was used since it became idle leaves behind those that were not.
func TestUsedLeavesLater(t *testing.T) {
	m := NewMerchant("m")
	for _, id := range []string{"1", "2"} {
		put(&m.Orders, id, &Order{})
		m.idle(ColdOrder, id, m.find(ColdKey{ColdOrder, id}).at())
	}
	m.idle(ColdOrder, "1", m.find(ColdKey{ColdOrder, "1"}).at())
	if gone := m.Retire(1); len(gone) != 1 || gone[0].ID != "2" {
		t.Errorf("%v left first", gone)
	}
}

// The name of a merchant's stream never changes: letters and digits, to the last one,
// stand for themselves.
func TestMerchantStreamLetters(t *testing.T) {
	const plain = "abmyzABMYZ0189-_~"
	if got := MerchantStream(plain); got != "merchant-"+plain {
		t.Error(got)
	}
	if got := MerchantStream("`{@[/:"); got != "merchant-%60%7B%40%5B%2F%3A" {
		t.Error(got)
	}
}

// Every limit of a quota is looked at, also behind a good one.
func TestQuotaIsChecked(t *testing.T) {
	good, bad := &Money{100, "CNY"}, &Money{100, "USD"}
	for field, q := range map[string]SetQuota{
		"per_payout":     {PerPayout: bad, DailyAmount: good, MonthlyAmount: good},
		"daily_amount":   {PerPayout: good, DailyAmount: bad, MonthlyAmount: good},
		"monthly_amount": {PerPayout: good, DailyAmount: good, MonthlyAmount: bad},
		"daily_count":    {PerPayout: good, DailyAmount: good, MonthlyAmount: good, DailyCount: -1},
		"quota":          {},
	} {
		if err := q.check("CNY"); err == nil || err.(*Invalid).Field != field {
			t.Errorf("a wrong %s: %v", field, err)
		}
	}
}

// What an order that is not known cost is not known.
func TestExposureOfNothing(t *testing.T) {
	if x, ok := NewMerchant("m").Exposure("O1"); ok || x != (Exposure{}) {
		t.Errorf("%+v, %t", x, ok)
	}
}
