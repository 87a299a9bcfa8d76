package person

import (
	"errors"
	"fmt"
	"testing"
	"time"
	"unicode/utf8"
)

func TestOnePersonHasOneForm(t *testing.T) {
	for _, same := range [][]string{
		{"bea@example.com", "Bea@Example.com", " BEA@EXAMPLE.COM\t", "ｂｅａ＠ｅｘａｍｐｌｅ．ｃｏｍ", "\u200bbea@example.com\ufeff"},
		{"josé", "jose\u0301", "JOSÉ", "JOSE\u0301 "},
		{"张三", "张三 ", "　张三"},
		{"zhang san", "Zhang　San", "zhang  san", "zhang\u00a0san"},
		{"ガ商店", "ｶﾞ商店", "カ\u3099商店"},
		{"jd_1738", "JD_1738", "ＪＤ＿１７３８"},
		{"+8613800138000", "13800138000", "138 0013 8000", "138-0013-8000", "86-13800138000", "8613800138000", "+86 138 0013 8000", "008613800138000", "１３８００１３８０００", "（+86）13800138000"},
		{"+442079460000", "+44 20 7946 0000", "+44 (0)20 7946 0000", "0044 20 7946 0000"},
		{"10012345", " 10012345 "},
		{"2011-17"},
		{"2012345678"},  // a number of the shop's, though it could be a phone that stands still
		{"02161234567"}, // likewise
		{"2161234567"},
		{"user²"},
		{"user2"},
		{"user-2"},
		{"1.38e+10", "1.38E+10"},
		{"..."},
	} {
		for _, said := range same {
			if got := Account(said, "CN"); got != same[0] {
				t.Errorf("%q is %q, want %q", said, got, same[0])
			}
			if got := Account(same[0], ""); got != same[0] {
				t.Errorf("the form %q has the form %q", same[0], got)
			}
		}
	}
}

func TestPhone(t *testing.T) {
	for _, c := range []struct{ said, country, want string }{
		{"13800138000", "CN", "+8613800138000"},
		{"13800138000", "", "+8613800138000"},
		{"13800138000", "FR", "+8613800138000"}, // no number of France
		{"138 0013 8000", "CN", "+8613800138000"},
		{"+8613800138000", "GB", "+8613800138000"},
		{"+86 154 1234 5678", "CN", "+8615412345678"}, // of a range that may come into use
		{"021-6123 4567", "CN", "+862161234567"},
		{"06 12 34 56 78", "FR", "+33612345678"},
		{"+33 6 12 34 56 78", "CN", "+33612345678"},
		{"1 380 213 8000", "US", "+13802138000"},
		{"07700 900123", "GB", ""},
		{"+447700900123", "GB", "+447700900123"},
		{"0612345678", "CN", ""},
		{"abc", "CN", ""},
		{"", "CN", ""},
		{"1.38E+10", "CN", ""},
		{"1380013800", "CN", ""},   // a digit is missing
		{"138001380001", "CN", ""}, // one too many
		{"10086", "CN", ""},
		{"+123", "CN", ""},
		{"13800138000 ext 5", "CN", ""},
		{"order 13800138000", "CN", ""},
		{"1-800-FLOWERS", "US", ""},
		{"demo-inbox/shop/amy", "CN", ""},
	} {
		got, err := Phone(c.said, c.country)
		if got != c.want || (err == nil) != (c.want != "") || err != nil && !errors.Is(err, ErrNoPhone) {
			t.Errorf("%q in %q is %q, %v; want %q", c.said, c.country, got, err, c.want)
		}
	}
}

// The short way for most numbers must come to what the library does.
func TestShortWayForHomeMobiles(t *testing.T) {
	for prefix := 100; prefix < 200; prefix++ {
		for _, rest := range []string{"00138000", "99999999", "12345678"} {
			said := fmt.Sprint(prefix) + rest
			short := homeMobile(said, Home)
			if n, valid := read(said, Home); short != "" && (!valid || short != "+86"+said) {
				t.Errorf("%s is %s by the short way, and %v (in use: %t) by the library", said, short, n, valid)
			}
		}
	}
}

func TestCountry(t *testing.T) {
	for zone, want := range map[string]string{
		"Asia/Shanghai": "CN", "PRC": "CN", "Asia/Hong_Kong": "HK", "Europe/Paris": "FR", "America/New_York": "US",
		"Europe/Stockholm": "SE", "Asia/Taipei": "TW", "UTC": "", "": "", "Etc/GMT-8": "", "Paris": "", "CN": "",
	} {
		if got := Country(zone); got != want {
			t.Errorf("%q is in %q, want %q", zone, got, want)
		}
		if _, err := time.LoadLocation(zone); want != "" && err != nil {
			t.Error(err)
		}
	}
}

func FuzzAccount(f *testing.F) {
	for _, s := range []string{"Bea@Example.com ", "１３８ 0013-8000", "ΐ\u0345ß", "İ", "ﾞ", "+1(2"} {
		f.Add(s, "CN")
	}
	f.Fuzz(func(t *testing.T, said, country string) {
		if !utf8.ValidString(said) {
			return
		}
		form := Account(said, country)
		if again := Account(form, country); again != form {
			t.Errorf("%q is %q, which is %q", said, form, again)
		}
		if !NeedsCountry(said) && Account(said, "") != form {
			t.Errorf("%q depends on the country %q", said, country)
		}
		if phone, err := Phone(said, country); err == nil {
			if again, err := Phone(phone, ""); again != phone || err != nil {
				t.Errorf("%q is %q, which is %q, %v", said, phone, again, err)
			}
		}
	})
}

func BenchmarkAccount(b *testing.B) {
	for name, said := range map[string]string{
		"plain": "buyer-000123@example.com", "capitals": "Buyer-000123@example.com", "digits": "10012345", "mobile": "13800138000",
		"chinese": "张三的店铺", "abroad": "+33 6 12 34 56 78",
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				Account(said, "CN")
			}
		})
	}
}
