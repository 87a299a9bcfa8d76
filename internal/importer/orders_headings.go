package importer

import (
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// orderHeadings are ordinary headings of a shop's own table, besides the console's field names.
// 订单金额 is not among them: it is often the price before discounts.
var orderHeadings = map[string]string{
	"order_no":     "订单编号 订单号码 訂單編號 訂單號碼",
	"total":        "实付金额 实付款 实际支付金额 买家实付 买家实付金额 买家实际支付金额 用户实付金额 實付金額 實付款 實際支付金額 買家實付 買家實付金額",
	"customer":     "买家账号 买家会员名 会员名 会员账号 买家昵称 客户昵称 買家帳號 買家會員名 會員帳號 買家暱稱 " + customerIDHeadings,
	"state":        "交易状态 交易狀態 order_status",
	"refunded":     "已退款金额 已退金额 退款总额 已退款金額 已退金額 退款總額 refunded_total refunded_amount refund_amount",
	"refund_state": "售后状态 售後狀態 refund_status",
	"placed_at":    "订单创建时间 下单日期 订单时间 订单日期 訂單建立時間 下單日期 訂單時間 訂單日期",
	"completed_at": "确认收货时间 订单完成时间 確認收貨時間 訂單完成時間",
	"item":         "商品名称 商品标题 宝贝标题 商品名稱 商品標題 品名 product product_name item_name",

	"other_numbers":    "子订单编号 子订单号 子单号 子訂單編號 子訂單號 sub_order_no sub_order_id",
	"tracking_numbers": "物流单号 运单号 物流單號 運單號 tracking_number tracking_no",
}

// withOrderHeadings adds those headings. Two columns that disagree on state or money stop an
// import; for the other fields the first heading wins.
func withOrderHeadings(fields []columns.Field) []columns.Field {
	for i := range fields {
		f := &fields[i]
		var headings []string
		for _, l := range explain.Langs() {
			headings = append(headings, texts.In(string(l)).Say("upload.field."+f.Name))
		}
		headings = append(headings, strings.Fields(orderHeadings[f.Name])...)
		if f.Kind == columns.Amount {
			for _, heading := range slices.Clone(headings) {
				headings = append(headings, heading+"(元)")
			}
		}
		if f.Kind == columns.Amount || f.Name == "state" {
			f.Headings = append(f.Headings, headings...)
		} else {
			f.Synonyms = headings
		}
	}
	return fields
}

// These match folded headings.
var (
	aboutState   = regexp.MustCompile(`状态|狀態|status|state$`)
	aboutRefunds = regexp.MustCompile(`退款|已退|退[货貨]金|售[后後]|refund`)
	aboutOthers  = regexp.MustCompile(`物流|[发發][货貨票]|快[递遞]|配送|[评評][价價]|打印|列印|[时時][间間]|日期|原因|[单單编編帐账][号號]|[备備][注註]|[说說]明|` +
		`^ship.*stat|^bill.*stat|fulfil|deliver|date|time|reason|note|edat$|id$`)
)

// LikelyField is "state", "refunded" or "refund_state" for a heading that suggests one, or else "".
func LikelyField(heading string) string {
	name := columns.Fold(heading)
	state, refunds := aboutState.MatchString(name), aboutRefunds.MatchString(name)
	switch {
	case aboutOthers.MatchString(name):
	case state && refunds:
		return "refund_state"
	case refunds:
		return "refunded"
	case state:
		return "state"
	}
	return ""
}

// askAboutUnread stops an import that would drop the orders' state or refunds, and so make
// cancelled or refunded orders payable. The user has to map or ignore the column.
func (in *Table) askAboutUnread() {
	refunds := in.Has("refunded") || in.Has("refund_items") || in.RefundRows()
	for _, heading := range in.Passed.Unused {
		field := LikelyField(heading)
		if field == "" || in.Has(field) || field != "state" && refunds {
			continue
		}
		in.AddMistake(sheet.Mistake{Line: in.Header[0].Line, Col: 1, Err: fault.New("column.unread", "heading", heading, "field", field)})
	}
}
