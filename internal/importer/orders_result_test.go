package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestWarningsOfTheServer(t *testing.T) {
	r := OrderResult{Unregistered: "m9"}
	for _, first := range []string{"A", "B"} {
		r.add(types.OrdersStored{
			Erased: 1, Returned: 2, OverRefunded: 3, RefundMissing: 4, OtherCurrency: 5, Protected: 6,
			FirstOverRefunded: first, FirstRefundMissing: first, FirstOtherCurrency: first, FirstProtected: first,
		})
	}
	want := []string{
		"orders.unregistered m9", "orders.erased 2", "orders.returned 4", "orders.over_refunded 6 A", "orders.refund_missing 8 A 退款金额",
		"orders.other_currency 10 A", "orders.protected 12 A",
	}
	if diff := cmp.Diff(want, r.Warnings(&Table{Options: Options{Say: sayKey}})); diff != "" {
		t.Error(diff)
	}
}

func TestWarningsOfTheFile(t *testing.T) {
	const file = "order_no,total,customer,completed_at,state,refund_state\n" +
		"A,8,ann,2026-03-01,S3,\nB,8,ann,2026-03-01,S3,\nC,8,ann,2026-03-01,paid,钱已退\nD,8,ann,2026-03-01,paid,售后中\nE,8,ann,2026-03-01,paid,退款成功\nF,8,ann,2026-03-01,,\n"
	s := sendOrders(t, file, Options{}, testpolicy.Plain("CNY"))
	want := []string{`orders.unknown "S3"`, `orders.refund_words "refund status: 钱已退"`, "orders.refund_open 1", "orders.no_state 1", "orders.assumed 1 E"}
	if diff := cmp.Diff(want, s.result.Warnings(s.in)); diff != "" {
		t.Error(diff)
	}
	if s := sendOrders(t, file, Options{}, domain.Policy{}); s.result.Unknown != nil {
		t.Errorf("a policy that denies no state does not know %q", s.result.Unknown)
	}
	many := "order_no,total,state\n"
	for i := range 2 * maxUnknown {
		many += fmt.Sprintf("o%d,8,S%d\n", i, i)
	}
	if s := sendOrders(t, many, Options{}, testpolicy.Plain("CNY")); len(s.result.Unknown) != maxUnknown {
		t.Errorf("%d states are named", len(s.result.Unknown))
	}
}

func TestTooManyNumbers(t *testing.T) {
	var numbers []string
	for i := range maxNumbers + 1 {
		numbers = append(numbers, fmt.Sprint("S", i))
	}
	s := sendOrders(t, "order_no,total,other_numbers\nA,8,"+strings.Join(numbers, " ")+"\n", Options{})
	if len(*s.puts[0].OtherNumbers) != maxNumbers || s.result.UnreadNumbers != 1 {
		t.Errorf("%d numbers, %+v", len(*s.puts[0].OtherNumbers), s.result)
	}
}
