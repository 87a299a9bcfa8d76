package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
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
	amy.pressOn(page, "ask").has(t, `id="open"`)
	amy.pressOn(page, "judge", "column_4", unused).has(t, `value="ask"`)
}
