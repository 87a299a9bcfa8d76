package importer

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
)

func TestOrderFactsFromAnyColumn(t *testing.T) {
	for _, test := range [][]string{ // file, customers, warnings
		{
			"Name,Email,Financial Status,Currency,Total,Created at,Paid at,Refunded Amount,Phone,Billing Phone\n" +
				"#1,bea@example.com,paid,CNY,8.00,2026-12-01,,,+8613900139001,\n#2,,paid,CNY,8.00,,2026-12-01,,+8613900139002,\n" +
				"#3,,paid,CNY,8.00,2026-12-01,,,,13900139003\n#4,,,CNY,8.00,,,,,\n",
			"bea@example.com", "+8613900139002", "13900139003", "", "orders.no_customer 1", "orders.no_date 1", "orders.no_state 1",
		},
		{
			"订单编号,买家会员名,买家支付宝账号,买家实际支付金额,订单状态,订单付款时间\nA,t**,bea@example.com,8.00,交易成功,2026-12-01\nB,t**,null,8.00,交易成功,2026-12-01\nC,,null,8.00,交易成功,2026-12-01\n",
			"bea@example.com", "t**", "", "orders.masked 1", "orders.no_customer 1", "orders.no_refunds 3",
		},
		{"子订单编号,主订单编号,买家会员名,买家实付金额,订单状态,订单创建时间,退款金额\n1,A,,1.00,,,\n2,A,bea,1.00,交易成功,2026-12-01,\n", "bea"},
	} {
		in, err := Open(strings.NewReader(test[0]), OrderForm, Options{Say: sayKey})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { in.Close() })
		var got []string
		var result OrderResult
		r := &Orders{in: in, Zone: time.UTC}
		if err = r.check(); err == nil {
			err = r.requests(&result, func(o types.OrderPut) error { got = append(got, o.Customer); return nil })
		}
		if diff := cmp.Diff(test[1:], append(got, result.Warnings(in)...)); err != nil || diff != "" {
			t.Error(err, diff)
		}
	}
}
