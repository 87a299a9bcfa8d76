package importer

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestOnlyAnAccountColumnMakesACustomerUnique(t *testing.T) {
	const taobao = "订单编号,买家实际支付金额,买家会员名,买家昵称,买家支付宝账号\nA,8.00,"
	own := func(heading, customer string) string { return "order_no,total," + heading + "\nA,8.00," + customer }
	for file, want := range map[string]string{
		taobao + "风吹茶香,小风,":               "taobao",
		taobao + "风**,小风,":                "",
		taobao + ",小风,":                   "",
		taobao + "风**,,":                  "",
		taobao + "风**,,13800138000":       "买家支付宝账号",
		taobao + "匿名买家,,":                 "",
		own("买家ID", "1001"):               "买家id",
		own("会员ID", "1001"):               "会员id",
		own("买家ID", "aB3x"):               "买家id/2",
		own("买家ID", "Ab3X"):               "买家id/9",
		own("买家ID", "1.23457E+17"):        "",
		own("买家ID", "123456789012345000"): "",
		own("买家会员名", "小王"):                "",
		taobao + "张先生,,":                  "",
		own("买家ID", "0"):                  "",
		own("买家账号", "wang88"):             "买家账号",
		own("买家账号", "小王"):                 "",
		own("买家账号", "guest@shop.test"):    "",
		own("买家会员名", "微信用户"):              "",
		own("买家昵称", "wang88"):             "",
		own("customer", "wang88"):         "",
	} {
		in, err := Open(strings.NewReader(file+"\n"), OrderForm, Options{Say: sayKey})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { in.Close() })
		r, got := newOrders(in), "no order"
		r.Currency = "CNY"
		if err := r.check(); err != nil {
			t.Fatal(err)
		}
		err = r.requests(&OrderResult{}, func(o types.OrderPut) error {
			got = o.CustomerNamespace
			return nil
		})
		if err != nil || got != want {
			t.Errorf("%q: the namespace is %q (%v), want %q", file, got, err, want)
		}
	}
}
