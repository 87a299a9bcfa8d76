package domain

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// The largest statement, with the longest texts, fits into one write of a store:
// 1,000 events of 65,535 bytes each.
func TestStatementFitsOneWrite(t *testing.T) {
	m := NewMerchant("m1")
	m.Registered, m.Profile.Currency, m.Payouts = true, "CNY", map[string]*Payout{}
	long := strings.Repeat("x", MaxReferenceBytes)
	from := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	c := ImportStatement{
		Statement: strings.Repeat("s", MaxStatementBytes), Rail: strings.Repeat("r", MaxIDBytes), Currency: "CNY", From: from, To: from.Add(day24),
	}
	add := func(no string, state PayoutState) {
		m.Payouts[no] = &Payout{No: no, State: state, Money: Money{1, "CNY"}, Rail: c.Rail, ClosedAt: from}
	}
	for i := range MaxStatementLines {
		back, gone := PayoutNo(commandID(fmt.Sprint("back", i))), PayoutNo(commandID(fmt.Sprint("gone", i)))
		add(back, Unknown)
		add(gone, Paid)
		c.Lines = append(c.Lines, StatementLine{Reference: back, Money: Money{1, "CNY"}, Outcome: LineReturned, RailID: long, Code: long, SettledAt: from})
		c.Expected = append(c.Expected, gone)
	}
	check := func(c ImportStatement, want int) {
		t.Helper()
		events, meta, err := Decide(m, c, Meta{Actor: byPlatform, EffectiveAt: from, Key: long, Fingerprint: long}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if len(events) != want || want > 1_000 {
			t.Errorf("%d events, want %d", len(events), want)
		}
		for n, e := range events {
			s, err := Encode(e, meta, n, len(events))
			if err != nil {
				t.Fatal(err)
			}
			if size := len(s.Data) + len(s.Meta); size > 65_535/2 {
				t.Errorf("%s has %d bytes", s.Type, size)
			}
		}
	}
	check(c, 1+2*MaxStatementLines+MaxStatementLines)
	for i := range c.Lines { // breaks alone; sums and numbers of agreeing payouts
		c.Lines[i].Outcome, c.Lines[i].RailID = LinePaid, long
	}
	check(c, 1+MaxStatementLines+MaxStatementLines)
	for i := range c.Lines {
		c.Lines[i].Reference = long[:120] + fmt.Sprintf("%08d", i)
	}
	check(c, 1+MaxStatementLines+MaxStatementLines)
	for i := range c.Lines { // payouts that were taken for failed
		no := PayoutNo(commandID(fmt.Sprint("back", i)))
		m.Payouts[no].State, c.Lines[i].Reference = Failed, no
	}
	check(c, 1+2*MaxStatementLines+MaxStatementLines)
	for i := range c.Lines { // paid and returned, though they were never submitted
		m.Payouts[c.Lines[i].Reference].State, c.Lines[i].Outcome = Cancelled, LineReturned
	}
	if _, _, err := Decide(m, c, Meta{Actor: byPlatform, EffectiveAt: from}, nil); err == nil || !strings.Contains(err.Error(), "1201 events") {
		t.Errorf("more events than one write takes: %v", err)
	}
}

// A statement is told apart by rail, period and what its lines say, in any order.
func TestStatementHash(t *testing.T) {
	at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	line := StatementLine{"ab", Money{1, "CNY"}, LinePaid, "c", "d", at, "", false}
	base := ImportStatement{Statement: "S", Rail: "bank", From: at, To: at.Add(1), Currency: "CNY", Lines: []StatementLine{line}}
	if first, again := base.hash(), base.hash(); first != again || len(first) != 43 {
		t.Error(first, again)
	}
	seen := map[string]string{base.hash(): "nothing"}
	for name, change := range map[string]func(c *ImportStatement, l *StatementLine){
		"rail":      func(c *ImportStatement, _ *StatementLine) { c.Rail = "other" },
		"from":      func(c *ImportStatement, _ *StatementLine) { c.From = at.Add(-1) },
		"to":        func(c *ImportStatement, _ *StatementLine) { c.To = at.Add(2) },
		"no lines":  func(c *ImportStatement, _ *StatementLine) { c.Lines = nil },
		"two lines": func(c *ImportStatement, _ *StatementLine) { c.Lines = append(c.Lines, line) },
		"reference": func(_ *ImportStatement, l *StatementLine) { l.Reference = "abp" },
		"merged":    func(_ *ImportStatement, l *StatementLine) { l.Reference, l.RailID = "a", "bc" },
		"minor":     func(_ *ImportStatement, l *StatementLine) { l.Money.Minor = 2 },
		"currency":  func(_ *ImportStatement, l *StatementLine) { l.Money.Currency = "USD" },
		"outcome":   func(_ *ImportStatement, l *StatementLine) { l.Outcome = LineFailed },
		"rail_id":   func(_ *ImportStatement, l *StatementLine) { l.RailID = "e" },
	} {
		c := base
		l := line
		c.Lines = []StatementLine{line}
		change(&c, &l)
		if len(c.Lines) == 1 {
			c.Lines[0] = l
		}
		if other, same := seen[c.hash()]; same {
			t.Errorf("a change of %s has the hash of a change of %s", name, other)
		}
		seen[c.hash()] = name
	}
	again := base
	again.Expected, again.Statement = []string{"x"}, "T" // other names for the same lines
	other := line
	other.Reference = "xy"
	again.Lines, base.Lines = []StatementLine{other, line}, []StatementLine{line, other}
	again.Lines[0].SettledAt, again.Lines[0].Code = time.Time{}, ""
	if again.hash() != base.hash() {
		t.Error("what is looked for, the order of lines, a reason or the form of a date is in the hash")
	}
}

// Both ends of the period, and of what a line may say of its time.
func TestStatementPeriod(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{}, "100.00")
	no, _ := w.request("p1", byOwner, w.terms("5.00"))
	w.pay(no)
	paid := w.m.Payouts[no].ClosedAt
	for _, x := range []struct {
		from, to time.Time
		missing  bool
	}{
		{paid, paid.Add(1), true}, {paid.Add(-1), paid, false}, {paid.Add(1), paid.Add(2), false}, {paid.Add(-time.Hour), paid.Add(time.Hour), true},
	} {
		c := ImportStatement{Statement: "S", Rail: "sandbox", Currency: "CNY", From: x.from, To: x.to, Expected: []string{no}}
		events, _, err := Decide(w.m, c, w.meta(byPlatform, "x"), nil)
		if err != nil || (len(events) == 2) != x.missing {
			t.Errorf("%s to %s: %v %v", x.from, x.to, events, err)
		}
		for at, fine := range map[time.Time]bool{{}: true, x.from: true, x.from.Add(-1): false, x.to.Add(-1): true, x.to: false} {
			c.Lines = []StatementLine{{Reference: no, Money: w.money("5.00"), Outcome: LinePaid, SettledAt: at}}
			if _, _, err := Decide(w.m, c, w.meta(byPlatform, "x"), nil); (err == nil) != fine {
				t.Errorf("%s to %s, settled %s: %v", x.from, x.to, at, err)
			}
		}
	}
}

