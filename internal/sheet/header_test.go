package sheet

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// readWith reads a file of orders with the value of --columns.
func readWith(t *testing.T, file []byte, mapping string) ([]string, *Table) {
	t.Helper()
	var o Options
	if mapping != "" {
		var err error
		if o.Said, err = columns.ParseFlag(mapping, orderFields); err != nil {
			t.Fatal(err)
		}
	}
	return read(t, file, orderFields, o)
}

func TestHeadingWithLineBreak(t *testing.T) {
	for name, file := range map[string][]byte{
		"LF":       []byte("\"订单\n号\",total,\"placed\nat\",\"gift\nnote\"\nA1,5.00,2026-11-01,x\n"),
		"CRLF":     []byte("\"订单\r\n号\",total,\"placed \r\nat\",\"gift\r\nnote\"\r\nA1,5.00,2026-11-01,x\r\n"),
		"workbook": workbook(t, 0, 0, []any{"订单\n号", "total", "placed\r\nat", "gift\nnote"}, []any{"A1", "5.00", "2026-11-01", "x"}),
	} {
		rows, table := readWith(t, file, "")
		want := []string{"order_no=A1 total=5.00 placed_at=2026-11-01T00:00Z", "gift note"}
		if diff := cmp.Diff(want, append(rows, table.Passed.Unused...)); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}

func TestTwoColumnsForOneField(t *testing.T) {
	both := []string{"order_no=A1 total=5.00", "order_no=A2 total=6.00"}
	for _, test := range []struct {
		name, text, mapping string
		want                []string
	}{
		{"the first is empty", "order_no,订单号,total\n,A1,5.00\n,A2,6.00\n", "", both},
		{"each has some", "order_no,order_no,total\nA1,,5.00\n,A2,6.00\n", "", both},
		{"they agree", "order_no,订单号,total\nA1,A1,5.00\nA2,A2,6.00\n", "", both},
		{"a mapping prefers one", "id,number,total\n7,A1,5.00\nA2,,6.00\n", "order_no=number,order_no=id", both},
		{"a mapping picks by spelling", "order_no,total,Total\nA1,1,5.00\nA2,1,6.00\n", "total=Total", both},
		{"a layout prefers one", "order_id,order_number,order_date,order_total\n7,A1,,5.00\nA2,,,6.00\n", "", both},
		{
			"they differ in a later row", "order_no,total,Total\nA1,5.00,\nA2,6.00,7.00\n", "",
			[]string{both[0], wrongAt("1:16", "column.twice", "field", "total", "headings", "total, Total")},
		},
	} {
		rows, _ := readWith(t, []byte(test.text), test.mapping)
		if diff := cmp.Diff(test.want, rows); diff != "" {
			t.Errorf("%s:\n%s", test.name, diff)
		}
	}
}

func TestTwoDigitYears(t *testing.T) {
	for _, test := range []struct{ date, other, mapping, want string }{
		{"11/23/26", "", "dates=mdy", "2026-11-23T00:00Z"},
		{"1/2/26 3:04 PM", "", "dates=mdy", "2026-01-02T15:04Z"},
		{"1/2/26", "", "dates=dmy", "2026-02-01T00:00Z"},
		{"23.11.99", "", "dates=dmy", "1999-11-23T00:00Z"},
		{"26/11/23", "", "dates=ymd", "2026-11-23T00:00Z"},
		{"23-Nov-26", "", "", "2026-11-23T00:00Z"},
		{"1/2/26", "11/23/26", "", "2026-01-02T00:00Z"},
		{"1/2/26", "23/11/2026", "", "2026-02-01T00:00Z"},
		{"1/2/26", "", "", "time.short"},
		{"23/11/26", "", "", "time.short"},
		{"26.11.23", "", "", "time.short"},
		{"23/11/26", "", "dates=mdy", "time.not"},
	} {
		rows, _ := readWith(t, []byte("order_no,total,placed_at\nA,1,"+test.date+"\nB,1,"+test.other+"\n"), test.mapping)
		want := "order_no=A total=1 placed_at=" + test.want
		if test.want[0] == 't' {
			want = wrongAt("2:5", test.want, "text", `"`+test.date+`"`)
		}
		if rows[0] != want {
			t.Errorf("%+v: %s", test, rows[0])
		}
	}
}

func TestRefusalQuotesTheHeader(t *testing.T) {
	unknown := func(place string) string {
		return wrongAt(place, "column.header", "fields", "order_no, total", "headings", "Nr, Paid sum, Stage", "example", "order_no=…,total=…")
	}
	for _, test := range []struct{ name, text, mapping, want string }{
		{"no known heading", "Sales\nNr,\"Paid\nsum\",Stage\n1,2.00,paid\n", "", unknown("2:1")},
		{"a value is a field's name", "Nr,Paid sum,Stage\n1,2.00,refunded\n", "", unknown("1:1")},
		{"a title is a field's name", "Total,2.00\nNr,Paid sum,Stage\n1,2.00,paid\n", "", unknown("2:1")},
		{
			"a mapped column is absent", "Sales\nNr,Paid sum,Stage\n1,2.00,paid\n", "order_no=No",
			wrongAt("2:1", "column.named", "heading", `"No"`, "headings", "Nr, Paid sum, Stage"),
		},
	} {
		rows, _ := readWith(t, []byte(test.text), test.mapping)
		if diff := cmp.Diff([]string{test.want}, rows); diff != "" {
			t.Errorf("%s:\n%s", test.name, diff)
		}
	}
}
