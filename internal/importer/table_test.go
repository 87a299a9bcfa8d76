package importer

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/text/texts"
)

func openFile(name string, form Form) (*Table, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	return Open(file, form, Options{Name: name, Say: texts.In("en").Say})
}

// checked validates a file of so many rows, and returns how many were read in its longest pass.
func checked(t *testing.T, header string, rows int, row func(i int) string) (_ *Orders, read int, err error) {
	t.Helper()
	var text strings.Builder
	text.WriteString(header + "\n")
	for i := range rows {
		text.WriteString(row(i) + "\n")
	}
	in, err := Open(strings.NewReader(text.String()), OrderForm, Options{Say: texts.In("en").Say, Progress: func(rows, _ int) { read = max(read, rows) }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { in.Close() })
	r := &Orders{in: in, Zone: time.UTC, Currency: "CNY"}
	err = r.check()
	return r, read, err
}

func TestValidationStopsAtTheLimit(t *testing.T) {
	for name, row := range map[string]func(int) string{
		"bad cells":        func(i int) string { return fmt.Sprintf("o%d,much", i) },
		"torn rows":        func(i int) string { return fmt.Sprintf("o%d,1.00,x,y", i) },
		"one order":        func(int) string { return "o1,1.00" },
		"orders in cycles": func(i int) string { return fmt.Sprintf("o%d,1.00", i%700) },
	} {
		_, read, err := checked(t, "order_no,total", 10_000, row)
		got, ok := errors.AsType[*FileError](err)
		if !ok || len(got.Mistakes)+got.More < maxMistakes || !got.Stopped || read > 3_000 {
			t.Errorf("%s: %+v after %d rows, want a stop at %d errors", name, got, read, maxMistakes)
		}
	}
}

// The first rows leave open how the file is written, or mislead, and its last row decides.
func TestLastRowDecidesHowAllAreRead(t *testing.T) {
	const rows = 1_500
	for _, tc := range []struct {
		name, first, others, last string
		total                     int64 // of the second order; 0 if the file is refused
		month                     time.Month
	}{
		{"day first", "1.00,3/4/2026", "1.00,3/4/2026", "1.00,25/4/2026", 100, time.April},
		{"month first", "1.00,3/4/2026", "1.00,3/4/2026", "1.00,4/25/2026", 100, time.March},
		{"undecided", "1.00,3/4/2026", "1.00,3/4/2026", "1.00,3/4/2026", 0, 0},
		{"thousands", "1.234,2026-03-04", "1.234,2026-03-04", `"1,50",2026-03-04`, 123_400, time.March},
		{"both decimal marks", `"1,50",2026-03-04`, "1.234,2026-03-04", "1.50,2026-03-04", 0, 0},
		{"both date orders", "1.00,25/4/2026", "1.00,3/4/2026", "1.00,4/25/2026", 0, 0},
	} {
		r, _, err := checked(t, "order_no,total,placed_at", rows, func(i int) string {
			return fmt.Sprintf("o%d,%s", i, cmp.Or(map[int]string{0: tc.first, rows - 1: tc.last}[i], tc.others))
		})
		if _, refused := errors.AsType[*FileError](err); refused != (tc.total == 0) {
			t.Errorf("%s: %v", tc.name, err)
		} else if refused {
			continue
		} else if o := fileOrders(t, r); r.Count != rows || o[1].Total.Minor != tc.total || o[1].PlacedAt.Month() != tc.month {
			t.Errorf("%s: %d orders, the second %+v", tc.name, r.Count, o[1])
		}
	}
}

func sayKey(key string, pairs ...any) string {
	for i := 1; i < len(pairs); i += 2 {
		key += fmt.Sprint(" ", pairs[i])
	}
	return key
}
