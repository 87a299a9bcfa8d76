package codepage

import (
	"errors"
	"io"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"

	"github.com/amends-ledger/amends/internal/sheet/fault"
)

const (
	hans   = "订单编号,买家会员名,总金额\n2312,张伟,12.30\n"
	hant   = "訂單編號,買家,金額\n2312,陳大文,12.30\n"
	latin  = "order_no,customer\n9202,Müller\n9203,José\n"
	mostly = "order_no,customer\n9202,Zoë\n9203,José\n9204,M\xfcller\n"
)

func encoded(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	out, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestChoose(t *testing.T) {
	t.Parallel()
	gbk, big5, western := simplifiedchinese.GBK, traditionalchinese.Big5, charmap.Windows1252
	long := strings.Repeat("订", 100_000) // a character lies across two reads
	for _, test := range []struct{ name, text, named, currency, want, page string }{
		{"UTF-8", hans, "", "CNY", hans, "utf-8"},
		{"UTF-8 with its mark", "\ufeff" + hans, "", "", hans, "utf-8"},
		{"UTF-8, though somebody says another", long, "gb18030", "", long, "utf-8"},
		{"UTF-16", encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), hans), "", "", hans, "utf-16le"},
		{"UTF-16, the other way round", encoded(t, unicode.UTF16(unicode.BigEndian, unicode.UseBOM), hans), "", "", hans, "utf-16be"},
		{"UTF-16 by name", encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "a,b"), "utf-16le", "", "a,b", "utf-16le"},
		{"yuan", encoded(t, gbk, hans), "", "CNY", hans, "gb18030"},
		{"Hong Kong dollars", encoded(t, big5, hant), "", "HKD", hant, "big5"},
		{"pounds", encoded(t, western, latin), "", "GBP", latin, "windows-1252"},
		{"koruna", encoded(t, charmap.Windows1250, "Dvořák"), "", "CZK", "Dvořák", "windows-1250"},
		{"a name before the currency", encoded(t, korean.EUCKR, "김"), "euc-kr", "CNY", "김", "euc-kr"},
		{"by its old name", encoded(t, gbk, hans), "GB2312", "", hans, "gb18030"},
		{"a damaged letter in UTF-8", mostly, "", "CNY", mostly, "utf-8"},
	} {
		t.Run(test.name, func(t *testing.T) {
			p, err := Choose(strings.NewReader(test.text), test.named, usualFor(test.currency))
			if err != nil {
				t.Fatal(err)
			}
			got, err := io.ReadAll(p.Reader(strings.NewReader(test.text)))
			if err != nil || string(got) != test.want || p.Name != test.page {
				t.Errorf("in %s it is %q, %v; want %s, %q", p.Name, got, err, test.page, test.want)
			}
		})
	}
}

func usualFor(currency string) func() (string, error) {
	return func() (string, error) { return Of(currency), nil }
}

func TestNoCodePageIsGuessed(t *testing.T) {
	t.Parallel()
	for _, usual := range []func() (string, error){nil, usualFor("EUR"), usualFor("")} {
		if p, err := Choose(strings.NewReader(encoded(t, charmap.Windows1252, latin)), "", usual); !errors.Is(err, fault.New("text.which")) {
			t.Errorf("taken for %s, %v", p.Name, err)
		}
	}
	if _, err := Choose(strings.NewReader("a"), "ebcdic", nil); !errors.Is(err, fault.New("text.unknown")) {
		t.Error(err)
	}
	for name := range currencies {
		if p, err := Named(name); p.Name != name {
			t.Error(name, err)
		}
	}
}

func TestTextThatIsValidInTwoEncodings(t *testing.T) {
	t.Parallel()
	gbk := func(name string) string { return "name,amount\n" + encoded(t, simplifiedchinese.GBK, name) + ",5\n" }
	for _, test := range []struct {
		name, text, named, currency string
		isRefused                   bool
	}{
		{"a GBK name, with its encoding", gbk("郑伟"), "gbk", "", true},
		{"a GBK name, in a shop that pays yuan", gbk("郑伟"), "", "CNY", true},
		{"a GBK name with a space", gbk("郑 伟"), "gb18030", "", true},
		{"a GBK name that begins like a sign", gbk("楼伟"), "gb18030", "", true},
		{"UTF-8 by name", gbk("郑伟"), "utf-8", "CNY", false},
		{"UTF-8 by its mark", "\ufeff" + gbk("郑伟"), "gb18030", "", false},
		{"a one-byte code page", "да", "windows-1251", "", false},
		{"no code page", "да", "", "EUR", false},
		{"Chinese", "郑伟,é", "gb18030", "", false},
		{"an accent at the end", "José", "gb18030", "", false},
		{"an accent at the start", "émile", "gb18030", "", false},
		{"Cyrillic", "Иван", "gb18030", "", false},
		{"signs", "¥ 5,£5", "gb18030", "", false},
	} {
		p, err := Choose(strings.NewReader(test.text), test.named, usualFor(test.currency))
		if isRefused := errors.Is(err, fault.New("text.either")); isRefused != test.isRefused || !isRefused && p.Name != "utf-8" {
			t.Errorf("%s: %s, %v", test.name, p.Name, err)
		}
	}
}
