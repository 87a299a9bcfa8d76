package uploads

import (
	"errors"
	"slices"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestRememberedAnswerPassesOverNoColumnOfRemarks(t *testing.T) {
	t.Parallel()
	amy := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	const header = "订单号,金额,原因,客服,情况\n"
	page := amy.ChooseBatch(header + "o1,3,运费,小周,\no2,4,运费,小周,先别打\no3,4,运费,小周,\n")
	amy.PressOn(answerOn(amy, t, page, "judge", "ignore=客服"), "ask")

	amy.ChooseBatch(header+"o2,5,运费,小周,\n").Has(t, `value="ask"`, `id="recalled"`)
	for cells, answer := range map[string]string{"小周,已退货": "ignore=情况", "不同意,": "ignore=客服"} {
		page = amy.ChooseBatch(header + "o2,5,运费," + cells)
		page.Has(t, consoletest.English("several.open", "n", 1))
		page = amy.PressOn(page, "judge")
		page.Lacks(t, `value="ask"`)
		answerOn(amy, t, page, "judge", answer).Has(t, `value="ask"`)
	}
}

func TestUnknownReasonsShareOneAnswer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	page := amy.ChooseBatch("订单号,金额,原因\no1,3,少发\no2,4,破损\no3,5,慢\n")
	page.Has(t, consoletest.English("several.open", "n", 1))
	amy.PressOn(amy.PressOn(page, "judge", reasonPrefix+shell.HashOf("破损"), "reason:破损=quality", reasonPrefix+shell.HashOf("*"), "reason:*=other"), "ask")
	if got, want := batchPayouts(s), []string{"o1 3.00 other", "o2 4.00 quality", "o3 5.00 other"}; !slices.Equal(got, want) {
		t.Errorf("requested %q, want %q", got, want)
	}
}

func TestOtherColumnsShareOneAnswer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	if err := s.Orders(t.Context(), "o4", "o5"); err != nil {
		t.Fatal(err)
	}
	amy := s.BrowserAs(apitest.Agent)
	const header = "订单号,金额,原因,日期,实付,电话\n"
	page := amy.ChooseBatch(header + "o1,3,运费,1.3,300,13812340001\no2,4,运费,1.4,300,13812340002\n")
	page.Has(t, consoletest.English("several.open", "n", 1), consoletest.English("sheet.redundant", "names", "实付"))
	amy.PressOn(answerOn(amy, t, page, "judge", "ignore=日期\tignore=电话"), "ask")
	amy.PressOn(amy.ChooseBatch(header+"o4,3,运费,2.7,300,13812340004\n"), "ask")
	if got := batchPayouts(s); len(got) != 3 {
		t.Errorf("requested %q", got)
	}
}

func TestColumnThatIsChosenForOneFieldIsNoLongerAnother(t *testing.T) {
	t.Parallel()
	amy := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	page := amy.ChooseBatch("订单号,金额,原因,状态\no1,3,运费,T-17\n")
	consoletest.WantRequested(t, amy.PressOn(page, "judge", "column_3", "external"), "2")
	amy.PressOn(page, "judge", "column_1", "external").Has(t, consoletest.English("upload.lacks", "field", consoletest.English("several.field.amount")))
	amy.PressOn(page, "judge", "column_1", "amount", "column_3", "amount").Has(t, consoletest.Fragment("upload.taken"))
}

func TestBatchReadsTheChosenSheet(t *testing.T) {
	t.Parallel()
	book := excelize.NewFile()
	defer book.Close()
	for name, order := range map[string]string{"Sheet1": "o1", "January": "o2"} {
		_, err := book.NewSheet(name)
		err = errors.Join(err, book.SetSheetRow(name, "A1", &[]any{"订单号", "金额", "原因"}), book.SetSheetRow(name, "A2", &[]any{order, 3, "运费"}))
		if err != nil {
			t.Fatal(err)
		}
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	page := amy.Upload("/several", "months.xlsx", file.Bytes(), "do", "judge")
	page.Has(t, "choose the sheet below")
	page = amy.PressOn(page, "judge", sheetOption, "Sheet1")
	page = amy.PressOn(page, "ask", sheetOption, "January")
	page.Has(t, `id="changed"`)
	amy.PressOn(page, "ask")
	if got := batchPayouts(s); !slices.Equal(got, []string{"o2 3.00 shipping"}) {
		t.Errorf("requested %q", got)
	}
}
