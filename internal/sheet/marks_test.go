package sheet

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// styled is a workbook of rows, with ranges that are merged first and so keep the values that they cover.
func styled(t *testing.T, merges string, rows ...[]any) []byte {
	t.Helper()
	f := excelize.NewFile()
	defer f.Close()
	w, err := f.NewStreamWriter("Sheet1")
	for i, row := range rows {
		for j, value := range row {
			if c, ok := value.(styledCell); ok {
				id, styleErr := f.NewStyle(&c.style)
				row[j], err = excelize.Cell{StyleID: id, Value: c.value}, errors.Join(err, styleErr)
			}
		}
		err = errors.Join(err, w.SetRow(fmt.Sprint("A", i+1), row))
	}
	for merge := range strings.FieldsSeq(merges) {
		from, to, _ := strings.Cut(merge, ":")
		err = errors.Join(err, w.MergeCell(from, to))
	}
	var out bytes.Buffer
	if err := errors.Join(err, w.Flush(), f.Write(&out)); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

type styledCell struct {
	value any
	style excelize.Style
}

func TestWorkbookIsReadAsItShows(t *testing.T) {
	t.Parallel()
	head, struck := []any{"order_no", "total", "state"}, excelize.Style{Font: &excelize.Font{Strike: true}}
	for name, c := range map[string]struct {
		file []byte
		want string
	}{
		"covered values": {
			styled(t, "A2:A3 B2:B3 C2:C4", head, []any{"T1", 12, "closed"}, []any{"T9", 12, "paid"}, []any{"T2", 5}),
			"order_no=T1 total=12 state=closed|order_no=T1 state=closed|order_no=T2 total=5 state=closed",
		},
		"float noise":  {styled(t, "", head, []any{"T1", 4.9000000000009}), "order_no=T1 total=4.90"},
		"struck":       {styled(t, "", head, []any{"T1", styledCell{5, struck}}, []any{styledCell{"T2", struck}, 5}), "! 2:2|! 3:1"},
		"percent":      {styled(t, "", head, []any{"T1", styledCell{0.1, excelize.Style{NumFmt: 9}}}), "! 2:2"},
		"yuan":         {styled(t, "", head, []any{"T1", styledCell{5, excelize.Style{CustomNumFmt: new(`0.00"元"`)}}}), "order_no=T1 total=5"},
		"no result":    {styled(t, "", head, []any{"T1", excelize.Cell{Formula: "1+1"}}), "! 2:2"},
		"lower titles": {styled(t, "A1:A2 B1:B2 C1:D1", []any{"order_no", "total", "more"}, []any{nil, nil, "state", "x"}, []any{"T1", 5, "paid"}), "order_no=T1 total=5 state=paid"},
		"upper titles": {styled(t, "A1:B1 C1:C2", []any{"order", nil, "state"}, head[:2], []any{"T1", 5, "paid"}), "order_no=T1 total=5 state=paid"},
		"as text":      {[]byte("order_no,money,\n,total,state\nT1,5,paid\n"), "order_no=T1 total=5 state=paid"},
		"two blocks":   {[]byte("订单号,total,订单号,total\nT1,5,T2,5\n"), "! 1:11"},
		"named Sum": {
			[]byte("customer,order_no,total\nSum,7001,5\nTotal,T2,5\nSum,2,10\n合计,1200,10\nTotal,,10\n"),
			"order_no=7001 total=5 customer=Sum|order_no=T2 total=5 customer=Total",
		},
	} {
		rows, _ := read(t, c.file, orderFields, Options{Key: "order_no"})
		for i, row := range rows {
			if words := strings.Fields(row); words[0] == "!" {
				rows[i] = "! " + words[1]
			}
		}
		if diff := cmp.Diff(c.want, strings.Join(rows, "|")); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestOnlyALinksOwnColourIsNoMark(t *testing.T) {
	t.Parallel()
	blue, red := &excelize.Font{Color: "0000FF"}, &excelize.Font{Color: "FF0000"}
	yellow := excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"FFFF00"}}
	f := excelize.NewFile()
	defer f.Close()
	err := f.SetSheetRow("Sheet1", "A1", &[]string{"order_no", "total", "customer"})
	var want, got []string
	for i, c := range []struct {
		style  excelize.Style
		isLink bool
		fill   string
	}{
		{excelize.Style{Font: blue}, true, ""},
		{excelize.Style{Font: blue}, false, "text #0000FF"},
		{excelize.Style{Font: red}, true, "text #FF0000"},
		{excelize.Style{Font: blue, Fill: yellow}, true, "#FFFF00"},
	} {
		at := fmt.Sprint("C", i+2)
		style, styleErr := f.NewStyle(&c.style)
		err = errors.Join(err, styleErr, f.SetSheetRow("Sheet1", fmt.Sprint("A", i+2), &[]any{"T1", 5, "zhou@example.com"}), f.SetCellStyle("Sheet1", at, at, style))
		if c.isLink {
			err = errors.Join(err, f.SetCellHyperLink("Sheet1", at, "mailto:zhou@example.com", "External"))
		}
		want = append(want, c.fill)
	}
	var file bytes.Buffer
	if err := errors.Join(err, f.Write(&file)); err != nil {
		t.Fatal(err)
	}
	_, table := read(t, file.Bytes(), orderFields, Options{})
	err = table.EachRaw(func(row cell.Row) { got = append(got, row[2].Fill) })
	if diff := cmp.Diff(want, got[1:]); diff != "" || err != nil {
		t.Error(err, diff)
	}
}

func TestSecondBlockUnderASynonymOrAMapping(t *testing.T) {
	t.Parallel()
	fields := []columns.Field{{Name: "order_no", Need: true, Kind: columns.Reference, Synonyms: []string{"no"}}}
	for _, said := range []*columns.Layout{nil, {Marks: []string{"no"}, Columns: map[string][]string{"order_no": {"no"}}}} {
		rows, _ := read(t, []byte("no,no\nT1,T1\nT2,T3\n"), fields, Options{Said: said})
		if len(rows) != 2 || rows[0] != "order_no=T1" || rows[1][0] != '!' {
			t.Errorf("with %v: %q", said, rows)
		}
	}
}

func TestSharedTextsCountAgainstTheLimit(t *testing.T) {
	t.Parallel()
	rows := [][]any{{"order_no", "total"}}
	for range 20 {
		rows = append(rows, []any{strings.Repeat("x", 20_000), 5})
	}
	table, err := Open(bytes.NewReader(workbook(t, 0, 0, rows...)), Options{Fields: orderFields, MaxBytes: 100_000})
	t.Cleanup(func() { table.Close() })
	if m, _ := errors.AsType[Mistakes](err); len(m) != 1 || !errors.Is(m[0].Err, fault.New("file.unfolds")) {
		t.Error(err)
	}
}

func TestRowsEndWithTheirContext(t *testing.T) {
	t.Parallel()
	ctx, leave := context.WithCancel(t.Context())
	table, err := Open(strings.NewReader("order_no,total\nT1,5\n"), Options{Context: ctx, Fields: orderFields})
	t.Cleanup(func() { table.Close() })
	if leave(); err != nil || !errors.Is(table.Survey(), context.Canceled) {
		t.Error("the rows were read:", err)
	}
}

func TestSidesOfAnAmount(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"5.00 DR": "-5.00", "5.00Cr.": "5.00", "DR 5.00": "-5.00", "5,00 S": "-5.00", "5,00 H": "5.00", "¥(5.00)": "-5.00", "(5.00) EUR": "-5.00",
		"5 IDR": "5", "S$5": "5", "-5.00 CR": "", "5 DR CR": "",
	} {
		a, _ := (&cell.Habits{Sides: true}).Amount(cell.Cell{Text: text}, "", 2)
		if got := map[bool]string{true: "-"}[a.Negative] + a.Text; got != want {
			t.Errorf("%s is %q", text, got)
		}
	}
	if a, err := new(cell.Habits).Amount(cell.Cell{Text: "5.00 CR"}, "", 2); err == nil {
		t.Errorf("outside a statement: %+v", a)
	}
}

func TestDividedHeadingIsNotItsFirstPart(t *testing.T) {
	t.Parallel()
	fields := []columns.Field{{Name: "order_no", Need: true, Kind: columns.Reference}, {Name: "total", Need: true, Kind: columns.Amount}}
	file := styled(t, "A1:A2 B1:D1", []any{"order_no", "total"}, []any{nil, "postage", "goods", "both"}, []any{"T1", 5, 7, 12})
	table, err := Open(bytes.NewReader(file), Options{Fields: fields})
	t.Cleanup(func() { table.Close() })
	if got := columns.Headings(table.Header); err == nil || got != "order_no, postage, goods, both" {
		t.Errorf("the headings are %s: %v", got, err)
	}
	rows, _ := read(t, file, fields, Options{Said: &columns.Layout{Columns: map[string][]string{"total": {"both"}}}})
	if len(rows) != 1 || rows[0] != "order_no=T1 total=12" {
		t.Errorf("with a mapping: %q", rows)
	}
}
