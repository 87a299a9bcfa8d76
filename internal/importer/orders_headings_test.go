package importer

import (
	"errors"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"

	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestColumnsThatDecideMoney(t *testing.T) {
	for _, c := range []struct {
		header, flag, read string
		questions          int
	}{
		{"订单号,实付金额,客户账号,订单状态,退款金额,下单时间,商品名称", "", "order_no total customer state refunded placed_at item", 0},
		{"訂單編號,客戶實付,訂單狀態,退款金額（元）", "", "order_no total state refunded", 0},
		{"Order no.,Customer paid,Order state,Refunded,Placed,Item", "", "order_no total state refunded placed_at item", 0},
		{"订单号,实付金额,当前状态,退款合计", "", "order_no total", 2},
		{"order_no,total,status", "", "order_no total", 1},
		{"订单号,实付金额,物流状态,退款原因,Shipping State", "", "order_no total", 0},
		{"订单号,实付金额,订单状态,付款状态,退款金额,退款合计", "", "order_no total state refunded", 0},
		{"订单号,京东价,订单金额,应付金额,退款金额", "", "order_no total", 1}, // a known export with one more column
		{"订单号,实付金额,当前状态,退款合计", "state=当前状态,ignore=退款合计", "order_no total state", 0},
	} {
		o := Options{Say: texts.In("en").Say}
		if c.flag != "" {
			flag, err := columns.ParseFlag(c.flag, OrderForm.Fields)
			if err != nil {
				t.Fatal(err)
			}
			flag.Name, flag.For = "mine", columns.Orders
			if o.Mapping, err = columns.Parse("mine.yaml", flag.Format()); err != nil { // as --keep stores it
				t.Fatal(err)
			}
		}
		in, err := Open(strings.NewReader(c.header+"\n"), OrderForm, o)
		if err != nil || !in.Recognized() {
			t.Fatal(c.header, err, in.Mistakes)
		}
		if read := strings.Join(in.Named(), " "); read != c.read || in.Mistakes.Count() != c.questions {
			t.Errorf("%s: reads %s with %v, want %s with %d questions", c.header, read, in.Mistakes.First, c.read, c.questions)
		}
		in.Close()
	}
}

func TestOrdersInACodePage(t *testing.T) {
	for name, test := range map[string]struct {
		encoding     encoding.Encoding
		header, item string
	}{
		"gb18030": {simplifiedchinese.GBK, "订单编号,买家实际支付金额,宝贝标题", "婴儿纯棉纱布浴巾超柔吸水包被"},
		"big5":    {traditionalchinese.Big5, "訂單編號,實付金額,商品名稱", "嬰兒純棉紗布浴巾超柔吸水包被"},
	} {
		text, err := test.encoding.NewEncoder().String(test.header + strings.Repeat("\n1,88.00,"+test.item, 50))
		in, openErr := Open(strings.NewReader(text), OrderForm, Options{Say: sayKey, CodePage: func() (string, error) { return name, nil }})
		if err := errors.Join(err, openErr, Readable(in), in.Close()); err != nil || in.Table.Encoding != name {
			t.Errorf("%s is read as %q: %v", name, in.Table.Encoding, err)
		}
	}
}

func TestWooCommerceDate(t *testing.T) {
	const text = "order_id,order_number,date,status,shipping_total,order_total,refunded_total,order_currency,billing_email\n7,7,2026-03-02 09:30:00,completed,1,80.00,0,EUR,a@example.com\n"
	in, err := Open(strings.NewReader(text), OrderForm, Options{Say: sayKey})
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	if orders, err := ReadOrders(t.Context(), nil, in, nil); err != nil || fileOrders(t, orders)[0].PlacedAt.Format(time.DateTime) != "2026-03-02 09:30:00" {
		t.Errorf("%+v, %v", orders, err)
	}
}

func fileOrders(t *testing.T, r *Orders) (all []fileOrder) {
	t.Helper()
	err := r.each(r.in.EachUntil, func(o fileOrder) error {
		all = append(all, o)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}
