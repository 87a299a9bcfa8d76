package importer

import (
	"os"
	"path/filepath"
	"testing"
	"time"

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
		file := filepath.Join(t.TempDir(), "orders.csv")
		if err := os.WriteFile(file, []byte(c.headings+rows), 0o600); err != nil {
			t.Fatal(err)
		}
		in, err := openFile(file, OrderForm)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		r := &Orders{in: in, Zone: time.UTC, Currency: "CNY", apart: map[string]int{}, policies: []domain.Policy{{OrderStates: c.mapped}}}
		err = r.each(r.in.EachUntil, func(o fileOrder) error {
			got = append(got, o.State)
			return nil
		})
		in.Close()
		if diff := cmp.Diff(c.want, got); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}
