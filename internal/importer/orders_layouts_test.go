package importer

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// layoutFacts has the same purchase in each platform's export: order A of 80.00, a teapot and a tray,
// which was shipped and refunded. "" is a fact that the export does not have.
var layoutFacts = map[string]struct {
	headings, rows    string // with SHIPPED, TRACKING and REFUNDED in place of those cells
	shipped, tracking string
	refunded          string // more than the total
	articles          string
}{
	"taobao-orders": {
		headings: "订单编号,买家实际支付金额,退款金额,订单状态,宝贝标题,宝贝种类,发货时间,物流单号",
		rows:     "A,0.00,80.00,退款成功,茶壶，茶盘,2,SHIPPED,TRACKING",
		shipped:  "2026-03-02 10:00:00", tracking: "No:SF1000001",
	},
	"taobao-items": {
		headings: "子订单编号,主订单编号,买家实付金额,退款金额,订单状态,商品标题,发货时间,物流单号",
		rows:     "A1,A,50.00,REFUNDED,退款成功,茶壶,SHIPPED,TRACKING\nA2,A,30.00,30.00,退款成功,茶盘,SHIPPED,TRACKING",
		shipped:  "2026-03-02 10:00:00", tracking: "SF1000001", refunded: "50.01",
	},
	"douyin-orders": {
		headings: "主订单编号,子订单编号,选购商品,订单应付金额,订单状态,发货时间,快递信息",
		rows:     "A,A1;A2,茶壶;茶盘,80.00,退款成功,SHIPPED,TRACKING",
		shipped:  "2026-03-02 10:00:00", tracking: `"SF1000001-顺丰速运,茶壶-3500000001,1;SF1000001-顺丰速运,茶盘-3500000002,1;"`,
	},
	"jd-orders": {
		headings: "订单号,商品名称,京东价,订单金额,应付金额,订单状态,订单出库时间",
		rows:     "A,茶壶,50.00,80.00,80.00,退款成功,SHIPPED\nA,茶盘,30.00,80.00,80.00,退款成功,SHIPPED",
		shipped:  "2026-03-02 10:00:00",
	},
	"pinduoduo-orders": {
		headings: "商品,订单号,订单状态,用户实付金额(元),商家实收金额(元),退款金额(元),发货时间,快递单号",
		rows:     "茶壶,A,退款成功,80.00,80.00,REFUNDED,SHIPPED,TRACKING",
		shipped:  "2026-03-02 10:00:00", tracking: "\tSF1000001", refunded: "80.01",
		articles: "茶壶", // an order has one
	},
	"shopify-orders": {
		headings: "Name,Email,Financial Status,Currency,Total,Refunded Amount,Lineitem name,Fulfilled at",
		rows:     "A,bea@example.com,refunded,CNY,80.00,REFUNDED,茶壶,SHIPPED\nA,bea@example.com,,,,,茶盘,",
		shipped:  "2026-03-02 10:00:00 +0800", refunded: "80.01",
	},
	"woocommerce-orders": {
		headings: "order_id,order_number,order_date,status,order_total,refund_items,line_item_1,line_item_2,line_item_3",
		rows:     "1,A,2026-03-01,refunded,80.00,amount:REFUNDED|reason:torn,name:茶壶|product_id:13|quantity:1,name:茶盘|product_id:14|quantity:1,",
		refunded: "80.01",
	},
	"woocommerce-analytics": {
		headings: "Date,Order #,Net sales,Status,Customer type,Product(s)",
		rows:     "2026-03-01,A,80.00,refunded,new,\"1× 茶壶, 2× 茶盘\"\n2026-03-05,A,-REFUNDED,refunded,new,",
		refunded: "80.01",
	},
}

func TestEveryLayoutReadsItsFacts(t *testing.T) {
	for _, layout := range LayoutsFor(columns.Orders, nil) {
		t.Run(layout.Name, func(t *testing.T) {
			facts, known := layoutFacts[layout.Name]
			if !known {
				t.Fatal("the layout has no row in layoutFacts")
			}
			file := func(shipped, tracking, refunded string) string {
				return facts.headings + "\n" + strings.NewReplacer("SHIPPED", shipped, "TRACKING", tracking, "REFUNDED", refunded).Replace(facts.rows) + "\n"
			}
			wasShipped := func(shipped, tracking string) bool {
				state := sendOrders(t, file(shipped, tracking, "50.00"), Options{}).puts[0].State
				return state != domain.OrderRefundedUnshipped
			}
			if facts.shipped != "" && (!wasShipped(facts.shipped, "") || wasShipped("", "")) {
				t.Error("the shipping time does not tell whether the order was shipped")
			}
			if facts.shipped == "" && !wasShipped("", "") {
				t.Error("the order counts as not shipped, although the export cannot tell")
			}

			s := sendOrders(t, file(facts.shipped, facts.tracking, "50.00"), Options{})
			o, articles := s.puts[0], "茶壶; 茶盘"
			if facts.articles != "" {
				articles = facts.articles
			}
			if s.in.Layout != layout || len(s.puts) != 1 || o.Item != articles {
				t.Errorf("%s gives %+v", s.in.Layout.Name, s.puts)
			}
			var tracking []string
			if facts.tracking != "" {
				tracking = []string{"SF1000001"}
			}
			if diff := cmp.Diff(tracking, domain.Each(o.TrackingNumbers)); diff != "" {
				t.Errorf("tracking numbers:\n%s", diff)
			}

			for refunded, want := range map[string]bool{"50.00": false, facts.refunded: facts.refunded != ""} {
				s := sendOrders(t, file(facts.shipped, facts.tracking, refunded), Options{})
				put, back := s.puts[0], int64(0)
				all := put.Merge.Refunds
				if put.Refunded != nil {
					all = append(all, types.Refund{Money: *put.Refunded})
				}
				for _, refund := range all {
					m, _ := domain.ParseMoney(refund.Money.Amount, "CNY")
					back += m.Minor
				}
				total, _ := domain.ParseMoney(put.Total.Amount, "CNY")
				if over := !put.Merge.TotalAfterRefunds && back > total.Minor; over != want {
					t.Errorf("a refund of %q gives %s", refunded, described(put))
				}
			}
		})
	}
}

func TestDouyinLists(t *testing.T) {
	for row, want := range map[string]string{
		"A1,茶壶;带盖,-":                              "茶壶;带盖 |",
		"A1;A2,茶壶;带盖;茶盘,":                         "茶壶;带盖;茶盘 |",
		"A1,茶壶,SF1000001":                         "茶壶 |SF1000001",
		`A1,茶壶,"JD01-1-2-京东快递,壶 500-ml,1;98-EMS"`: "茶壶 |JD01-1-2 98",
	} {
		o := sendOrders(t, "主订单编号,订单应付金额,子订单编号,选购商品,快递信息\nA,8.00,"+row+"\n", Options{}).puts[0]
		if got := o.Item + " |" + strings.Join(*o.TrackingNumbers, " "); got != want {
			t.Errorf("%s gives %q, want %q", row, got, want)
		}
	}
}
