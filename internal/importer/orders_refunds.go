package importer

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

const (
	// maxRefundRows limits the refund rows of a file, which are held in memory.
	maxRefundRows = 1_000_000
	// maxOrderRefunds is the API's limit for one order.
	maxOrderRefunds = 1_000
)

// noRefund are words, folded, that exports write as the amount or state of a refund that
// was never requested or never paid.
var noRefund = foldWords(
	"无退款申请", "没有申请退款", "未申请退款", "无退款", "未退款", "无", "無退款申請", "沒有申請退款", "未申請退款", "無退款", "無",
	"退款关闭", "退款關閉", "售后关闭", "售後關閉", "无售后或售后取消", "no refund", "not refunded", "none",
)

func foldWords(words ...string) []string {
	for i := range words {
		words[i] = domain.FoldWord(words[i])
	}
	return words
}

func saysNoRefund(text string) bool {
	return text != "" && (strings.Trim(text, "-—") == "" || slices.Contains(noRefund, domain.FoldWord(text)))
}

// requestAmount matches the folded headings under which an amount belongs to the row's refund status. One such as
// "refunded" or 已退款金额 says that the money went back, whatever became of a further request.
var requestAmount = regexp.MustCompile(`^([买買]家|申[请請])?退款金[额額]|^(requested)?refund(amount)?$`)

// refunded adds a row's refund status to its order, and returns the amount that was paid back, without a currency if
// the row gives none. A successful refund without an amount is assumed to be the whole total: less could overpay.
func (r *Orders) refunded(o *fileOrder, row Row) (m domain.Money, assumed bool) {
	status := r.refundStatus(row)
	amount, state, items := row.Text("refunded"), row.Text("refund_state"), row.Text("refund_items")
	unpaid := (status.open || status.closed) && requestAmount.MatchString(columns.Fold(r.in.Heading("refunded")))
	denied := amount != "" && slices.Contains(noRefund, domain.FoldWord(state))
	overruled := denied && !isNoAmount(amount)
	status.hides = unpaid || overruled
	if unpaid && !denied && items == "" {
		status.requested = row.amount("refunded", o.Total.Currency).Minor
	}
	o.refund.add(status)
	switch {
	case unpaid && items != "":
		return row.refundItems(o.Total.Currency), false
	case state != "" && isNoAmount(amount) && items == "" && refundSucceeded(state, r.policies) && !r.afterRefunds:
		return o.Total, true
	case unpaid, denied, saysNoRefund(amount):
		return domain.Money{Currency: o.Total.Currency}, false
	case amount != "":
		m, _, _ = row.Signed("refunded", o.Total.Currency)
		return m, false
	case items != "":
		return row.refundItems(o.Total.Currency), false
	}
	return m, false
}

// isNoAmount reports whether a cell is empty, zero, or says that there is no refund.
func isNoAmount(text string) bool {
	return strings.Trim(text, "0.,¥￥元 ") == "" || saysNoRefund(text)
}

// refundSucceeded reports whether a refund status is known, or mapped, to mean that the money went back.
func refundSucceeded(status string, policies []domain.Policy) bool {
	return saysRefundPaid(status) || slices.ContainsFunc(policies, func(p domain.Policy) bool {
		state, _ := p.ReadOrderState(fitState(refundStatusPrefix + status))
		return state == domain.OrderRefunded
	})
}

// refundItem finds the amounts in a WooCommerce list, "amount:5.00|reason:late|date:…;amount:…".
// A reason is free text and may contain the separators.
var refundItem = regexp.MustCompile(`(?:^|;)\s*(?:[a-z_]+:[^|;]*\|)*?amount:([^|;]*)`)

// refundItems adds up a list of refunds.
func (r Row) refundItems(currency domain.Currency) domain.Money {
	list, sum := r.Text("refund_items"), domain.Money{Currency: currency}
	items := refundItem.FindAllStringSubmatch(list, -1)
	ok := len(items) > 0
	scale, _ := currency.Scale()
	for _, item := range items {
		a, err := (&cell.Habits{Decimal: '.'}).Amount(cell.Cell{Text: item[1]}, string(currency), scale)
		m, invalid := domain.ParseMoney(a.Text, currency)
		sum.Minor += m.Minor
		if ok = err == nil && invalid == nil && sum.Minor <= domain.MaxMinor; !ok {
			break
		}
	}
	if !ok {
		r.Errorf("refund_items", "%s", r.of.Say("order.refund_items", "text", strconv.Quote(list)))
	}
	return sum
}

// refundRow reports whether a row is a refund of its order, and collects it in the first pass.
func (r *Orders) refundRow(row Row, order string, currency domain.Currency) bool {
	scale, known := currency.Scale()
	if a, err := row.Amount("total", string(currency), scale); err != nil || !a.Negative || !known {
		return false
	}
	if !r.in.RefundRows() {
		row.Errorf("total", "%s", r.in.Say("order.negative", "text", strconv.Quote(row.Text("total"))))
		return true
	}
	flawsBefore := len(*row.flaws)
	m, _, _ := row.Signed("total", currency)
	at := row.Moment("placed_at", time.UTC)
	if len(*row.flaws) > flawsBefore { // under a wrong identity, the refund would count twice after a repair
		return true
	}
	if r.passes > 0 {
		return true
	}
	if r.listed++; r.listed > maxRefundRows || len(r.refunds[order]) == maxOrderRefunds {
		r.in.RowOf(row.Row).Errorf("total", "%s", r.in.Say("order.refund_rows", "file", maxRefundRows, "order", maxOrderRefunds))
		return true
	}
	// A refund row has no number. Its time, its amount and its rank among equal rows identify
	// it in files that overlap. The time is as written, whatever the merchant's zone.
	stem, rank := at.Format(time.RFC3339)+" "+strconv.FormatInt(m.Minor, 10)+" ", 1
	for _, earlier := range r.refunds[order] {
		if strings.HasPrefix(earlier.Reference, stem) {
			rank++
		}
	}
	if r.refunds == nil {
		r.refunds = map[string][]types.Refund{}
	}
	r.refunds[order] = append(r.refunds[order], types.Refund{Money: types.Money{Amount: m.Amount(), Currency: string(currency)}, Reference: fmt.Sprint(stem, rank)})
	return true
}
