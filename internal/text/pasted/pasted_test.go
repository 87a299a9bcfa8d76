package pasted_test

import (
	"testing"

	"github.com/amends-ledger/amends/internal/text/pasted"
)

func TestText(t *testing.T) {
	for text, want := range map[string]string{"\ufeffsecret\r\n": "secret", " a b\t": "a b", "\u3000x": "x", "": ""} {
		if got := pasted.Text(text); got != want {
			t.Errorf("%q is %q", text, got)
		}
	}
}

func TestPEM(t *testing.T) {
	const one = "-----BEGIN KEY-----\nAAAA==\n-----END KEY-----\n"
	for text, want := range map[string]string{
		one: one, "\ufeff" + one: one, "-----BEGIN KEY----- AA AA== -----END KEY-----": one, `-----BEGIN KEY-----\nAAAA==\r\n-----END KEY-----`: one,
		"first\n" + one + "second\n  " + one: one + one, " AA\nAA==\n": "AAAA==",
	} {
		got, kind := pasted.PEM(text)
		if got != want || (kind == "KEY") != (len(want) >= len(one)) {
			t.Errorf("%q is %q, %q", text, got, kind)
		}
	}
}

func TestAccountKind(t *testing.T) {
	for number, want := range map[string]string{
		"１３８ 1234 0001": "alipay", "+86 138-1234-0001": "alipay", "bea@example.com，李": "alipay", "2088000000000077": "alipay",
		"6222 0212 0000 0000 013\u200b": "bank", "DE89 3704 0044 0532 0130 00": "bank", "oInventedOpenId0123456789abc": "wechat", "wxid_bea": "", "1234": "",
	} {
		if got := pasted.AccountKind(number); got != want {
			t.Errorf("%q looks like %q, want %q", number, got, want)
		}
	}
}
