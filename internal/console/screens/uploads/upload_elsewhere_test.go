package uploads

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestPastPayoutsWaitForEveryAnswer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	const header = "订单号,金额,财务,备注\n"
	file := header + "o1,5,已转,\no2,6,没转,\no3,7,已转,作废\no3,8,已转,老客\n" + strings.Repeat("o99,5,已转,\n", 7)
	page := s.Wang.Upload(consoletest.PastPayoutsPath, "past.csv", []byte(file))
	page.Lacks(t, `value="import"`)
	form := consoletest.ReadDocument(t, page).Forms[len(consoletest.ReadDocument(t, page).Forms)-1]
	s.Wang.Submit(form, consoletest.With(form.Values(consoletest.IsHidden), "do", "import")).Shown.Lacks(t, `id="uploaded"`)
	page = answerOn(s.Wang, t, page, "preview", "pay=财务:已转")
	page.Lacks(t, `value="import"`)
	page = s.Wang.PressOn(page, "preview", "remarks", "some")
	if tickOf(t, page, 3) != nil || consoletest.HasAttribute(tickOf(t, page, 4), "checked") || !consoletest.HasAttribute(tickOf(t, page, 2), "checked") {
		t.Errorf("the ticks are wrong: %s", page.HTML)
	}
	answerOn(s.Wang, t, page, "import", "pay=财务:没转").Has(t, consoletest.English("upload.changed"))
	done := toggle(s.Wang, t, page, 5, "import")
	done.Has(t, `id="uploaded"`, `id="line-3"`, "作废", "order o99 was not found")
	done.Lacks(t, `id="line-2"`, `name="tick" value="`+htmlform.Attribute(tickOf(t, page, 4), "value"))
	if got := s.RecordsOf("o3"); len(got) != 1 || got[0].Money != apitest.CNY("8.00") || s.RecordsOf("o2") != nil || s.RecordsOf("o1") == nil {
		t.Errorf("o3 has %v, and o2 %v", got, s.RecordsOf("o2"))
	}
	s.Wang.PressOn(done, "undo").Has(t, consoletest.English("elsewhere_upload.undone", "n", 2))

	s.Wang.PressOn(s.Wang.Upload(consoletest.PastPayoutsPath, "next.csv", []byte(header+"o1,1,没转,\no2,2,已转,\n")), "import")
	if s.RecordsOf("o1") != nil || s.RecordsOf("o2") == nil {
		t.Errorf("with the remembered answer, o1 has %v, and o2 %v", s.RecordsOf("o1"), s.RecordsOf("o2"))
	}
}

func TestLongTableOfPastPayoutsShowsWhatStandsOut(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.Send(types.PayoutRequest{OrderNo: "o3", Money: apitest.CNY("4.00"), Reason: "quality"}, "PAID") // in the sandbox, so it explains no row
	file := "订单号,金额,备注\n" + strings.Repeat("o1,0.01,\n", parts.RowsShown) + "o2,3,老客\no3,4,\n"
	page := s.Wang.Upload(consoletest.PastPayoutsPath, "past.csv", []byte(file))
	page.Has(t, consoletest.English("elsewhere_upload.plain", "n", parts.RowsShown+1), "老客")
	page.Lacks(t, `id="line-2"`)
	s.Wang.PressOn(s.Wang.PressOn(page, "preview", "remarks", "tick"), "import")
	if len(s.RecordsOf("o1")) != parts.RowsShown || s.RecordsOf("o2") == nil || s.RecordsOf("o3") == nil {
		t.Errorf("o2 has %v, and o3 %v", s.RecordsOf("o2"), s.RecordsOf("o3"))
	}
}

func recordRedPacket(s *consoletest.FormSite, orderNo string) {
	s.T.Helper()
	s.Must(s.Owner().RecordPaidElsewhere(s.T.Context(), orderNo, types.PaidElsewhereRequest{Money: apitest.CNY("7.00"), External: "a", Note: "red packet"}))
}

func TestApproverSeesWhatWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	order := fmt.Sprint("order-", len(s.Payouts))
	no, boss := s.Request("150.00", "AWAITING_APPROVAL"), s.Session(apitest.Owner)
	recordRedPacket(s, order)
	page := boss.Get(shell.PayoutAddress(no))
	page.Has(t, "¥7.00 · red packet")
	page.Lacks(t, consoletest.English("payment.history.none"))
	boss.PressOn(page, "approve").Has(t, `name="confirmation"`, "¥7.00 · red packet")
	todo := boss.Get(shell.TodoAddress)
	todo.Has(t, "¥7.00 · red packet")
	todo.Lacks(t, consoletest.English("todo.other_payouts", "money", "¥7.00"))
}

func TestCustomersCountIncludesRecords(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	for order, customer := range map[string]string{"e1": "emma", "e2": "emma", "f1": "fay"} {
		s.AddOrderWithoutAccount(order, customer)
		recordRedPacket(s.FormSite, order)
	}
	s.Amy.Get(shell.Root+"/pay?order=e1").Has(t, consoletest.English("records.compensated", "n", 2, "money", "¥14.00"))
}
