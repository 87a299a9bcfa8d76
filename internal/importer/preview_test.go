package importer

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/sheet/columns"
)

func opened(t *testing.T, file string, form Form, o Options) *Table {
	t.Helper()
	o.Say = sayKey
	in, err := Open(strings.NewReader(file), form, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { in.Close() })
	return in
}

func TestPreviewOfCells(t *testing.T) {
	mapping := &columns.Layout{Zone: "Asia/Shanghai", Fixed: map[string]string{"currency": "rmb"}}
	file := "订单编号,实付金额,state,placed_at,customer\n1004571.0,-8,已完成,2026-03-01 10:00,\n" + strings.Repeat("B,1,,,\n", previewRows)
	cells, err := opened(t, file, OrderForm, Options{Mapping: mapping}).Preview(time.UTC, "USD")
	var got []string
	for _, c := range cells[:6] {
		got = append(got, c.Column+"|"+c.Field+"|"+c.Taken)
	}
	want := []string{
		"订单编号|order_no|1004571", "实付金额|total|-8.00 CNY", "|currency|CNY", "state|state|已完成", "placed_at|placed_at|2026-03-01T10:00:00+08:00", "订单编号|order_no|B",
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil || cells[len(cells)-1].Row != previewRows {
		t.Error(err, len(cells), diff)
	}
}

func TestNotes(t *testing.T) {
	for file, want := range map[string]string{
		"order_no,total\nA,8\n":                                   "",
		"Orders of March\norder_no,total,x\nA,8,\n合计,8,\n":        "passed.titles 1|passed.totals 1|passed.columns 1 x",
		"order_no,total,a,b,c,d,e,f,g,h,i\nA,8,,,,,,,,,\n":        "passed.columns 9 a, b, c, d, e, f, g, h, …",
		"Name,Email,Financial Status,Total,Currency\nA,,,8,CNY\n": "passed.layout Shopify: orders",
	} {
		r, err := checkedOrders(t, file, Options{Mapping: &columns.Layout{}, Lang: "en"})
		if err != nil {
			t.Fatal(err)
		}
		notes := r.in.Notes()
		for part := range strings.SplitSeq(want, "|") {
			if len(notes) != min(1, len(want)) || !strings.Contains(strings.Join(notes, " "), part) {
				t.Errorf("%shas the notes %q, want %s", file, notes, part)
			}
		}
	}
	in := opened(t, "order_no,total\no1,3\n", OrderForm, Options{})
	in.Passed.Hidden, in.Passed.Sheets = 2, []string{"old"}
	if diff := cmp.Diff([]string{"passed.sheets old", "passed.hidden 2"}, in.Notes()); diff != "" {
		t.Error(diff)
	}
}

func TestDetectedMapping(t *testing.T) {
	own := opened(t, "订单编号,实付金额\n", OrderForm, Options{}).DetectedMapping()
	if diff := cmp.Diff([]string{"订单编号", "实付金额"}, own.Marks); diff != "" || own.Columns["total"][0] != "实付金额" {
		t.Error(own, diff)
	}
	jd := opened(t, "订单号,京东价,订单金额,应付金额\n", OrderForm, Options{}).DetectedMapping()
	if len(jd.Marks) != 4 || jd.Rows != columns.Same || jd.Fixed["currency"] != "CNY" {
		t.Errorf("got %+v", jd)
	}
	if unknown := opened(t, "a,b\n", OrderForm, Options{}).DetectedMapping(); len(unknown.Columns) > 0 {
		t.Errorf("got %+v", unknown)
	}
}

func TestHold(t *testing.T) {
	form := Form{Fields: []columns.Field{{Name: "a", Need: true}, {Name: "b"}}, Most: 2, Among: 9, Hint: "hint"}
	wanted := func(r Row) bool { return r.Text("b") != "other" }
	for _, test := range []struct {
		file   string
		none   bool
		rows   int
		errors string
	}{
		{"a,b\n1,\n2,other\n3,\n", false, 2, ""},
		{"a,b\n1,\n2,\n3,\n", false, 0, "fault.file.rows"},
		{"a,b\n", false, 0, "fault.file.norows"},
		{"a,b\n", true, 0, ""},
		{"a,b\n1,2,3\n", false, 0, "fault.text.width"},
		{"x,y\n1,2\n", false, 0, "fault.column.header fault.hint"},
		{"b,y\n1,2\n", false, 0, "fault.column.missing"},
	} {
		in := opened(t, test.file, form, Options{})
		rows, err := in.Hold(test.none, wanted)
		var keys []string
		for _, m := range in.Mistakes.First {
			keys = append(keys, strings.Fields(m.What)[0])
		}
		if err != nil || len(rows) != test.rows || strings.Join(keys, " ") != test.errors {
			t.Errorf("%sgives %d rows and %q: %v", test.file, len(rows), keys, err)
		}
	}
}

func TestSavedMappings(t *testing.T) {
	folder := t.TempDir()
	mapping := columns.Layout{Name: "mine", For: columns.Orders, Columns: map[string][]string{"order_no": {"Nr"}}}
	err := errors.Join(os.WriteFile(filepath.Join(folder, "mine.yaml"), mapping.Format(), 0o600), os.WriteFile(filepath.Join(folder, "notes.txt"), []byte("{"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	if all, err := SavedMappings(folder); err != nil || len(all) != 1 || all[0].Name != "mine" {
		t.Errorf("got %v, %v", all, err)
	}
	if all, err := SavedMappings(filepath.Join(folder, "none")); err != nil || all != nil {
		t.Errorf("a missing folder gives %v, %v", all, err)
	}
}

func TestFormNames(t *testing.T) {
	if got := OrderForm.Names(); !strings.HasPrefix(got, "order_no, total\n  optional: currency, ") {
		t.Errorf("got %q", got)
	}
}

func TestShortAmount(t *testing.T) {
	for amount, want := range map[string]string{"3.00": "3", "3.50": "3.5", "300": "300"} {
		if got := ShortAmount(amount); got != want {
			t.Errorf("%s gives %s", amount, got)
		}
	}
}
