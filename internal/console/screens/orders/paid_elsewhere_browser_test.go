//go:build long

package orders

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestNewOrderAndRedPacketInBrowser(t *testing.T) {
	s := consoletest.NewTypingShop(t)
	s.RecheckOrders()
	s.AllowTypedOrders()
	c := consoletest.NewChrome(t, s.Site)
	amy := consoletest.NewSmallPhone(c, "amy")
	amy.Open(shell.Root + "/pay")
	amy.Enter("order", "4123456789012341400")
	amy.Follow(`#find-order button`)
	amy.Enter("order_total", "128")
	amy.Sound("job-typed-total")
	amy.Follow(`#type-order button`)
	amy.Enter("amount", "8")
	amy.Tap(`[name=reason][value=shipping]`)
	amy.Fill("customer_account", "风吹茶香2019")
	amy.Fill("payee", "6200000000000021 孙丽")
	amy.Has(`#judged .judged.wait`)
	amy.Sound("job-typed-form")
	amy.Press(`button[value=ask]`)
	no := amy.PayoutNo()
	code, err := s.Code(t.Context(), no)
	s.Must(nil, err)
	amy.Fill("code", code)
	amy.Press(`button[value=confirm]`)

	wang := consoletest.NewSmallPhone(c, "wang")
	wang.Open(shell.TodoAddress)
	wang.Sees("请到店铺后台")
	wang.Sound("job-typed-approval")
	s.UploadOrder("4123456789012341400", "风吹茶香2019", "128.00")
	wang.Open(shell.TodoAddress)
	wang.Sees("手填订单已核对")
	wang.Has(`.less`)
	wang.Sound("job-typed-agrees")
	wang.Press(`button[value=approve]`)
	s.AwaitStatus(no, "PAID")

	s.AddLongNumbers()
	s.AddOrderWithoutAccount("4123456789012341401", "emma")
	wang.Open(shell.Root + "/orders/4123456789012341401")
	wang.Press(`#record-elsewhere`)
	wang.Fill("amount", "8")
	wang.Fill("note", "微信红包")
	wang.Sound("job-red-packet")
	wang.Press(`button[value=record]`)
	wang.Sees("其他赔付 ¥8.00 · 微信红包")

	amy = consoletest.NewSmallPhone(c, "amy")
	amy.StartPayout("1401", "8", "shipping")
	amy.Fill("payee", "6200000000000013 林梅")
	amy.Has(`#suspects`)
	amy.Sees("该订单已通过其他方式赔付")
	amy.Sound("job-red-packet-question")
	amy.Open(shell.Root + "/pay?order=7788")
	amy.Has(`#whole-number:invalid`)
	amy.Sound("job-typed-short")
	if got := s.RecordsOf("4123456789012341401"); len(got) != 1 || got[0].Money != apitest.CNY("8.00") {
		t.Errorf("the order has %+v", got)
	}
}
