package xlsx

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/report/export"
)

// written is a workbook of one column, read back.
func written(t *testing.T, kind export.Kind, most int, cells ...export.Cell) *excelize.File {
	t.Helper()
	var b bytes.Buffer
	w := &writer{to: &b, most: most}
	if err := w.Begin("payouts", []export.Column{{Name: "c", Kind: kind}}, []string{"標題"}); err != nil {
		t.Fatal(err)
	}
	for _, c := range cells {
		if err := w.Row([]export.Cell{c}); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.End(); err != nil {
		t.Fatal(err)
	}
	f, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	return f
}

// A full sheet is followed by another, with the header again; rows that stay in sight.
func TestSheets(t *testing.T) {
	var cells []export.Cell
	for n := range 7 {
		cells = append(cells, export.Cell{Text: fmt.Sprint("=", n)})
	}
	f := written(t, export.ID, 4, cells...)
	if diff := cmp.Diff([]string{"payouts", "payouts 2", "payouts 3"}, f.GetSheetList()); diff != "" {
		t.Fatal(diff)
	}
	for i, want := range [][][]string{{{"標題"}, {"=0"}, {"=1"}, {"=2"}}, {{"標題"}, {"=3"}, {"=4"}, {"=5"}}, {{"標題"}, {"=6"}}} {
		name := f.GetSheetList()[i]
		rows, err := f.GetRows(name)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, rows); diff != "" {
			t.Errorf("sheet %s: %s", name, diff)
		}
		panes, err := f.GetPanes(name)
		if err != nil || !panes.Freeze || panes.YSplit != 1 {
			t.Errorf("sheet %s: panes %+v, %v", name, panes, err)
		}
		for n := range rows {
			cell := fmt.Sprintf("A%d", n+1)
			formula, err := f.GetCellFormula(name, cell)
			kind, err2 := f.GetCellType(name, cell)
			if formula != "" || kind != excelize.CellTypeInlineString || err != nil || err2 != nil {
				t.Errorf("%s of %s is of kind %v with the formula %q; %v, %v", cell, name, kind, formula, err, err2)
			}
		}
	}
}

// What a number or a date of a spreadsheet can't hold is a text, exact.
func TestValues(t *testing.T) {
	at := func(s string) int64 {
		v, err := time.Parse(time.RFC3339Nano, s)
		if err != nil {
			t.Fatal(err)
		}
		return v.UnixNano()
	}
	money := func(minor int64, c domain.Currency) export.Cell { return export.Cell{Int: minor, Currency: c} }
	for _, tc := range []struct {
		kind   export.Kind
		cell   export.Cell
		raw    string
		number bool
		shown  string
	}{
		{export.Amount, money(123456, "CNY"), "1234.56", true, "1,234.56"},
		{export.Amount, money(-5, "CNY"), "-0.05", true, "-0.05"},
		{export.Amount, money(1234, "JPY"), "1234", true, "1,234"},
		{export.Amount, money(1234, "KWD"), "1.234", true, "1.234"},
		{export.Amount, money(999_999_999_999_999, "CNY"), "9999999999999.99", true, "9,999,999,999,999.99"},
		{export.Amount, money(math.MaxInt64, "CNY"), "92233720368547758.07", false, "92233720368547758.07"},
		{export.Integer, export.Cell{Int: 42}, "42", true, "42"},
		{export.Integer, export.Cell{Int: math.MinInt64}, "-9223372036854775808", false, "-9223372036854775808"},
		{export.Time, export.Cell{Int: at("2011-03-27T09:41:00Z")}, "", true, "2011-03-27 09:41:00"},
		{export.Time, export.Cell{Int: at("1800-01-01T00:00:00Z")}, "1800-01-01T00:00:00Z", false, "1800-01-01T00:00:00Z"},
		{export.ID, export.Cell{Text: "007"}, "007", false, "007"},
		{export.Text, export.Cell{Text: "@SUM(A1)"}, "@SUM(A1)", false, "@SUM(A1)"},
		{export.Text, export.Cell{Text: "\t=1\r\n\x00"}, "\t=1\r\n\uFFFD", false, "\t=1\r\n\uFFFD"},
		{export.Text, export.Cell{Text: "_x0041_ <&>"}, "_x0041_ <&>", false, "_x0041_ <&>"},
		{export.Text, export.Cell{None: true}, "", true, ""},
	} {
		f := written(t, tc.kind, sheetRows, tc.cell)
		raw, err := f.GetCellValue("payouts", "A2", excelize.Options{RawCellValue: true})
		if err != nil {
			t.Fatal(err)
		}
		shown, err := f.GetCellValue("payouts", "A2")
		if err != nil {
			t.Fatal(err)
		}
		kind, err := f.GetCellType("payouts", "A2")
		if err != nil {
			t.Fatal(err)
		}
		if number := kind == excelize.CellTypeUnset; tc.raw != "" && raw != tc.raw || shown != tc.shown || number != tc.number {
			t.Errorf("%+v is %q, shown as %q, a number: %v; want %q, %q, %v", tc.cell, raw, shown, number, tc.raw, tc.shown, tc.number)
		}
	}
}

