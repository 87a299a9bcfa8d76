package statementfile

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// The bill of an account has every sale too: what counts is how many rows are about payouts.
func TestLongBill(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	const (
		head = "记账时间,微信支付业务单号,资金流水单号,业务名称,业务类型,收支类型,收支金额(元),账户结余(元),资金变更提交申请人,备注,业务凭证号\n"
		sale = "`2026-12-01 09:00:00,`42,`43,`交易,`交易,`收入,`9.90,`,`system,`,`ORDER-7\n"
		paid = "`2026-12-01 10:00:00,`13,`44,`商家转账,`商家转账,`支出,`12.30,`,`system,`,`P0123456789ABCDEFGHJK\n"
	)
	tooMany := fmt.Sprintf(`:%d:1: .*\b%d\b`, MaxStatementRows+2, MaxStatementRows)
	for _, test := range []struct {
		name, text string
		rows       int
		mistakes   string
	}{
		{"sales", head + strings.Repeat(sale, MaxStatementRows) + paid, 1, ""},
		{"payouts", head + strings.Repeat(paid, MaxStatementRows+1), 0, tooMany},
		{"lines", "reference,outcome,amount\n" + strings.Repeat("X,paid,1.00\n", MaxStatementRows+1), 0, tooMany},
	} {
		t.Run(test.name, func(t *testing.T) {
			name := filepath.Join(t.TempDir(), "b.csv")
			if err := os.WriteFile(name, []byte(test.text), 0o600); err != nil {
				t.Fatal(err)
			}
			in, err := openFile(name, Form)
			t.Cleanup(func() {
				if err := in.Close(); err != nil {
					t.Error(err)
				}
			})
			if err != nil {
				t.Fatal(err)
			}
			b := &Statement{File: in}
			err = b.Read()
			if told := fmt.Sprint(in.Mistakes.First); len(b.Rows) != test.rows || (err != nil) != (test.mistakes != "") || !regexp.MustCompile(test.mistakes).MatchString(told) {
				t.Errorf("%d rows, %v: %s", len(b.Rows), err, told)
			}
		})
	}
}

// The period of a statement without one is the local days that its lines are
// settled on, and a date is local midnight.
func TestPeriodOfLines(t *testing.T) {
	zone, err := time.LoadLocation("Asia/Shanghai")
	if err != nil {
		t.Fatal(err)
	}
	at := func(text string) time.Time {
		t.Helper()
		at, err := timeIn(text, zone)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}
	if got, want := at("2026-03-02"), time.Date(2026, 3, 1, 16, 0, 0, 0, time.UTC); !got.Equal(want) {
		t.Errorf("the 2nd begins at %s, want %s", got, want)
	}
	from, to, err := (&Statement{}).period([]domain.StatementLine{
		{SettledAt: at("2026-03-03T23:59:59+08:00")}, {SettledAt: at("2026-03-02T00:00:00+08:00")},
	}, zone)
	if err != nil || !from.Equal(at("2026-03-02")) || !to.Equal(at("2026-03-04")) {
		t.Errorf("from %s to %s, %v", from, to, err)
	}
	for name, lines := range map[string][]domain.StatementLine{"no lines": nil, "a line without time": {{SettledAt: at("2026-03-02")}, {}}} {
		if _, _, err := (&Statement{}).period(lines, zone); err == nil {
			t.Errorf("%s: there is a period", name)
		}
	}
	// A provider's day that was fetched is its own, not the merchant's two that it touches.
	fetched := &Statement{Begin: at("2026-03-02T00:00:00Z"), End: at("2026-03-03T00:00:00Z")}
	for _, settled := range []string{"2026-03-02T08:00:00+08:00", "2026-03-03T07:59:59+08:00"} {
		if from, to, err := fetched.period([]domain.StatementLine{{SettledAt: at(settled)}}, zone); err != nil || !from.Equal(fetched.Begin) || !to.Equal(fetched.End) {
			t.Errorf("from %s to %s, %v", from, to, err)
		}
	}
	if from, to, err := fetched.period([]domain.StatementLine{{SettledAt: at("2026-03-03T08:00:00+08:00")}}, zone); err != nil || !from.Equal(at("2026-03-03")) || !to.Equal(at("2026-03-04")) {
		t.Errorf("a line of another day: from %s to %s, %v", from, to, err)
	}
	if _, _, err := (&Statement{From: "2026-03-02", To: "2026-03-02"}).period(nil, zone); err == nil {
		t.Error("an empty period is one")
	}
}

// TestStatementContent: a statement that was saved again is the same one.
func TestStatementContent(t *testing.T) {
	content := func(text string) string {
		t.Helper()
		name := filepath.Join(t.TempDir(), "s.csv")
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		file, err := openFile(name, Form)
		t.Cleanup(func() {
			if err := file.Close(); err != nil {
				t.Error(err)
			}
		})
		b := &Statement{Rail: "sandbox", File: file}
		if err == nil {
			err = b.Read()
		}
		if err != nil {
			t.Fatal(err)
		}
		return string(b.content())
	}
	want := content("reference,outcome,amount,currency,settled_at\nX-1,paid,1288.50,CNY,2026-12-01\nX-2,failed,3.00,CNY,2026-12-13 10:00\n")
	for name, again := range map[string]string{
		"another order of columns": "outcome,reference,settled_at,amount,currency\npaid,X-1,2026/12/1,1288.5,cny\nfailed,X-2,2026/12/13 10:00:00,3,cny\n",
		"decimal commas":           "reference;outcome;amount;currency;settled_at\nX-1;paid;1.288,50;CNY;1.12.2026\nX-2;failed;3,00;CNY;13.12.2026 10:00\n",
	} {
		if got := content(again); got != want {
			t.Errorf("%s: another statement\n%s\n%s", name, got, want)
		}
	}
	if content("reference,outcome,amount,currency,settled_at\nX-1,paid,1288.50,CNY,2026-12-02\nX-2,failed,3.00,CNY,2026-12-13 10:00\n") == want {
		t.Error("another day is the same statement")
	}
}

// TestSlashedDate: a date with the year first is the day that it says, in the zone of
// who reads it; any other with slashes could be two days.
func TestSlashedDate(t *testing.T) {
	zone := time.FixedZone("", 8*60*60)
	if at, err := timeIn("2026/12/1", zone); err != nil || !at.Equal(time.Date(2026, 12, 1, 0, 0, 0, 0, zone)) {
		t.Errorf("%v, %v", at, err)
	}
	if at, err := parseTime("2026/3/02"); err != nil || !at.Equal(time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)) {
		t.Errorf("%v, %v", at, err)
	}
	for _, text := range []string{"1/12/2026", "12/1/26", "2026/13/1"} {
		if at, err := parseTime(text); err == nil {
			t.Errorf("%s is %v", text, at)
		}
	}
}
