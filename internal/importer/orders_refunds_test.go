package importer

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestRefundsInFiles(t *testing.T) {
	const (
		taobao = "子订单编号,主订单编号,买家实付金额,退款状态,退款金额\n"
		woo    = "order_id,order_number,order_date,order_total,refund_items\n"
		douyin = "主订单编号,子订单编号,选购商品,订单应付金额,订单状态,售后状态\n"
	)
	for _, test := range []struct {
		name, text string
		want       []string // order, total and refunded in minor units; nil if the file is refused
	}{
		{"words", taobao + "S1,A,50.00,没有申请退款,无退款申请\nS2,A,10.00,退款成功,4.00\n", []string{"A 6000 400"}},
		{"a closed refund", taobao + "S1,A,50.00,退款关闭,50.00\n", []string{"A 5000 0"}},
		{"a pending refund", taobao + "S1,A,50.00,买家已经申请退款，等待卖家同意,5.00\n", []string{"A 5000 0"}},
		{"a refused refund beside a paid one", taobao + "S1,A,50.00,卖家拒绝退款,5.00\nS2,A,10.00,退款成功,4.00\n", []string{"A 6000 400"}},
		{"a withdrawn refund", "order_no,total,refund_status,refund_amount\nA,5.00,cancelled,2.00\n", []string{"A 500 0"}},
		{"a closed refund without a readable amount", taobao + "S1,A,50.00,退款关闭,已撤销\n", []string{"A 5000 0"}},
		{"a paid refund and a further request", "order_no,total,refund_state,refunded\nA,5.00,pending,2.00\nB,5.00,rejected,1.00\n", []string{"A 500 200", "B 500 100"}},
		{"a refund without an after-sales case", taobao + "S1,A,50.00,无售后,5.00\n", []string{"A 5000 500"}},
		{"unknown words", taobao + "S1,A,50.00,,部分退款\n", nil},
		{"a dash", "order_no,total,refunded\nA,5.00,--\n", []string{"A 500 0"}},
		{"a negative refund", "order_no,total,refunded\nA,5.00,-2.00\n", []string{"A 500 200"}},
		{"a list", woo + "1,A,,80.00,amount:70.00|reason:torn; late|date:2026-01-01;amount:5|reason:tax amount:9\n2,B,,9.00,\n", []string{"A 8000 7500", "B 900 0"}},
		{"a list with IDs", woo + "1,A,,80.00,id:3|amount:-7.50;id:4|amount:1.00\n", []string{"A 8000 850"}},
		{"a list without amounts", woo + "1,A,,80.00,broken\n", nil},
		{"a list with a bad amount", woo + "1,A,,80.00,amount:1.00;amount:some\n", nil},
		{"no amount", douyin + "A,1,pen,20.00,已完成,退款成功\nA,2,ink,9.00,已完成,-\n", []string{"A 2900 2000"}},
		{"an unexplained negative total", "order_no,total\nA,-5.00\n", nil},
		{"a number beside an ID", "order_id,order_number,total\n1,A,5.00\n2,,6.00\n", []string{"A 500 0", "2 600 0"}},
		{"a shop's headings", "order_number,order_total,refunded_total\nA,5.00,1.00\n", []string{"A 500 100"}},
		{"a shop's headings beside ours", "order_id,order_no,total,refunded_total\n1,A,5.00,\n", []string{"A 500 0"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			name := filepath.Join(t.TempDir(), "orders.csv")
			if err := os.WriteFile(name, []byte(test.text), 0o600); err != nil {
				t.Fatal(err)
			}
			in, err := openFile(name, OrderForm)
			if err != nil {
				t.Fatal(err)
			}
			defer in.Close()
			var got []string
			r := &Orders{in: in, Zone: time.UTC, Currency: "CNY", apart: map[string]int{}}
			if err = r.check(); err == nil {
				err = r.each(r.in.EachUntil, func(o fileOrder) error {
					got = append(got, fmt.Sprint(o.ID, " ", o.Total.Minor, " ", o.Refunded.Minor))
					return nil
				})
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("%v\n%s", err, diff)
			}
		})
	}
}
