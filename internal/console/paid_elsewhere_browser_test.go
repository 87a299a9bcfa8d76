//go:build long

package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestNewOrderAndRedPacketInBrowser(t *testing.T) {
	s := newTypingShop(t)
	s.recheckOrders()
	s.allowTypedOrders()
	c := newChrome(t, s.site)
	amy := newSmallPhone(c, "amy")
	amy.open(Root + "/pay")
	amy.enter("order", "4123456789012341400")
	amy.follow(`#find-order button`)
	amy.enter("order_total", "128")
	amy.sound("job-typed-total")
	amy.follow(`#type-order button`)
	amy.enter("amount", "8")
	amy.tap(`[name=reason][value=shipping]`)
	amy.fill("customer_account", "风吹茶香2019")
	amy.fill("payee", "6200000000000021 孙丽")
	amy.has(`#judged .judged.wait`)
	amy.sound("job-typed-form")
	amy.press(`button[value=ask]`)
	no := amy.payoutNo()
	code, err := s.Code(t.Context(), no)
	s.must(nil, err)
	amy.fill("code", code)
	amy.press(`button[value=confirm]`)

	wang := newSmallPhone(c, "wang")
	wang.open(todoAddress)
	wang.sees("请到店铺后台")
	wang.sound("job-typed-approval")
	s.uploadOrder("4123456789012341400", "风吹茶香2019", "128.00")
	wang.open(todoAddress)
	wang.sees("手填订单已核对")
	wang.has(`.less`)
	wang.sound("job-typed-agrees")
	wang.press(`button[value=approve]`)
	s.awaitStatus(no, "PAID")

	s.addLongNumbers()
	s.addOrderWithoutAccount("4123456789012341401", "emma")
	wang.open(Root + "/orders/4123456789012341401")
	wang.press(`#record-elsewhere`)
	wang.fill("amount", "8")
	wang.fill("note", "微信红包")
	wang.sound("job-red-packet")
	wang.press(`button[value=record]`)
	wang.sees("其他赔付 ¥8.00 · 微信红包")

	amy = newSmallPhone(c, "amy")
	amy.startPayout("1401", "8", "shipping")
	amy.fill("payee", "6200000000000013 林梅")
	amy.has(`#suspects`)
	amy.sees("该订单已通过其他方式赔付")
	amy.sound("job-red-packet-question")
	amy.open(Root + "/pay?order=7788")
	amy.has(`#whole-number:invalid`)
	amy.sound("job-typed-short")
	if got := s.recordsOf("4123456789012341401"); len(got) != 1 || got[0].Money != apitest.CNY("8.00") {
		t.Errorf("the order has %+v", got)
	}
}
