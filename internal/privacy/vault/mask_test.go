package vault

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestMask(t *testing.T) {
	for _, tt := range []struct {
		kind  Kind
		value string
		want  string
	}{
		{Phone, "13812345678", "138****5678"},
		{Phone, "+8613812345678", "+86****5678"},
		{Phone, "23456789", "****89"},
		{Phone, "110", "****"},
		{Customer, "17850", "1****0"},
		{Customer, "customer-17850", "cu****50"},
		{Customer, "山间茶", "山****"},
		{Customer, "山", "****"},
		{Customer, "ab", "****"},
		{Customer, "li.wei@example.com", "l****@example.com"},
		{Customer, "x@example.com", "****@example.com"},
		{Customer, "@handle-of-somebody", "****@handle-of-somebody"},
		{Customer, "王小明的賬號八字", "王小****八字"},
		{Customer, "e\x1b[31m-red-account", "e*****nt"},
		{Customer, "", "****"},
		{Customer, "bea@example.com, Bea Li", "b****@example.com"},
		{Customer, "bea@example.com，李四", "b****@example.com"},

		// Accounts that can be paid, in every spelling that a rail takes: never the holder's name.
		{Customer, "bank：6222021234567890123，李四", "bank:****0123"},
		{Customer, "ｂａｎｋ : ６２２２ ０２１２ ３４５６ ７８９０，李四", "bank:****7890"},
		{Customer, "\ufeffbank:6222021234567890123, 李四", "bank:****0123"},
		{Customer, "bank:李四, 6222021234567890123", "bank:****"},
		{Customer, "bank:6222021234567890123 李四", "bank:****"},
		{Customer, "bank:6222021234567890123 Bea Li", "bank:****"},
		{Customer, "alipay：bea@example.com，Bea Li", "alipay:****com"},
		{Customer, "wechat：o-MYE42l80oelYMDE34nYD456Xoy，欧阳娜娜", "wechat:****6Xoy"},
		{Customer, "wechat:o-MYE42l80oelYMDE34nYD456Xoy Bea Zhang", "wechat:****"},
		{Payee, "bank:DE89370400440532013000, Bea Li", "bank:****3000, B**"},

		// An approver has to recognize a payee.
		{Payee, "alipay:wangxiaoming@163.com, 王小明", "alipay:wan****@163.com, 王**"},
		{Payee, "alipay：bea@example.com，李四", "alipay:b****@example.com, 李**"},
		{Payee, "alipay:x@example.com, X", "alipay:****@example.com"},
		{Payee, "alipay:bea@example.com李四", "alipay:****"},
		{Payee, "alipay:bea@example.com Bea Li", "alipay:****"},
		{Payee, "alipay:+8613812345678, 欧阳娜娜", "alipay:138****5678, 欧**"},
		{Payee, "alipay:2088123412345678", "alipay:****5678"},
		{Payee, "bank:李四, 6222021234567890123", "bank:****"},
	} {
		got := Mask(tt.kind, tt.value)
		if got != tt.want {
			t.Errorf("Mask(%s, %q) = %q, want %q", tt.kind, tt.value, got, tt.want)
		}
		if !utf8.ValidString(got) {
			t.Errorf("Mask(%s, %q) = %q cuts a character", tt.kind, tt.value, got)
		}
	}
}

func TestMaskHides(t *testing.T) {
	for n := 1; n <= 40; n++ {
		value := strings.Repeat("é", n)
		for _, kind := range []Kind{Phone, Customer} {
			if shown := strings.Count(Mask(kind, value), "é"); shown > 7 || shown == n {
				t.Errorf("Mask(%s) shows %d of %d characters", kind, shown, n)
			}
		}
	}
}
