package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"

	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// fields are what the tests ask tables for: of orders, and of statements.
var (
	orderFields = []columns.Field{
		{Name: "order_no", Need: true, Kind: columns.Reference, Headings: []string{"order no.", "订单号"}},
		{Name: "total", Need: true, Kind: columns.Amount, Headings: []string{"订单金额"}},
		{Name: "currency", Headings: []string{"币种"}},
		{Name: "customer"},
		{Name: "state", Headings: []string{"status"}},
		{Name: "cancelled_at", Kind: columns.Time},
		{Name: "refunded", Kind: columns.Amount},
		{Name: "placed_at", Kind: columns.Time},
		{Name: "completed_at", Kind: columns.Time},
	}
	statementFields = []columns.Field{
		{Name: "reference", Need: true, Kind: columns.Reference},
		{Name: "outcome", Need: true},
		{Name: "amount", Need: true, Kind: columns.Amount},
		{Name: "out", Kind: columns.Amount},
		{Name: "in", Kind: columns.Amount},
		{Name: "direction"},
		{Name: "kind"},
		{Name: "status"},
		{Name: "currency"},
		{Name: "rail_id"},
		{Name: "settled_at", Kind: columns.Time},
	}
)

// read tells the rows of a file, each as what its fields say, and the mistakes.
func read(t *testing.T, file []byte, fields []columns.Field, o Options) (rows []string, table *Table) {
	t.Helper()
	o.Fields, o.Layouts = fields, columns.BuiltIn()
	table, err := Open(bytes.NewReader(file), o)
	t.Cleanup(func() {
		if err := table.Close(); err != nil {
			t.Error(err)
		}
	})
	wrong := func(m Mistake) { rows = append(rows, fmt.Sprintf("! %d:%d %v", m.Line, m.Col, m.Err)) }
	var faults Mistakes
	if errors.As(err, &faults) {
		for _, m := range faults {
			wrong(m)
		}
		return rows, table
	}
	if err == nil {
		err = table.Survey()
	}
	if err != nil {
		t.Fatal(err)
	}
	zone, err := table.Zone(time.UTC)
	if err != nil {
		t.Fatal(err)
	}
	if err := table.Each(func(r *Row) error {
		var said []string
		for _, f := range fields {
			if !table.Has(f.Name) || r.Text(f.Name) == "" {
				continue
			}
			text, err := r.Text(f.Name), error(nil)
			switch f.Kind {
			case columns.Reference:
				text, err = r.Reference(f.Name)
			case columns.Amount:
				a, wrong := r.Amount(f.Name, "", 2)
				if text, err = a.Text, wrong; a.Negative {
					text = "-" + text
				}
			case columns.Time:
				at, _, wrong := r.Time(f.Name, zone)
				text, err = at.Format("2006-01-02T15:04Z"), wrong
			}
			if err != nil {
				wrong(r.Wrong(f.Name, err))
				return nil
			}
			said = append(said, f.Name+"="+text)
		}
		rows = append(rows, strings.Join(said, " "))
		return nil
	}, wrong); err != nil {
		t.Fatal(err)
	}
	return rows, table
}

