package sms

import (
	"encoding/json"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/text/redact"
)

// However a provider spells number and code in what it says: nobody reads them later.
func TestRedact(t *testing.T) {
	for _, to := range []string{"+8613800138000", "13800138000", "+86 138 0013 8000"} {
		m := &Message{To: to, Code: "402718"}
		for _, spelling := range []string{
			"13800138000", "138 0013 8000", "138-0013-8000", "138.0013.8000", "(138) 0013-8000", "138–0013–8000", "138\u00a00013\u200b8000",
			"１３８００１３８０００", "１３８－００１３－８０００", "١٣٨٠٠١٣٨٠٠٠", url.QueryEscape("138 0013 8000"), url.PathEscape("１３８００１３８０００"),
			url.QueryEscape(url.QueryEscape("138 0013 8000")), `\u0031\u0033\u0038\u0030\u0030\u0031\u0033\u0038\u0030\u0030\u0030`,
		} {
			for _, prefix := range []string{"", "+86", "+86 ", "%2B86", "%252B86", "0086", "+86-", "＋８６ "} {
				text := "send to=" + prefix + spelling + "&code=402718: refused"
				got := Redact(*m, text)
				if want := "&code=[code]: refused"; !strings.HasPrefix(got, "send to=") || !strings.HasSuffix(got, "[phone]"+want) || digitsIn(got) > 5 {
					t.Errorf("to %s: %q becomes %q", to, text, got)
				}
			}
		}
	}
	m := &Message{To: "+442079460000", Code: "402718"}
	for text, want := range map[string]string{
		"code 402 718, 402-718 and ４０２７１８":                          "code [code], [code] and [code]",
		"call 020 7946 0000":                                        "call 0[phone]",
		"two: +442079460000 +442079460000":                          "two: [phone] [phone]",
		"error 500 at 2026-03-02T10:11:12Z, request 79461234, 100%": "error 500 at 2026-03-02T10:11:12Z, request 79461234, 100%",
		"half %4 an escape \\u00 and \xff a broken byte":            "half %4 an escape \\u00 and \xff a broken byte",
		"": "",
	} {
		if got := Redact(*m, text); got != want {
			t.Errorf("%q becomes %q, not %q", text, got, want)
		}
	}
	if got := Redact(Message{To: "inbox-7", Code: "402718"}, "no inbox-7 here"); got != "no [phone] here" {
		t.Errorf("an inbox: %q", got)
	}
}

func digitsIn(text string) (n int) {
	for _, c := range text {
		if redact.Digit(c) >= 0 {
			n++
		}
	}
	return n
}

func FuzzRedact(f *testing.F) {
	f.Add("a 138-0013-8000 b", "%2B")
	f.Add("\xff%e4%b8", "\\u003")
	f.Fuzz(func(t *testing.T, before, after string) {
		m := &Message{To: "+8613800138000", Code: "402718"}
		text := before + " " + m.To + " " + after
		got := Redact(*m, text)
		if strings.Contains(got, "13800138000") {
			t.Errorf("%q becomes %q", text, got)
		}
		if _, err := json.Marshal(got); err != nil {
			t.Error(err)
		}
	})
}
