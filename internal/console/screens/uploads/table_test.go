package uploads

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestPastedTable(t *testing.T) {
	t.Parallel()
	const lang = explain.Lang("zh-Hans")
	owner := consoletest.NewSite(t).BrowserAs(apitest.Owner)
	owner.Lang = string(lang)
	check := func(table string) consoletest.Shown {
		return owner.Post(shell.Root+"/several", "do", "judge", "table", table)
	}
	for table, want := range map[string]string{
		"o1,5,补运费\no2,abc,补差价":                              display.Say(lang, "fault.amount.not", "text", ""),
		"o1,5,补运费\no2,5":                                    display.Say(lang, "several.columns"),
		"order_no,amount,reason,customer\no1,5,补运费,a\x1bb":  display.Say(lang, "fault.cell.control", "text", ""),
		"order_no,amount,reason,rail_note\no1,5,补运费,a\x1bb": display.Say(lang, "fault.cell.control", "text", ""),

		"o1,5,补运费\no2,5,": display.Say(lang, "fault.cell.empty", "field", "打款原因"),
		"\no2，0，补差价":      display.Say(lang, "fault.amount.zero", "text", `"0"`),
	} {
		got := consoletest.ErrorsOn(t, check(table))
		if !strings.Contains(got, display.Say(lang, "several.line", "line", 2)) || !strings.Contains(got, want) {
			t.Errorf("%q: the page says %q, want line 2 and %q", table, got, want)
		}
	}
	for table, line := range map[string]int{
		"o1,5,补运费": 1, "o1，5，补运费": 1, "o1,5，补运费": 1, "o1\t5\t补运费": 1, "\no1;5;补运费": 2,
		"订单号，金额，打款原因\no1，5，补运费":            2,
		"订单号,金额,打款原因,买家留言\no1,5,补运费,抱歉，久等": 2,
	} {
		page := check(table)
		page.Has(t, display.Say(lang, "several.ok"))
		page.Has(t, display.Say(lang, "several.line", "line", line))
		for n := range consoletest.ReadDocument(t, page).Root.Descendants() {
			if n.Data == "textarea" && n.FirstChild.Data != table {
				t.Errorf("%q is rewritten as %q", table, n.FirstChild.Data)
			}
		}
	}
}
