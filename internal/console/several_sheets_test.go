package console

import (
	"errors"
	"slices"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRememberedAnswerPassesOverNoColumnOfRemarks(t *testing.T) {
	t.Parallel()
	amy := newSite(t).as(apitest.Agent)
	const header = "订单号,金额,原因,客服,情况\n"
	page := amy.chooseBatch(header + "o1,3,运费,小周,\no2,4,运费,小周,先别打\n")
	amy.pressOn(amy.pressOn(page, "judge", "column_3", unused, "column_4", unused), "ask")

	amy.chooseBatch(header+"o3,5,运费,小李,\n").has(t, `value="ask"`)
	page = amy.chooseBatch(header + "o3,5,运费,小李,已退货\n")
	page.has(t, english("several.open", "n", 1))
	page.lacks(t, `value="ask"`)
	amy.pressOn(page, "judge", "column_4", unused).has(t, `value="ask"`)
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
	s := newSite(t)
	amy := s.as(apitest.Agent)
	page := amy.upload("/several", "months.xlsx", file.Bytes(), "do", "judge")
	page.has(t, "choose the sheet below")
	page = amy.pressOn(page, "judge", sheetOption, "Sheet1")
	page = amy.pressOn(page, "ask", sheetOption, "January")
	page.has(t, `id="changed"`)
	amy.pressOn(page, "ask")
	if got := s.batchPayouts(); !slices.Equal(got, []string{"o2 3.00 shipping"}) {
		t.Errorf("requested %q", got)
	}
}
