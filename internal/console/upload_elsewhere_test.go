package console

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestPastPayoutsWaitForEveryAnswer(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	const header = "订单号,金额,财务,备注\n"
	file := header + "o1,5,已转,\no2,6,没转,\no3,7,已转,作废\no3,8,已转,老客\n" + strings.Repeat("o99,5,已转,\n", 7)
	page := s.wang.upload(pastPayoutsPath, "past.csv", []byte(file))
	page.lacks(t, `value="import"`)
	form := readDocument(t, page).forms[len(readDocument(t, page).forms)-1]
	s.wang.submit(form, with(form.values(isHidden), "do", "import")).shown.lacks(t, `id="uploaded"`)
	page = answerOn(s.wang, t, page, "preview", "pay=财务:已转")
	if tickOf(t, page, 3) != nil || hasAttribute(tickOf(t, page, 4), "checked") || !hasAttribute(tickOf(t, page, 2), "checked") {
		t.Errorf("the ticks are wrong: %s", page.html)
	}
	answerOn(s.wang, t, page, "import", "pay=财务:没转").has(t, english("upload.changed"))
	done := toggle(s.wang, t, page, 5, "import")
	done.has(t, `id="uploaded"`, `id="line-3"`, "作废", "order o99 was not found")
	done.lacks(t, `id="line-2"`, `name="tick" value="`+attribute(tickOf(t, page, 4), "value"))
	if got := s.recordsOf("o3"); len(got) != 1 || got[0].Money != apitest.CNY("8.00") || s.recordsOf("o2") != nil || s.recordsOf("o1") == nil {
		t.Errorf("o3 has %v, and o2 %v", got, s.recordsOf("o2"))
	}
	s.wang.pressOn(done, "undo").has(t, english("elsewhere_upload.undone", "n", 2))

	s.wang.pressOn(s.wang.upload(pastPayoutsPath, "next.csv", []byte(header+"o1,1,没转,\no2,2,已转,\n")), "import")
	if s.recordsOf("o1") != nil || s.recordsOf("o2") == nil {
		t.Errorf("with the remembered answer, o1 has %v, and o2 %v", s.recordsOf("o1"), s.recordsOf("o2"))
	}
}

func TestLongTableOfPastPayoutsShowsWhatStandsOut(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.send(types.PayoutRequest{OrderNo: "o3", Money: apitest.CNY("4.00"), Reason: "quality"}, "PAID")
	file := "订单号,金额,备注\n" + strings.Repeat("o1,0.01,\n", rowsShown) + "o2,3,老客\no3,4,\n"
	page := s.wang.upload(pastPayoutsPath, "past.csv", []byte(file))
	page.has(t, english("elsewhere_upload.plain", "n", rowsShown), "老客", fragment("elsewhere.row.payout"))
	page.lacks(t, `id="line-2"`)
	s.wang.pressOn(s.wang.pressOn(page, "preview", "remarks", "tick"), "import")
	if len(s.recordsOf("o1")) != rowsShown || s.recordsOf("o2") == nil || s.recordsOf("o3") != nil {
		t.Errorf("o2 has %v, and o3 %v", s.recordsOf("o2"), s.recordsOf("o3"))
	}
}

func recordRedPacket(s *formSite, orderNo string) {
	s.t.Helper()
	s.must(s.owner().RecordPaidElsewhere(s.t.Context(), orderNo, types.PaidElsewhereRequest{Money: apitest.CNY("7.00"), External: "a", Note: "red packet"}))
}

func TestApproverSeesWhatWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	order := fmt.Sprint("order-", len(s.payouts))
	no, boss := s.request("150.00", "AWAITING_APPROVAL"), s.session(apitest.Owner)
	recordRedPacket(s, order)
	page := boss.get(payoutAddress(no))
	page.has(t, "¥7.00 · red packet")
	page.lacks(t, english("payment.history.none"))
	boss.pressOn(page, "approve").has(t, `name="confirmation"`, "¥7.00 · red packet")
	todo := boss.get(todoAddress)
	todo.has(t, "¥7.00 · red packet")
	todo.lacks(t, english("todo.other_payouts", "money", "¥7.00"))
}

func TestCustomersCountIncludesRecords(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	for order, customer := range map[string]string{"e1": "emma", "e2": "emma", "f1": "fay"} {
		s.addOrderWithoutAccount(order, customer)
		recordRedPacket(s.formSite, order)
	}
	s.amy.get(Root+"/pay?order=e1").has(t, english("records.compensated", "n", 2, "money", "¥14.00"))
}
