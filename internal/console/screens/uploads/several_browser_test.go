//go:build long

package uploads

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// shopsBatch writes an invented list of payouts, and returns its path.
func shopsBatch(s *consoletest.ClearingSite) string {
	book := excelize.NewFile()
	defer book.Close()
	for i, line := range []string{
		"小满家居 1月第一周待返款",
		"序号,订单编号,返款金额,缘由,户名,银行卡号,店长意见,备注",
		"1,b1,8,退差价,王芳,6200000000000013,同意,",
		"2,b2,15,少发,李娜,6200000000000021,同意,",
		"3,b3,5,运费,张伟,6200000000000039,同意,先别打，等退货到仓",
		"4,b4,10,运费,刘洋,6200000000000047,再看看,",
		"5,b5,6,运费,陈静,6200000000000054,同意,",
		"6,b6,7,运费,赵磊,6200000000000062,同意,老客户",
		"以下已打款",
		"7,b7,9,运费,周敏,6200000000000070,同意,",
		"合计,,60",
	} {
		s.Must(nil, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), new(strings.Split(line, ","))))
	}
	s.Must(nil, book.AddComment("Sheet1", excelize.Comment{Cell: "C7", Text: "客户要改卡号"}))
	path := filepath.Join(s.T.TempDir(), "待返款.xlsx")
	s.Must(nil, book.SaveAs(path))
	return path
}

func TestShopsOwnBatchInBrowser(t *testing.T) {
	s := consoletest.NewClearingSite(t)
	for i := range 7 {
		s.AddOrderWithoutAccount(fmt.Sprint("b", i+1), fmt.Sprint("buyer", i))
	}
	wang := consoletest.NewSmallPhone(consoletest.NewChrome(t, s.Site), "wang")
	choose := func(name, value string) { wang.Run(chromedp.SetValue(chromedp.CSS("#f-"+name), value)) }
	upload := func() {
		wang.Open(shell.Root + "/several")
		wang.Run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{shopsBatch(s)}))
		wang.Press("button[value=judge]")
	}
	ticked := func(want string) {
		t.Helper()
		if got := consoletest.Ask[string](wang.Tab, `[...document.querySelectorAll('[name=tick]:checked')].map((c) => c.parentNode.textContent).join(' ')`); got != want {
			t.Fatalf("%q are ticked, want %q", got, want)
		}
	}
	upload()
	wang.Sees("未找到打款金额对应的列")
	wang.Sound("batch-columns")
	choose("column_2", "amount")
	choose("column_3", "reason")
	wang.Press("button[value=judge]")
	wang.Sees("“店长意见”中，哪些值表示该行现在需要打款？")
	wang.Sound("batch-questions")
	wang.Run(consoletest.Click(`[value="pay=店长意见:同意"]`))
	choose(reasonPrefix+shell.HashOf("少发"), "reason:少发=other")
	choose(linePrefix+shell.HashOf("9 以下已打款"), lineHoldsBelow)
	wang.Press("button[value=judge]")
	ticked("b1 b2")
	for _, words := range []string{"小满家居 1月第一周待返款", "备注：“先别打，等退货到仓”", "C7 的批注：“客户要改卡号”", "已跳过：“店长意见”为“再看看”"} {
		wang.Sees(words)
	}
	wang.Sound("batch-preview")
	wang.Turn(consoletest.Look{Width: consoletest.Desk, Lang: "zh-Hans", Dark: false, Script: true})
	wang.Sound("batch-preview")
	wang.Run(consoletest.Click("#line-8 [name=tick]"))
	wang.Press("button[value=ask]")
	wang.Sees("申请打款 3 笔，合计 ¥30.00")
	wang.Press("button[value=ask]")
	if got, want := batchPayouts(s.FormSite.Site), []string{"b1 8.00 price_difference", "b2 15.00 other", "b6 7.00 shipping"}; !slices.Equal(got, want) {
		t.Fatalf("requested %q, want %q", got, want)
	}

	upload()
	wang.Sees("已沿用上次相同表头的选择")
	wang.Sees("还有 1 项需要确认")
	choose(linePrefix+shell.HashOf("9 以下已打款"), lineHoldsBelow)
	wang.Press("button[value=judge]")
	ticked("")
}