// A time on a merchant's clock stays a time, and its format shows the offset.
func TestMerchantsClock(t *testing.T) {
	at := time.Date(2011, 3, 27, 23, 41, 0, 0, time.UTC)
	f := written(t, export.Time, sheetRows, export.Cell{Int: at.UnixNano(), Zone: time.FixedZone("", 8*3600)})
	raw, err := f.GetCellValue("payouts", "A2", excelize.Options{RawCellValue: true})
	if err != nil {
		t.Fatal(err)
	}
	days, err := strconv.ParseFloat(raw, 64)
	if err != nil {
		t.Fatal(err)
	}
	shown, err := excelize.ExcelDateToTime(days, false)
	if want := at.Add(8 * time.Hour); err != nil || !shown.Round(time.Second).Equal(want) {
		t.Errorf("the cell has %v, want %v; %v", shown, want, err)
	}
	id, err := f.GetCellStyle("payouts", "A2")
	if err != nil {
		t.Fatal(err)
	}
	style, err := f.GetStyle(id)
	if want := `yyyy-mm-dd hh:mm:ss "+08:00"`; err != nil || style.CustomNumFmt == nil || *style.CustomNumFmt != want {
		t.Errorf("its format is %+v, want %s; %v", style, want, err)
	}
}

// A text that no cell can hold says how much of it is missing.
func TestLongText(t *testing.T) {
	for _, unit := range []string{"a", "賠", "😀"} {
		f := written(t, export.JSON, sheetRows, export.Cell{Text: strings.Repeat(unit, 40_000)}, export.Cell{Text: strings.Repeat("b", cellUnits)})
		long, err := f.GetCellValue("payouts", "A2")
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasPrefix(long, unit+unit) || !strings.HasSuffix(long, "characters left out)") {
			t.Errorf("40,000 %s end with %q", unit, long[len(long)-80:])
		}
		if whole, _ := f.GetCellValue("payouts", "A3"); len(whole) != cellUnits {
			t.Errorf("a text that just fits has %d bytes", len(whole))
		}
	}
}

// The sheets are in temporary files meanwhile, which go also if the export fails.
func TestTemporaryFiles(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	var b bytes.Buffer
	w := &writer{to: &b, most: sheetRows}
	if err := w.Begin("payouts", []export.Column{{Name: "c", Kind: export.JSON}}, []string{"c"}); err != nil {
		t.Fatal(err)
	}
	text := strings.Repeat("x", 30_000)
	for range 1_500 { // 45 MB
		if err := w.Row([]export.Cell{{Text: text}}); err != nil {
			t.Fatal(err)
		}
	}
	files, err := os.ReadDir(os.TempDir())
	if err != nil || len(files) == 0 {
		t.Fatalf("%d temporary files: is all of it in memory? %v", len(files), err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if files, _ := os.ReadDir(os.TempDir()); len(files) != 0 {
		t.Errorf("%d temporary files are left", len(files))
	}
	if err := w.Close(); err != nil {
		t.Errorf("closed twice: %v", err)
	}
}