// A seal is due for the last day that is over in the merchant's zone, and only
// where something happened.
func TestSealDue(t *testing.T) {
	shanghai := zone(t, "Asia/Shanghai")
	at := func(text string) time.Time {
		t, err := time.ParseInLocation("2006-01-02 15:04", text, shanghai)
		if err != nil {
			panic(err)
		}
		return t
	}
	for _, x := range []struct {
		last, since, now string
		zone             *time.Location
		day              string
		due              bool
	}{
		{"", "2026-03-02 09:00", "2026-03-02 23:59", shanghai, "2026-03-01", false},
		{"", "2026-03-02 09:00", "2026-03-03 00:00", shanghai, "2026-03-02", true},
		{"", "2026-03-02 09:00", "2026-03-03 00:00", nil, "2026-03-01", false}, // still the 2nd in UTC
		{"2026-03-02", "2026-03-03 00:00", "2026-03-03 09:00", shanghai, "2026-03-02", false},
		{"2026-03-01", "2026-03-02 23:59", "2026-03-03 09:00", shanghai, "2026-03-02", true},
		{"2026-03-01", "2026-03-02 09:00", "2026-03-09 09:00", shanghai, "2026-03-08", true},
		{"2026-03-02", "2026-03-02 23:59", "2026-03-03 09:00", shanghai, "2026-03-02", false}, // moved to a zone further west
	} {
		m := NewMerchant("m1")
		m.Registered, m.Sealed = true, Seal{Day: x.last, Since: at(x.since)}
		if day, due := m.SealDue(at(x.now), x.zone); day != x.day || due != x.due {
			t.Errorf("%+v: %s %t", x, day, due)
		}
		at := at(x.now)
		events, _, err := Decide(m, SealStatement{Day: x.day, Head: "h", Position: 1}, Meta{Actor: byClock, EffectiveAt: at, Zone: x.zone}, nil)
		if err != nil || (len(events) == 1) != x.due {
			t.Errorf("%+v: sealing leads to %v, %v", x, events, err)
		}
		m.Sealed.Since = time.Time{}
		if day, due := m.SealDue(at, x.zone); day != "" || due {
			t.Errorf("nothing happened, but %s is due: %t", day, due)
		}
	}
	if _, due := NewMerchant("m1").SealDue(at("2026-03-02 09:00"), nil); due {
		t.Error("a merchant that is not there is due")
	}
}
