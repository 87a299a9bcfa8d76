package importer

import (
	"regexp"
	"slices"
)

// toBePaid matches further statuses that ask for a payment.
var toBePaid = regexp.MustCompile(`^(` + notYet + `([处處]理|完成|提交|申[请請]|[退发發结結补補给給])|已?([审審][核批])?(通[过過]|同意|批准)|已[审審][核批]|新建|[-—/]|approved|new|open|ready|to ?do|to pay|due|fault)$`)

var (
	// shipment matches the states of an order that no payment has.
	shipment = regexp.MustCompile(`^(([卖賣]家)?(已|未|待|部分)([发發][货貨]|[签簽]收|收[货貨]|[评評][价價])|[运運][输輸]中|(un)?shipped|delivered|(un)?fulfilled|in transit)$`)
	// orderMoney matches the words that also fit the payment or the refund of the order itself.
	orderMoney = regexp.MustCompile(`退款|支付|付款|refunded`)
	// calledOff matches a status that is unpaid because somebody has decided so.
	calledOff = regexp.MustCompile(`^(cancell?ed|rejected|declined|void|voided|已?(取消|拒[绝絕]|[驳駁]回|关闭|關閉|撤[销銷]|作[废廢])|[审審][核批]失[败敗])$`)
)

// saysPaidOut reports whether a text speaks of a payment that cannot be the order's own.
func saysPaidOut(folded string) bool {
	return saysPaid.MatchString(orderMoney.ReplaceAllString(folded, " "))
}

// batchStatus is statusUnpaid for a row that is to be requested. ofOrders says that the column has states of orders.
func (r Row) batchStatus(ofOrders bool) status {
	text := foldCell(r.Text("status"))
	mayBeOfOrder := text == "paid" || !saysPaidOut(text) // the order may be what is paid, completed or refunded
	switch {
	case text == "", toBePaid.MatchString(text), shipment.MatchString(text), ofOrders && text == "交易成功":
		return statusUnpaid
	case calledOff.MatchString(text), text == "ok": // which may be an approval
		return statusUnclear
	case ofOrders && r.status() == statusPaid && mayBeOfOrder:
		return statusUnclear
	}
	return r.status()
}

// paidLines returns the lines of a batch that are marked as paid, and asks about whatever else may be such a mark.
func (in *Table) paidLines(held []Row, total orderTotal) map[int]bool {
	rows := make([]Row, len(held))
	for i, r := range held { // copies, because a batch's keys cover its cells as the file has them
		own := *r.Row
		own.Cells = slices.Clone(r.Cells)
		rows[i] = in.RowOf(&own)
	}
	in.fillMerged(rows)
	ofOrders := slices.ContainsFunc(rows, func(r Row) bool { return shipment.MatchString(foldCell(r.Text("status"))) })
	paid, sheetIsPaid := map[int]bool{}, saysPaid.MatchString(foldCell(in.Sheet))
	for _, r := range rows {
		text, note := r.Text("status"), r.Text("internal_note")
		isMark := statusOf("", note) == statusPaid && saysPaid.MatchString(foldCell(note))
		paidOut := saysPaidOut(foldCell(note))
		switch {
		case r.Text("payout_no") != "": // the ledger's own status, which request judges
		case r.batchStatus(ofOrders) == statusPaid, text == "" && sheetIsPaid, text == "" && isMark && paidOut:
			paid[r.Line] = true
		case r.batchStatus(ofOrders) == statusUnclear:
			r.Errorf("status", "%s", r.Say("batch.status", "text", text))
		case text == "" && paidOut, text == "" && isMark, isMark && paidOut: // it may be of the order, or contradicts the status
			r.Errorf("internal_note", "%s", r.Say("batch.status", "text", note))
		}
	}
	in.askAboutColumns(slices.DeleteFunc(rows, func(r Row) bool { return paid[r.Line] }), statusUnpaid, total)
	return paid
}
