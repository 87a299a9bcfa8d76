package columns

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestFormat: a mapping that is written is read as the same one; so are those that are
// built in.
func TestFormat(t *testing.T) {
	own := &Layout{
		Name: "shop", Title: `Orders of "our" shop: all`, For: Orders, Marks: []string{"单号", "#"}, Rows: Add, Zone: "Asia/Shanghai", Dates: DayFirst, Decimal: Comma,
		Columns: map[string][]string{"order_no": {"单号"}, "total": {"实付", "a, b", "a\nb"}}, Fixed: map[string]string{"currency": "CNY"}, Ends: []string{"合计"},
		Pay: []string{"审核:同意"}, Seen: []string{"审核:0a1b2c3d"}, Reasons: map[string]string{"a: b": Skip},
	}
	bare := New()
	bare.Name, bare.For = "bare", Payouts
	for _, l := range append(BuiltIn(), own, bare) {
		again, err := Parse(l.Name, l.Format())
		if diff := cmp.Diff(l, again); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", l.Name, err, diff)
		}
	}
}

// TestBuiltIn: each layout can be told from the others, and says what its verb needs.
func TestBuiltIn(t *testing.T) {
	needs := map[string][]string{Orders: {"order_no", "total"}, Statement: {"reference", "settled_at"}}
	for i, l := range BuiltIn() {
		if len(l.Marks) < 2 || l.Title == "" {
			t.Errorf("%s: marks %q, title %q", l.Name, l.Marks, l.Title)
		}
		for _, field := range needs[l.For] {
			if len(l.Columns[field]) == 0 {
				t.Errorf("%s does not say %s", l.Name, field)
			}
		}
		for _, other := range BuiltIn()[:i] {
			if cmp.Equal(l.Marks, other.Marks) {
				t.Errorf("%s and %s have the same marks", l.Name, other.Name)
			}
		}
	}
}

func TestMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"name: a\nfor: coffee\ncolumns: {x: y}\n": "m.yaml:2:6: for:",
		"name: a\nfor: orders\n":                  "m.yaml:1:1:",
		"name: a\nforms: orders\n":                "m.yaml:2:1:",
	} {
		if _, err := Parse("m.yaml", []byte(text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
	known := []Field{{Name: "order_no"}, {Name: "total"}}
	for text, want := range map[string]string{
		"order_no":             "FIELD=HEADING",
		"number=单号":            "order_no, total",
		"order_no=a,dates=ydm": "dmy, mdy",
	} {
		if _, err := ParseFlag(text, known); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

func TestFold(t *testing.T) {
	for heading, want := range map[string]string{
		"Order No.": "orderno", "order_no": "orderno", "ORDER-NO": "orderno", "收入金额（+元）": "收入金额(+元)", " 订单付款时间 ": "订单付款时间",
		"客戶賬號": "客戶帳號",
	} {
		if got := Fold(heading); got != want {
			t.Errorf("%q is %q, want %q", heading, got, want)
		}
	}
}
