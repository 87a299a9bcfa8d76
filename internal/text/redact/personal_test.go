package redact

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestPersonalMasks(t *testing.T) {
	for text, want := range map[string]string{
		"bea.quorn@example.com called":           "**** called",
		"邮箱ＢＥＡ＠ｑｑ．ｃｏｍ，已联系":                       "邮箱****，已联系",
		"write to josé.luis@example.es.":         "write to ****.",
		"联系：张三@qq.com":                           "联系：****",
		"电话13800138000已联系":                       "电话****已联系",
		"１３８００１３８０００":                            "****",
		"138 0013 8000, 138-0013-8001":           "****, ****",
		"138.0013.8000":                          "****",
		"138\u200b0013\u20148000":                "****",
		"+86 138 0013 8000 twice":                "**** twice",
		"(+86)13800138000":                       "****",
		"008613800138000":                        "****",
		"wx13800138000":                          "wx****",
		"13800138000 13900139000":                "**** ****",
		"order 13800138000":                      "order ****",
		"call (010) 6552-9988":                   "call ****",
		"+44 20 7946 0958":                       "****",
		"0912-345-678":                           "****",
		"HK 9123 4567":                           "HK ****",
		"(415) 555-2671":                         "****",
		"6222 0200 0000 0007 112 张":              "**** 张",
		"bank:6222020000000007112":               "bank:****",
		"alipay 2088123456789012":                "alipay ****",
		"4111-1111-1111-1111":                    "****",
		"paid to 123456789012":                   "paid to ****",
		"账号：1234567":                             "账号：****",
		"身份证11010519491231002X。":                 "身份证****。",
		"110105 19491231 002x":                   "****",
		"Visa4111111111111111":                   "Visa****",
		"5555555555554444exp 12/28":              "****exp 12/28",
		"amex378282246310005":                    "amex****",
		"137/1234/5678":                          "****",
		"call 010/65529988 or 415/555/0134":      "call **** or ****",
		"4111/1111/1111/1111":                    "****",
		"13800138000/13900139000":                "****/****",
		"bea.lin@example,com wrote":              "**** wrote",
		"邮箱bea@qq。com":                           "邮箱****",
		"bea.lin(at)example.com":                 "****",
		"to bea [AT] example [dot] co.uk now":    "to **** now",
		"bea（at）example.com":                     "****",
		"phone for this order 415-555-0134":      "phone for this order ****",
		"phone on the order: 4155550134":         "phone on the order: ****",
		"about my order (415) 555-0134":          "about my order ****",
		"A123456789":                             "****",
		"GB82 WEST 1234 5698 7654 32 is the one": "**** is the one",
		"DE89370400440532013000":                 "****",
		"BE68 5390 0754 7034 then":               "**** then",
		"wechat:o4GgauInH_RCEdvrrNGrntXDu6D4 12": "wechat:**** 12",
		"2026-03-01 13800138000 12.50":           "2026-03-01 **** 12.50",
	} {
		if got := Personal(text); got != want {
			t.Errorf("Personal(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestPersonalKeeps(t *testing.T) {
	const order = "3141592653589793238"
	for _, text := range []string{
		"", "late by 3 days", "运费补偿10元", "see " + order + " again", "P0123456789ABCDEFGHJK-D1",
		"2026-03-01 10:15:00", "2026-03-01T10:15:00.123456789Z", "2026/3/1-2026/3/15", "01.03.2026", "20260301", "20260301-20260315", "20260301101500",
		"2026年03月01日 10点", "1234567.89 and 1,234,567.89", "12.50 13.50 14.50", "CNY 12345678", "12345678元", "3 @ 5.00", "sizes 36 37 38 39 40",
		"serial no. 123456789012", "流水号：123456789012345", "快递单号 773012345678901", "SF1234567890123", "1330000071100999991182020050700019480001",
		"b7f0c2f4-93a5-4a0e-8d43-13800138000a", "138****8000", "l****@example.com",
		"YT4111111111111111", "order4111111111111111", "Visa4111111111111112", "1Z999AA10123456784", "03/15/2026", "2026/03/15", "03/15-03/16", "200/500/1000",
		"tracking 7730/1234/5678", "phone case, order 1234567890", "order 112-1234567-1234567", "thanks @amy,net 5", "it (the cat) left.today",
	} {
		if got := Personal(text, order, "8000"); got != text {
			t.Errorf("Personal(%q) = %q", text, got)
		}
	}
	if got := Personal("138-0013-8000 "+order, order, "8000"); got != Mask+" "+order {
		t.Errorf("a phone next to the order: %q", got)
	}
}

func TestFields(t *testing.T) {
	const stored = `{"order_no":"13900139000","why":"say \":\" 13800138000 of 13900139000, 3141592653589793239","x":{"buyer_note":"a@b.cn"},"n":1}`
	const want = `{"order_no":"13900139000","why":"say \":\" **** of 13900139000, 3141592653589793239","x":{"buyer_note":"****"},"n":1}`
	if got := string(Fields([]byte(stored))); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func FuzzPersonal(f *testing.F) {
	f.Add("a@b.cn +86 138 0013 8000 (010) 65529988 GB82 WEST 1234 5698 7654 32 11010519491231002X \xff")
	f.Fuzz(func(t *testing.T, text string) {
		got := Personal(text)
		if utf8.RuneCountInString(got) > utf8.RuneCountInString(text) || got != text && !strings.Contains(got, Mask) {
			t.Errorf("Personal(%q) = %q", text, got)
		}
		Fields([]byte(text))
	})
}

func BenchmarkPersonalPlainText(b *testing.B) {
	for b.Loop() {
		Personal("包裹晚到了3天，补偿运费 sorry for the delay")
	}
}
