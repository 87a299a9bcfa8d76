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
	file := "订单号,金额,补偿金额,财务\no1,80,5,已转\no2,80,6,没转\n" + strings.Repeat("o99,80,5,已转\n", 7)
	page := s.wang.pressOn(s.wang.upload(pastPayoutsPath, "past.csv", []byte(file)), "preview", "column_3", "status")
	if !strings.Contains(page.html, "data-asks") || strings.Contains(page.html, `value="import"`) {
		t.Fatal("one answer has settled both columns")
	}
	page = s.wang.pressOn(page, "preview", "column_2", "amount")
	page.has(t, english("elsewhere_upload.cause.order_no")+" (7)", english("elsewhere_upload.rest"), `id="remarks"`)
	s.wang.pressOn(page, "import")
	if got := s.recordsOf("o1"); len(got) != 1 || got[0].Money != apitest.CNY("5.00") || s.recordsOf("o2") != nil {
		t.Errorf("o1 has %v, and o2 %v", got, s.recordsOf("o2"))
	}
}

func (s *formSite) recordRedPacket(orderNo string) {
	s.t.Helper()
	s.must(s.owner().RecordPaidElsewhere(s.t.Context(), orderNo, types.PaidElsewhereRequest{Money: apitest.CNY("7.00"), External: "a", Note: "red packet"}))
}

func TestApproverSeesWhatWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	order := fmt.Sprint("order-", len(s.payouts))
	no, boss := s.request("150.00", "AWAITING_APPROVAL"), s.session(apitest.Owner)
	s.recordRedPacket(order)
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
		s.recordRedPacket(order)
	}
	s.amy.get(Root+"/pay?order=e1").has(t, english("records.compensated", "n", 2, "money", "¥14.00"))
}
