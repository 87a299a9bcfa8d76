//go:build long

package uploads

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// shopsWorkbook writes an invented register with a sheet for each month, and returns its path.
func shopsWorkbook(s *consoletest.ClearingSite) string {
	const header = "序号,登记日期,旺旺号,订单编号,宝贝,买家实付,问题,返款金额,返款方式,财务处理,经手客服,备注"
	book := excelize.NewFile()
	defer book.Close()
	for _, sheet := range [][]string{{
		"11月", "小满家居 11月售后返款登记", header,
		"1,,tb_晴天,4100000000000000001,陶瓷杯,59,杯口磕了一点,8,支付宝,转好了,小周,王芳 杭州市文三路12号",
		"2,11.5,阿木木,4100000000000000002,桌布,128,色差,15元,微信红包,转好了,小周,",
		"3,双十一当天,lily88,4100000000000000003,抱枕,89,快递太慢,5,微信红包,,阿玲,和上一单一起转",
		"4,11月18日,老K,4100000000000000004,地垫,45,少发,10,支付宝,等客户给账号,阿玲,",
		"合计,,,,,,,38",
	}, {
		"12月", "小满家居 12月售后返款登记", header,
		"1,2026/12/2,momo,4100000000000000005,花瓶,168,破损,30,支付宝,转好了,小周,",
		"2,2026/12/9,橙子,4100000000000000006,香薰,79,味道不喜欢,6.6,微信红包,还没转,小周,",
		"3,2026/12/20,大海,4100000000000000007,收纳盒,39,保价,4,支付宝,,阿玲,",
		"4,2026/12/21,七七,4100000000000000008,挂钟,139,划痕,20,支付宝,店长已同意,阿玲,",
	}, {"填表说明", "20元以上先问店长"}} {
		s.Must(book.NewSheet(sheet[0]))
		for i, line := range sheet[1:] {
			s.Must(nil, book.SetSheetRow(sheet[0], fmt.Sprint("A", i+1), new(strings.Split(line, ","))))
		}
	}
	s.Must(nil, book.SetCellValue("11月", "B3", time.Date(2026, 11, 3, 0, 0, 0, 0, time.UTC)))
	s.Must(nil, book.MergeCell("11月", "J4", "J5"))
	path := filepath.Join(s.T.TempDir(), "售后返款登记.xlsx")
	s.Must(nil, book.SaveAs(path))
	return path
}

func TestShopsOwnWorkbookInBrowser(t *testing.T) {
	s := consoletest.NewClearingSite(t)
	records := []int{1, 1, 1, 0, 1, 0, 0, 0}
	order := func(i int) string { return fmt.Sprint("410000000000000000", i+1) }
	for i := range records {
		s.AddOrderWithoutAccount(order(i), fmt.Sprint("buyer", i))
	}
	wang := consoletest.NewSmallPhone(consoletest.NewChrome(t, s.Site), "wang")
	wang.Open(shell.Root + consoletest.PastPayoutsPath)
	wang.Run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{shopsWorkbook(s)}))
	wang.Press("button[value=preview]")
	wang.Run(chromedp.SetValue(chromedp.CSS("#f-column_7"), "amount"))
	wang.Press("button[value=preview]")
	wang.Sees("“财务处理”中，哪些值表示该行已经赔付？")
	wang.Sound("past-question")
	wang.Run(consoletest.Click(`[value="pay=财务处理:转好了"]`))
	wang.Press("button[value=preview]")
	for consoletest.Ask[bool](wang.Tab, `!!document.querySelector('.question.open :not(:checked)[value^="ignore="]')`) {
		wang.Run(consoletest.Click(`.question.open :not(:checked)[value^="ignore="]`))
	}
	wang.Press("button[value=preview]")
	wang.Run(chromedp.SetValue(chromedp.CSS("#f-remarks"), "some"))
	wang.Press("button[value=preview]")
	for _, line := range []string{"3", "5"} { // they have remarks
		wang.Run(consoletest.Click(`[id="line-11月/` + line + `"] [name=tick]`))
	}
	wang.Sees("未读取的工作表：填表说明")
	wang.Sound("past-preview")
	wang.Press("button[value=import]")
	wang.Sound("past-done")
	for i, want := range records {
		if got := s.RecordsOf(order(i)); len(got) != want || strings.Contains(fmt.Sprint(got), "王芳") {
			t.Errorf("order %d has %+v", i+1, got)
		}
	}
}
