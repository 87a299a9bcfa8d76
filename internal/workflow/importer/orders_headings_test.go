package importer

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/texts"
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
