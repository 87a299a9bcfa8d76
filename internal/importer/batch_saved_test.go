package importer

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/sheet/columns"
)

func TestSavedMappingPassesOverNoColumnOfRemarks(t *testing.T) {
	t.Parallel()
	saved, err := columns.Parse("mine", (&columns.Layout{
		Name: "mine", For: columns.Payouts, Columns: map[string][]string{"amount": {"金额"}},
		Ignored: []string{"客服", "备注", "打款日期"}, Remarks: []string{"打款日期"},
	}).Format())
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		heading, cell string
		mapping       *columns.Layout
		asks          bool
	}{
		{"客服", "A-17", saved, false},
		{"客服", "小周", saved, true}, // which an answer of 0.12.0 has not seen
		{"备注", "无", saved, false},
		{"备注", "不要打", saved, true},
		{"打款日期", "1月3日", saved, true},
		{"备注", "老客", &columns.Layout{Ignored: []string{"备注"}}, false},
		{"内部备注", "不要打", &columns.Layout{Name: "mine", Columns: map[string][]string{"internal_note": {"内部备注"}}}, true},
	} {
		_, told, asks := outcomeOf(t, []byte("订单号,金额,原因,"+c.heading+"\na1,3,运费,"+c.cell), Options{Mapping: c.mapping})
		if asks != c.asks || !strings.Contains(told, c.cell) && c.cell != "无" {
			t.Errorf("%s %s: asks %v, and says %s", c.heading, c.cell, asks, told)
		}
	}
}
