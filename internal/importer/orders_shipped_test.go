package importer

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestClosedAfterShipment(t *testing.T) {
	const rows = "A,0.00,80.00,交易关闭,2026-03-01 10:00:00,\nB,0.00,80.00,交易关闭,,SF1234567890\nC,0.00,0.00,交易关闭,,null\n" +
		"D,0.00,80.00,交易关闭,0000-00-00 00:00:00,\nE,80.00,0.00,已取消,2026-03-01 10:00:00,\nF,80.00,0.00,交易成功,2026-03-01 10:00:00,\n"
	byDefault := []string{"refunded", "refunded", "交易关闭", "交易关闭", "已取消", "交易成功"}
	for name, c := range map[string]struct {
		headings string
		mapped   map[string]string
		want     []string
	}{
		"Taobao":       {"订单编号,买家实际支付金额,退款金额,订单状态,发货时间,物流单号\n", nil, byDefault},
		"a shop's own": {"order_no,total,refunded,state,shipped_at,tracking_numbers\n", nil, byDefault},
		"mapped": {
			"order_no,total,refunded,state,shipped_at,tracking_numbers\n",
			map[string]string{"交易关闭": domain.OrderLocked},
			[]string{"交易关闭", "交易关闭", "交易关闭", "交易关闭", "已取消", "交易成功"},
		},
	} {
		got := statesOf(t, c.headings+rows, domain.Policy{OrderStates: c.mapped})
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}

func TestRefundedWithoutShipment(t *testing.T) {
	const headings = "order_no,total,refunded,state,shipped_at,tracking_numbers\n"
	for table, want := range map[string]string{
		headings + "A,80,80,退款成功,,\n":                                   "refunded_unshipped",
		headings + "A,80,80,退款成功,2026-03-01,\n":                         "退款成功",
		headings + "A,80,80,退款成功,,SF1234567890\n":                       "退款成功",
		headings + "A,80,80,已发货，退款成功,,\n":                               "已发货，退款成功",
		headings + "A,80,80,已付款,2026-03-01,\n":                          "refunded",
		headings + "A,80,79,待发货,,\n":                                    "待发货",
		headings + "A,0,0,交易关闭,,0\n":                                    "交易关闭",
		headings + "A,80,80,退款成功,,7.73012E+14\n":                        "退款成功",
		headings + "A,80,80,退款成功,1899-12-30 00:00:00,\n":                "refunded_unshipped",
		headings + "A,80,80,退款成功,1970-01-01 08:00:00,\n":                "refunded_unshipped",
		headings + "A,80,80,退款成功,,1234\n":                               "refunded_unshipped",
		headings + "A,80,80,退款成功,,000000\n":                             "refunded_unshipped",
		headings + "A,80,80,退款成功,,\nA,,,,2026-03-01,\n":                 "退款成功",
		headings + "A,80,80,退款成功,2026-03-01,\nA,,,,,\n":                 "退款成功",
		headings + "A,80,80,待发货,,\n":                                    "待发货",
		headings + "A,80,79,已付款,2026-03-01,\n":                          "已付款",
		headings + "A,0,0,已付款,2026-03-01,\n":                            "已付款",
		headings + "A,0,5,已付款,2026-03-01,\n":                            "refunded",
		"order_no,total,refunded,state,refund_state\nA,80,80,待发货,售后中\n": "refunded_unshipped",
		"order_no,total,refunded,state,refund_state\nA,80,20,待发货,售后中\n": "待发货",
		"订单编号,买家实际支付金额,退款金额,订单状态,发货时间\nA,30,50,已付款,2026-03-01\n":        "已付款",
		"订单编号,买家实际支付金额,退款金额,订单状态,发货时间\nA,0,50,已付款,2026-03-01\n":         "refunded",
		"order_no,total,refunded,state\nA,80,80,退款成功\n":                 "退款成功",
		"order_no,total,state,refund_state\nA,0,待发货,退款成功\n":             "refunded_unshipped",
	} {
		if got := statesOf(t, table, domain.Policy{}); len(got) != 1 || got[0] != want {
			t.Errorf("%sgot %q, want %s", table, got, want)
		}
	}
}

func statesOf(t *testing.T, table string, policy domain.Policy) (states []string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "orders.csv")
	if err := os.WriteFile(file, []byte(table), 0o600); err != nil {
		t.Fatal(err)
	}
	in, err := openFile(file, OrderForm)
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	r := newOrders(in)
	r.Currency, r.policies = "CNY", []domain.Policy{policy}
	err = r.each(r.in.EachUntil, func(o fileOrder) error {
		states = append(states, o.State)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return states
}
