package importer

import (
	"cmp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestArticlesOfAnOrder(t *testing.T) {
	long := strings.Repeat("茶", 150)
	const (
		counted = "订单编号,买家实际支付金额,宝贝标题,宝贝种类 \nA,8.00,"
		lines   = "主订单编号,子订单编号,买家实付金额,商品标题,订单状态,退款金额,物流单号\n"
		kept    = "A,A1,8.00,杯,交易成功,0,SF1000001\n"
		closed  = "A,A2,4.00,壶,交易关闭,4.00,"
	)
	for file, want := range map[string]string{
		"order_no,total,item\nA,8.00,Tea tin XL\nA,,Tea tin\nA,,Tea  tin\n":            "Tea tin XL; Tea tin",
		"order_no,total,item\nA,8.00,\"Tea, green，20 × 30; Mug\"\n":                    "Tea, green，20 × 30; Mug",
		"order_no,total,item\nA,8.00,\"2× Mug, 1× Tea, green, 1,000× Frame 20× 30\"\n": "Mug; Tea, green; Frame 20× 30",
		"订单编号,买家实际支付金额,宝贝标题 \nA,8.00,\"茶壶 1,2L，茶盘，茶壶 1,2L\"\n":                         "茶壶 1,2L; 茶盘",
		"订单编号,买家实际支付金额,商品标题\nA,8.00,\"茶壶,茶盘\"\n":                                       "茶壶; 茶盘",
		"主订单编号,子订单编号,买家实付金额,商品标题\nA,A1,8.00,茶壶，带盖\nA,A2,2.00,茶盘\n":                     "茶壶，带盖; 茶盘",
		"order_no,total,item\nA,8.00," + long + "1\nA,," + long + "2\n":                long + "1|" + long + "2",

		counted + "买一送一，包邮 玻璃杯,1\n":        "买一送一，包邮 玻璃杯",
		counted + "\"茶壶 1,2L\",1\n":        "茶壶 1,2L",
		counted + "茶壶，茶盘,2\n":              "茶壶; 茶盘",
		counted + "茶壶，茶盘,3\n":              "茶壶; 茶盘",
		counted + "\"买一送一，包邮，玻璃杯,茶盘\",2\n": "买一送一，包邮，玻璃杯; 茶盘",
		counted + "买一送一，玻璃杯，茶盘,2\n":        "买一送一，玻璃杯，茶盘",

		lines + kept + closed + "\n":          "杯",
		lines + closed + "\n" + kept:          "杯",
		lines + closed + "\n":                 "壶",
		lines + kept + closed + "SF1000001\n": "杯; 壶",
	} {
		in, err := Open(strings.NewReader(file), OrderForm, Options{Say: sayKey})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { in.Close() })
		r := newOrders(in)
		r.Currency = "CNY"
		if err := r.check(); err != nil {
			t.Fatal(file, err)
		}
		err = r.requests(&OrderResult{}, func(o types.OrderPut) error {
			if got := cmp.Or(o.Item, strings.Join(domain.Each(o.Articles), "|")); got != want {
				t.Errorf("%s gives %q, want %q", file, got, want)
			}
			return nil
		})
		if err != nil {
			t.Error(file, err)
		}
	}
}
