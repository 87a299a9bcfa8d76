package cell

import (
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// outcome is a value, or the code of the fault.
func outcome(value string, err error) string {
	var f *fault.Fault
	if errors.As(err, &f) {
		return "! " + f.Code
	}
	if err != nil {
		return err.Error()
	}
	return value
}

func TestSaid(t *testing.T) {
	for in, want := range map[string]string{
		"buyer-7":            "buyer-7",
		"  buyer-7\u00a0\t":  "buyer-7",
		"\ufeffbuyer-7\x00":  "buyer-7",
		"陈　伟":                "陈 伟",
		"Zoe\u0301 Blanc":    "Zoé Blanc",
		"'0017":              "0017",
		"'=1+1":              "=1+1",
		"'tis late":          "'tis late",
		"`1330000000000123":  "1330000000000123",
		`="231"`:             "231",
		`="2312 ""a"""`:      `2312 "a"`,
		"\t6917926768823643": "6917926768823643",
	} {
		if got, _ := (Cell{Text: in}).Said(); got != want {
			t.Errorf("%q says %q, want %q", in, got, want)
		}
	}
}

func TestReference(t *testing.T) {
	for in, want := range map[string]string{
		"2312011234567890123":    "2312011234567890123",
		"'2312011234567890123":   "2312011234567890123",
		`="2312011234567890125"`: "2312011234567890125",
		"２３１２":                   "2312",
		"#1001":                  "#1001",
		"1004571.0":              "1004571",
		"0017":                   "0017",
		"2.31201E+18":            "! cell.shortened",
		"2,312,011":              "! cell.grouped",
		"2 312 011":              "! cell.grouped",
		"2.312.011,00":           "! cell.grouped",
		"312.000":                "! cell.grouped",
		`="312.000"`:             "312.000",
		"2312011234567890123.0":  "! cell.decimals",
		"231201123456789000.0":   "! cell.zeros",
		"#N/A":                   "! cell.error",
		"########":               "! cell.narrow",
		"a\nb":                   "! cell.control",
	} {
		if got := outcome((Cell{Text: in}).Reference()); got != want {
			t.Errorf("%q is %q, want %q", in, got, want)
		}
	}
	if got := outcome((Cell{Text: "2312011234567890000", Kind: Number}).Reference()); got != "! cell.zeros" {
		t.Error("a long number of a workbook:", got)
	}
}

// TestLostDigits: the column tells whether zeros at the end of a long number are its own.
func TestLostDigits(t *testing.T) {
	for _, test := range []struct {
		name   string
		column []string
		want   string // of the first
	}{
		{"one with many zeros", []string{"2312011234567890000"}, "! cell.zeros"},
		{"one that happens to end in a zero", []string{"2312011234567890"}, "2312011234567890"},
		{"several with a zero each", []string{"2312011234567890", "2312011234567880", "2312011234567760"}, "! cell.zeros"},
		{"among whole ones", []string{"2312011234567890", "2312011234567891", "2312011234567762"}, "2312011234567890"},
		{"marked as text", []string{"'2312011234567890000"}, "2312011234567890000"},
		{"many zeros beside one whole one", []string{"2312011234567890000", "2312011234567890123"}, "! cell.zeros"},
	} {
		h := &Habits{}
		for _, text := range test.column {
			h.SeeReference(Cell{Text: text})
		}
		if got := outcome(h.Reference(Cell{Text: test.column[0]})); got != test.want {
			t.Errorf("%s: %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAmount(t *testing.T) {
	for in, want := range map[string]string{
		"12.30": "12.30", "12.3": "12.3", "12": "12", "0.5": "0.5", "007.5000": "7.50",
		"1,288.50": "1288.50", "1.288,50": "1288.50", "1 288,50": "1288.50", "1'288.50": "1288.50", "12,88,000.50": "1288000.50",
		"¥12.30": "12.30", "￥12.30": "12.30", "12.30元": "12.30", "CNY 12.30": "12.30", "12.30 RMB": "12.30", "１２.３０": "12.30",
		"-12.30": "-12.30", "12.30-": "-12.30", "(12.30)": "-12.30", "−¥12.30": "-12.30", "-0.00": "0.00", "+12.30": "12.30",
		"1.28850E+03": "1288.50", "12,30": "12.30", "1,288,500": "1288500", "`12.30": "12.30",
		"1.29E+03": "! amount.shortened", "1,234": "! amount.which", "1.234": "! amount.which", "$12.30": "! amount.currency", "€12": "! amount.currency",
		"about 12": "! amount.not", "n/a": "! amount.not", "": "! amount.none", "12.30.1": "! amount.not", "1,28,50.1": "! amount.not",
		"--12": "! amount.not", "#DIV/0!": "! cell.error", "1e2": "! amount.shortened", "12万": "! amount.not", "NaN": "! amount.not", "inf": "! amount.not",
	} {
		var h *Habits
		a, err := h.Amount(Cell{Text: in}, "CNY", 2)
		if a.Negative {
			a.Text = "-" + a.Text
		}
		if got := outcome(a.Text, err); got != want {
			t.Errorf("%q is %q, want %q", in, got, want)
		}
	}
}

// TestDecimals: what one amount leaves open, others of the file or the currency decide.
func TestDecimals(t *testing.T) {
	for _, test := range []struct {
		beside, text, currency string
		decimals               int
		want                   string
	}{
		{"12.30", "1,234", "CNY", 2, "1234"},
		{"12,30", "1,234", "CNY", 2, "1.234"}, // which the currency does not take
		{"12,30", "1.234", "CNY", 2, "1234"},
		{"12", "1,234", "CNY", 2, "! amount.which"},
		{"12", "1,234", "JPY", 0, "1234"},
		{"12", "1.234", "KWD", 3, "1.234"},
		{"12", "1,234", "KWD", 3, "! amount.which"},
	} {
		h := &Habits{}
		h.SeeAmount(Cell{Text: test.beside})
		a, err := h.Amount(Cell{Text: test.text}, test.currency, test.decimals)
		if got := outcome(a.Text, err); got != test.want {
			t.Errorf("%s beside %s in %s is %q, want %q", test.text, test.beside, test.currency, got, test.want)
		}
	}
	h := &Habits{Decimal: ','}
	if a, err := h.Amount(Cell{Text: "1.234"}, "CNY", 2); err != nil || a.Text != "1234" {
		t.Errorf("what somebody said does not count: %v, %v", a, err)
	}
}

func TestCurrency(t *testing.T) {
	for in, want := range map[string]string{"cny": "CNY", "RMB": "CNY", "人民币": "CNY", " ＣＮＹ ": "CNY", "US$": "USD", "港幣": "HKD", "¥": "¥", "dollars": "DOLLARS"} {
		if got := (Cell{Text: in}).Currency(); got != want {
			t.Errorf("%q is %q, want %q", in, got, want)
		}
	}
}

func TestTime(t *testing.T) {
	zone := time.FixedZone("", 8*60*60)
	for in, want := range map[string]string{
		"2026-11-01T09:30:12Z":      "2026-11-01T09:30:12Z",
		"2026-11-01T09:30:12+08:00": "2026-11-01T01:30:12Z",
		"2026-11-01 09:30:12":       "2026-11-01T01:30:12Z",
		"2026/11/1 9:30":            "2026-11-01T01:30:00Z",
		"2026-11-01 09:30:12 +0800": "2026-11-01T01:30:12Z",
		"2026-11-01 09:30:12 -0400": "2026-11-01T13:30:12Z",
		"2026-11-01 09:30:12 UTC":   "2026-11-01T09:30:12Z",
		"2026年11月1日":                "2026-10-31T16:00:00Z",
		"2026年11月1日 9时30分":          "2026-11-01T01:30:00Z",
		"2026年11月1日 下午3:05:00":      "2026-11-01T07:05:00Z",
		"2026.11.1":                 "2026-10-31T16:00:00Z",
		"20261101":                  "2026-10-31T16:00:00Z",
		"20261101093012":            "2026-11-01T01:30:12Z",
		"31/1/2026":                 "2026-01-30T16:00:00Z",
		"1/31/2026 3:05 PM":         "2026-01-31T07:05:00Z",
		"1.12.2026":                 "2026-11-30T16:00:00Z",
		"31 Jan 2026":               "2026-01-30T16:00:00Z",
		"Nov 1, 2026 9:30 AM":       "2026-11-01T01:30:00Z",
		"46327":                     "2026-10-31T16:00:00Z",
		"46327.3959722222":          "2026-11-01T01:30:12Z",
		"1/12/2026":                 "! time.which",
		"12/1/26":                   "! time.short",
		"2026/13/1":                 "! time.not",
		"2026-02-30":                "! time.not",
		"2026-11-01 25:00":          "! time.not",
		"1764547200":                "! time.not",
		"0026-11-01":                "! time.year",
		"soon":                      "! time.not",
	} {
		var h *Habits
		at, _, err := h.Time(Cell{Text: in}, zone)
		if got := outcome(at.Format(time.RFC3339), err); got != want {
			t.Errorf("%q is %q, want %q", in, got, want)
		}
	}
	h := &Habits{}
	h.SeeTime(Cell{Text: "1/31/2026"})
	if at, _, err := h.Time(Cell{Text: "1/12/2026"}, time.UTC); err != nil || at.Day() != 12 {
		t.Errorf("beside a date with its month first: %v, %v", at, err)
	}
}

// TestClockChanges: a local time that is skipped or comes twice is the first instant that
// shows as much.
func TestClockChanges(t *testing.T) {
	for _, c := range []struct{ zone, text, want string }{
		{"Europe/London", "2011-07-01T09:41:00.5+01:00", "2011-07-01T08:41:00.5Z"},
		{"Europe/London", "2011-07-01 09:41:30", "2011-07-01T08:41:30Z"},
		{"Europe/London", "2011-03-27T01:30", "2011-03-27T01:00:00Z"}, // skipped: the change itself
		{"Europe/London", "2011-10-30T01:30", "2011-10-30T00:30:00Z"}, // twice: the first
		{"America/Havana", "2011-11-13", "2011-11-13T04:00:00Z"},      // midnight twice: the first
		{"America/Sao_Paulo", "2011-10-16", "2011-10-16T03:00:00Z"},   // no midnight: 1 o'clock
		{"Pacific/Apia", "2011-12-30", "2011-12-30T10:00:00Z"},        // no such day: the next
		{"Pacific/Kiritimati", "2011-12-30", "2011-12-29T10:00:00Z"},
		{"UTC", "1900-01-01", "1900-01-01T00:00:00Z"},
	} {
		zone, err := time.LoadLocation(c.zone)
		if err != nil {
			t.Skip(err)
		}
		at, wall, err := (*Habits)(nil).Time(Cell{Text: c.text}, zone)
		if err != nil || at.Format(time.RFC3339Nano) != c.want || wall.Format(time.DateOnly) != c.text[:10] {
			t.Errorf("%s in %s is %v (%v), %v, want %s", c.text, c.zone, at, wall, err, c.want)
		}
	}
}
