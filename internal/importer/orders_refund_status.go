package importer

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
)

// These refund statuses, folded, add to the order states that mean the same. They are not order
// states themselves: 已取消 or "pending" says something else of a refund than of an order.
var (
	refundNone   = foldWords("无售后", "否", "no")
	refundClosed = foldWords(
		"已取消", "已关闭", "已撤销", "已拒绝", "退款取消", "退款已取消", "退款已关闭", "售后取消", "售后已取消", "售后已关闭",
		"退款关闭", "退款關閉", "售后关闭", "售後關閉", "closed", "cancelled", "canceled", "rejected", "declined",
	)
	refundPaid = foldWords("已全额退款", "同意退款，退款成功", "退款完成", "退款已完成")
	refundPart = foldWords("部分退款", "已部分退款", "部分退款成功", "partially refunded")
	// The first four are Taobao's, as refund_status of taobao.refund.get lists them.
	refundOpen = foldWords(
		"买家已经申请退款，等待卖家同意", "卖家已经同意退款，等待买家退货", "买家已经退货，等待卖家确认收货", "卖家拒绝退款",
		"WAIT_SELLER_AGREE", "WAIT_BUYER_RETURN_GOODS", "WAIT_SELLER_CONFIRM_GOODS", "SELLER_REFUSE_BUYER",
		"售后中", "售后处理中", "售后待处理", "待商家处理", "待买家退货", "待商家收货", "申请退款", "退款申请中", "退款处理中", "处理中",
		"pending", "requested", "processing", "in progress", domain.OrderRefundOpen,
	)
)

// refundStatusPrefix starts the order state that stands for an unknown refund status. The ledger
// then blocks the order, logs the word and reads the policy's order_states, as for any other state.
const refundStatusPrefix = "refund status: "

// maxStateChars is the API's limit.
const maxStateChars = 64

// refundStatus is what the rows of an order say of its refunds, besides the amount.
type refundStatus struct {
	open, paid, closed bool
	unknown            []string // sorted
	hides              bool     // the amount is that of an unpaid request, behind which an earlier refund may be
	requested          int64    // that amount, in minor units, unless the status says that nothing was refunded
}

func saysRefundPaid(status string) bool {
	return domain.OrderState(status) == domain.OrderRefunded || slices.Contains(refundPaid, domain.FoldWord(status))
}

// refundStatus reads the column of that name.
func (r *Orders) refundStatus(row Row) refundStatus {
	status := row.OneLine("refund_state")
	word := domain.FoldWord(status)
	givesAmount := !isNoAmount(row.Text("refunded")) || row.Text("refund_items") != ""
	switch {
	case slices.Contains(refundClosed, word):
		return refundStatus{closed: true}
	case status == "", saysNoRefund(status), slices.Contains(refundNone, word), slices.Contains(refundPart, word) && givesAmount:
		return refundStatus{}
	case saysRefundPaid(status):
		return refundStatus{paid: true}
	case slices.Contains(refundOpen, word), domain.OrderState(status) == domain.OrderCancelling:
		return refundStatus{open: true}
	case r.readsAs(fitState(refundStatusPrefix+status), domain.OrderRefundOpen):
		return refundStatus{open: true}
	}
	return refundStatus{unknown: []string{status}}
}

// add joins another row of the order.
func (s *refundStatus) add(row refundStatus) {
	s.open = s.open || row.open
	s.paid = s.paid || row.paid
	s.closed = s.closed || row.closed
	s.hides = s.hides || row.hides
	s.requested = min(s.requested+row.requested, domain.MaxMinor)
	if len(row.unknown) > 0 {
		s.unknown = slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.unknown, row.unknown))))
	}
}

// state returns the state to store for an order whose own is given. It never makes a blocked
// order payable.
func (s refundStatus) state(own string, policies []domain.Policy) string {
	if !s.open && len(s.unknown) == 0 {
		return own
	}
	known, payable := readState(own, policies)
	words := refundStatusPrefix + strings.Join(s.unknown, "; ")
	switch {
	case len(s.unknown) > 0 && !known: // mapping only one of them must not release the order
		return fitState(own + "; " + words)
	case !payable:
		return own
	case len(s.unknown) > 0:
		return fitState(words)
	}
	return domain.OrderRefundOpen
}

// readState reports whether all policies know an order's state, and whether it is one that they pay in.
func readState(said string, policies []domain.Policy) (known, payable bool) {
	if said == "" {
		return true, true
	}
	if len(policies) == 0 {
		policies = []domain.Policy{domain.DefaultPolicy("CNY")}
	}
	payable = true
	for i := range policies {
		state, known := policies[i].ReadOrderState(said)
		if !known {
			return false, false
		}
		denies := func(word string) bool {
			return word == state || domain.SameWord(word, said) || domain.OrderState(word) == state
		}
		ended := state == domain.OrderCancelled || state == domain.OrderRefunded
		payable = payable && !ended && !slices.ContainsFunc(policies[i].OrderStatesDenied, denies)
	}
	return true, payable
}

// fitState shortens a state to the limits. A checksum keeps different ones apart.
func fitState(state string) string {
	if utf8.RuneCountInString(state) <= maxStateChars && len(state) <= domain.MaxReferenceBytes {
		return state
	}
	const kept = 28 // characters of up to four bytes
	return fmt.Sprintf("%.*s… %08x", kept, state, crc32.ChecksumIEEE([]byte(state)))
}