// TestLayouts: a file of each marketplace and service, in its own layout and encoding, is
// read without a word about it. NAME.want has what its rows say, and what was passed over.
func TestLayouts(t *testing.T) {
	names, err := filepath.Glob("testdata/*.want")
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, want := range names {
		name := strings.TrimSuffix(want, ".want")
		t.Run(filepath.Base(name), func(t *testing.T) {
			file, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			expected, err := os.ReadFile(want)
			if err != nil {
				t.Fatal(err)
			}
			if strings.Contains(name, "-gbk") { // kept in UTF-8, so that people can read them here
				if file, err = simplifiedchinese.GB18030.NewEncoder().Bytes(file); err != nil {
					t.Fatal(err)
				}
			}
			fields := orderFields
			if strings.HasPrefix(filepath.Base(name), "statement") {
				fields = statementFields
			}
			rows, table := read(t, file, fields, Options{Encoding: "gb18030"})
			layout := "none"
			if table.Layout != nil {
				layout = table.Layout.Name
			}
			p := table.Passed
			got := append([]string{fmt.Sprintf("%s: %d titles, %d totals, %d remarks, %d columns not used", layout, p.Titles, p.Totals, p.Remarks, len(p.Unused))}, rows...)
			if diff := cmp.Diff(strings.Split(strings.TrimSpace(string(expected)), "\n"), got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func inCode(t *testing.T, encode func([]byte) ([]byte, error), text string) []byte {
	t.Helper()
	out, err := encode([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// workbook is the table as a workbook, some rows and columns from its corner.
func workbook(t *testing.T, down, right int, rows ...[]any) []byte {
	t.Helper()
	f := excelize.NewFile()
	defer f.Close()
	for i, row := range rows {
		at, err := excelize.CoordinatesToCellName(1+right, 1+down+i)
		if err == nil {
			err = f.SetSheetRow("Sheet1", at, &row)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var b bytes.Buffer
	if err := f.Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// TestSavedAgain: a table is the same, however it was saved.
func TestSavedAgain(t *testing.T) {
	const plain = "order_no,customer,total,placed_at\n0017,陳大文,\"1,288.50\",2026-11-01 09:30\n0018,林芳,12.30,2026-11-02\n"
	want := []string{
		"order_no=0017 total=1288.50 customer=陳大文 placed_at=2026-11-01T09:30Z",
		"order_no=0018 total=12.30 customer=林芳 placed_at=2026-11-02T00:00Z",
	}
	utf16 := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes
	day := time.Date(2026, 11, 1, 9, 30, 0, 0, time.UTC)
	for name, file := range map[string][]byte{
		"plain":                  []byte(plain),
		"mark of UTF-8":          []byte("\ufeff" + plain),
		"line ends of Windows":   []byte(strings.ReplaceAll(plain, "\n", "\r\n")),
		"line ends of old Macs":  []byte(strings.ReplaceAll(plain, "\n", "\r")),
		"UTF-16":                 inCode(t, utf16, plain),
		"Big5":                   inCode(t, traditionalchinese.Big5.NewEncoder().Bytes, plain),
		"tabs":                   []byte("order_no\tcustomer\ttotal\tplaced_at\n0017\t陳大文\t1,288.50\t2026/11/1 9:30\n0018\t林芳\t12.30\t2026/11/2\n"),
		"decimal commas":         []byte("order_no;customer;total;placed_at\n0017;陳大文;1.288,50;01.11.2026 09:30\n0018;林芳;12,30;02.11.2026\n"),
		"a line that names it":   []byte("sep=;\norder_no;customer;total;placed_at\n0017;陳大文;1288.50;2026-11-01T09:30:00Z\n0018;林芳;12.30;20261102\n"),
		"titles, sums, empty":    []byte("Orders of November,,,,\n,,,,\nOrder No.,Customer,TOTAL,placed at,\n0017,陳大文,1288.50,2026-11-01 09:30,\n,,,,\n0018,林芳,12.30,2026-11-02,\nTotal,,1300.80,,\n"),
		"guards":                 []byte("order_no,customer,total,placed_at,note\n\"=\"\"0017\"\"\",`陳大文,`1288.50,`2026-11-01 09:30:00,x\n'0018\t,林芳\t,12.30\t,2026-11-02\t,\n"),
		"columns in other order": []byte("placed_at,total,customer,order_no\n2026-11-01 09:30,¥1288.50,陳大文,0017\n2026-11-02,12.3000,林芳,0018\n"),
		"workbook":               workbook(t, 0, 0, []any{"order_no", "customer", "total", "placed_at"}, []any{"0017", "陳大文", 1288.5, day}, []any{"0018", "林芳", 12.30, "2026-11-02"}),
		"workbook, off corner":   workbook(t, 2, 1, []any{"order_no", "customer", "total", "placed_at"}, []any{"0017", "陳大文", 1288.5, day}, []any{"0018", "林芳", 12.30, "2026-11-02"}),
	} {
		t.Run(name, func(t *testing.T) {
			rows, _ := read(t, file, orderFields, Options{Encoding: "big5"})
			for i := range rows {
				rows[i] = strings.ReplaceAll(strings.ReplaceAll(rows[i], "1288.5 ", "1288.50 "), "12.3 ", "12.30 ")
			}
			if diff := cmp.Diff(want, rows); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// wrongAt is the line that read returns for a fault at LINE:COL.
func wrongAt(place, code string, pairs ...string) string {
	return fmt.Sprintf("! %s %v", place, fault.New(code, pairs...))
}

// TestTold: what can't be read, or was damaged, is told at its place with what to do.
func TestTold(t *testing.T) {
	for _, test := range []struct{ name, text, want string }{
		{"a comma that moved the cells", "order_no,total,customer\n1,1,000.00,\n", wrongAt("2:1", "text.width", "row", "4", "header", "3")},
		{"a column is missing", "order_no,amount\n1,2\n", wrongAt("1:1", "column.missing", "field", "total", "headings", "order_no, amount")},
		{"no header", "1,2\n3,4\n", wrongAt("1:1", "column.header", "fields", "order_no, total", "headings", "", "example", "order_no=…,total=…")},
		{"a column twice", "order_no,total,Total\n1,2,3\n", wrongAt("1:16", "column.twice", "field", "total", "headings", "total, Total")},
		{"a shortened number", "order_no,total\n2.31201E+18,12.30\n", wrongAt("2:1", "cell.shortened", "text", "2.31201E+18")},
		{"a lost letter", "order_no,total,customer\n1,12.30,Z\ufffd\n", wrongAt("2:9", "text.lost")},
		{"another encoding", "order_no,total,customer,note\n2,12.30,M\xfcller,Zoë José André\n", wrongAt("2:9", "text.broken", "name", "utf-8")},
		{"an open quote", "order_no,total\n1,\"12.30\n", wrongAt("2:3", "text.quote")},
		{"nothing", "\n\n", wrongAt("1:1", "file.empty")},
	} {
		rows, _ := read(t, []byte(test.text), orderFields, Options{})
		if diff := cmp.Diff([]string{test.want}, rows); diff != "" {
			t.Errorf("%s:\n%s", test.name, diff)
		}
	}
}

// TestSaid: what somebody says of the columns goes before all.
func TestSaid(t *testing.T) {
	said, err := columns.ParseFlag(`order_no=单号,total="实付, 元",currency==CNY,decimal=comma,dates=mdy`, orderFields)
	if err != nil {
		t.Fatal(err)
	}
	text := "单号,\"实付, 元\",total,placed_at\nA1,\"1,234\",9,1/12/2026\n"
	rows, table := read(t, []byte(text), orderFields, Options{Said: said})
	if diff := cmp.Diff([]string{"order_no=A1 total=1.234 currency=CNY placed_at=2026-01-12T00:00Z"}, rows); diff != "" || len(table.Passed.Unused) != 1 {
		t.Errorf("%v not used\n%s", table.Passed.Unused, diff)
	}
	rows, _ = read(t, []byte("单号,total\nA1,2\n"), orderFields, Options{Said: said})
	if len(rows) != 1 || !strings.Contains(rows[0], fault.New("column.named", "heading", `"实付, 元"`, "headings", "单号, total").Error()) {
		t.Errorf("%q", rows)
	}
}

func TestTableThatIsValidInTwoEncodings(t *testing.T) {
	t.Parallel()
	file := inCode(t, simplifiedchinese.GBK.NewEncoder().Bytes, "order_no,total,customer\n1,2,郑伟\n")
	rows, _ := read(t, file, orderFields, Options{Encoding: "gb18030"})
	if diff := cmp.Diff([]string{wrongAt("1:1", "text.either", "name", "gb18030")}, rows); diff != "" {
		t.Error(diff)
	}
}

func TestMostRows(t *testing.T) {
	rows, _ := read(t, []byte("order_no,total\n1,2\n2,3\n3,4\n"), orderFields, Options{MaxRows: 2})
	if len(rows) != 3 || rows[2] != wrongAt("4:1", "file.rows", "most", "2") {
		t.Errorf("%q", rows)
	}
	if rows, _ := read(t, []byte("order_no,total\n1,2\n"), orderFields, Options{MaxBytes: 5}); len(rows) != 1 || !strings.Contains(rows[0], fault.New("file.large", "most", "5 bytes").Error()) {
		t.Errorf("%q", rows)
	}
}
