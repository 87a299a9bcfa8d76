package story

import (
	"bytes"
	"strings"
	"testing"

	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// screen is a terminal.
type screen struct{ bytes.Buffer }

func (*screen) IsTerminal() bool { return true }

// narrow shows two records on a terminal of so many cells.
func narrow(t *testing.T, lang explain.Lang, columns string) []string {
	t.Helper()
	out := &screen{}
	p := &print.Printer{Out: out, Format: print.AsTable, Color: "never", Language: string(lang), Words: texts.In(string(lang)), Env: func(name string) string {
		return map[string]string{"COLUMNS": columns}[name]
	}}
	l := Records(p.Words)
	l.Rows = print.Each([]Record{
		{Payout: "PAZMC1TEA8183933C88XN", Merchant: "小店", Status: "REFUSED", FailureCode: "REASON_NOT_ALLOWED", Amount: "5.00", Currency: "CNY", Reason: "shipping", RequestedAt: "2026-03-02T01:00:00.123456789Z", RequestedBy: "owner"},
		{Payout: "PDFV6J4BC5DAQ9AYPJGHY", Merchant: "m1", Status: "PAID", Amount: "12.30", Currency: "CNY", Reason: "made_up", RequestedAt: "2026-03-02T01:00:00Z", RequestedBy: "agent/amy"},
	})
	if err := l.Show(p); err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSuffix(out.String(), "\n"), "\n")
}

// TestNarrowTerminal: a table is as wide as the terminal at most, and says what it lacks.
func TestNarrowTerminal(t *testing.T) {
	for _, lang := range explain.Langs() {
		lines := narrow(t, lang, "80")
		last := len(lines) - 1
		for _, line := range lines[:last] {
			if n := text.StringWidth(line); n > 80 {
				t.Errorf("%s: %d cells: %s", lang, n, line)
			}
		}
		if !strings.Contains(lines[last], "-o csv") || !strings.Contains(lines[last], print.Column[Record]{Key: "requested_at", Title: "requested"}.Heading(&print.Printer{Language: string(lang), Words: texts.In(string(lang))}, "payouts")) {
			t.Errorf("%s: it does not say what was left out: %s", lang, lines[last])
		}
		if lines := narrow(t, lang, "300"); len(lines) != 4 || !strings.Contains(lines[3], "2026-03-02T01:00:00Z") {
			t.Errorf("%s: a wide one has\n%s", lang, strings.Join(lines, "\n"))
		}
	}
}

// TestCellsForPeople: times have no billionths, and codes are words of the language.
func TestCellsForPeople(t *testing.T) {
	lines := strings.Join(narrow(t, explain.Simplified, ""), "\n")
	for _, want := range []string{"2026-03-02T01:00:00Z", "规则拦截", "已打款", "补运费", "made_up"} {
		if !strings.Contains(lines, want) {
			t.Errorf("%s is not in\n%s", want, lines)
		}
	}
	if strings.Contains(lines, "123456789") {
		t.Errorf("a time has billionths:\n%s", lines)
	}
}
