package domain

import (
	"slices"
	"testing"
)

// The same state, however it is written.
func TestReadOrderState(t *testing.T) {
	for state, words := range map[string][]string{
		OrderBeforePayment: {"before_payment", "Before Payment", "待付款", "等待買家付款", "等待买家付款 ", "WAIT_BUYER_PAY", "pending", "ＰＥＮＤＩＮＧ", "wc-pending"},
		OrderLocked:        {"锁定中", "已鎖定", "on hold", "ON_HOLD", "On-Hold", "on\u3000hold"},
		OrderCancelling:    {"cancelling", "Canceling", "退款中"},
		OrderCancelled:     {"canceled", " Cancelled", "已取消", "交易关闭", "交易關閉", "voided", "VOIDED"},
		OrderRefunded:      {"refunded", "已发货,退款成功", "已發貨，退款成功"},
		OrderPaid:          {"paid", "待發貨", "Processing", "partially_refunded"},
		OrderShipped:       {"Shipped", "已发货，待签收", "PartiallyShipped", "fulfilled"},
		OrderCompleted:     {"completed", "finished", "交易成功", "FINISHED_L"},
		OrderRefundOpen:    {"refund_open", "Refund open"},
	} {
		for _, word := range words {
			if got, known := ReadOrderState(word); got != state || !known {
				t.Errorf("%q is %q, %t; want %s", word, got, known, state)
			}
		}
		if !slices.Contains(OrderStates(), state) {
			t.Errorf("%s is not listed", state)
		}
	}
	for _, word := range []string{"", " ", "-", "1", "S3", "待審核", "cancelledish"} {
		if got, known := ReadOrderState(word); known {
			t.Errorf("%q is known as %q", word, got)
		}
		if got := OrderState(word); got != word {
			t.Errorf("%q becomes %q", word, got)
		}
	}
}

// Order states are read on the way of every payout.
func TestReadOrderStateCopiesNothing(t *testing.T) {
	for _, word := range []string{"completed", "交易成功", "WAIT_SELLER_SEND_GOODS", "On hold", "Unheard of"} {
		if n := testing.AllocsPerRun(100, func() { ReadOrderState(word) }); n > 0 {
			t.Errorf("%s takes %v allocations", word, n)
		}
	}
}

// Every character that is replaced has a simplified form which is not replaced again.
func TestSimplifiedForms(t *testing.T) {
	if n := len([]rune(traditionalAndSimplified)); n%2 != 0 || n/2 != len(simplified) {
		t.Fatalf("%d characters make %d pairs", n, len(simplified))
	}
	for traditional, simple := range simplified {
		if _, again := simplified[simple]; again {
			t.Errorf("%c becomes %c, which has a simplified form too", traditional, simple)
		}
	}
}
