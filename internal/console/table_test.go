package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestPastedTable(t *testing.T) {
	t.Parallel()
	const lang = explain.Lang("zh-Hans")
	owner := NewSite(t).BrowserAs(apitest.Owner)
	owner.Lang = string(lang)
	check := func(table string) Shown { return owner.Post(Root+"/several", "do", "judge", "table", table) }
	for table, want := range map[string]string{
		"o1,5,补运费\no2,abc,补差价":                              Say(lang, "fault.amount.not", "text", ""),
		"o1,5,补运费\no2,5":                                    Say(lang, "several.columns"),
		"order_no,amount,reason,customer\no1,5,补运费,a\x1bb":  Say(lang, "fault.cell.control", "text", ""),
		"order_no,amount,reason,rail_note\no1,5,补运费,a\x1bb": Say(lang, "fault.cell.control", "text", ""),

		"o1,5,补运费\no2,5,": Say(lang, "fault.cell.empty", "field", "打款原因"),
		"\no2，0，补差价":      Say(lang, "fault.amount.zero", "text", `"0"`),
	} {
		got := ErrorsOn(t, check(table))
		if !strings.Contains(got, Say(lang, "several.line", "line", 2)) || !strings.Contains(got, want) {
			t.Errorf("%q: the page says %q, want line 2 and %q", table, got, want)
		}
	}
	for table, line := range map[string]int{
		"o1,5,补运费": 1, "o1，5，补运费": 1, "o1,5，补运费": 1, "o1\t5\t补运费": 1, "\no1;5;补运费": 2,
		"订单号，金额，打款原因\no1，5，补运费":            2,
		"订单号,金额,打款原因,买家留言\no1,5,补运费,抱歉，久等": 2,
	} {
		page := check(table)
		page.Has(t, Say(lang, "several.ok"))
		page.Has(t, Say(lang, "several.line", "line", line))
		for n := range ReadDocument(t, page).Root.Descendants() {
			if n.Data == "textarea" && n.FirstChild.Data != table {
				t.Errorf("%q is rewritten as %q", table, n.FirstChild.Data)
			}
		}
	}
}
