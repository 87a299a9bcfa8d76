// Package codepage makes UTF-8 of a text.
//
// The encoding is that of the byte-order mark, else UTF-8 if the text is that, else the one
// that somebody names, else the code page of the merchant's currency. Nothing is inferred from
// the words of a text: a one-byte code page decodes anything, so a wrong guess would be silent.
// A text that may as well be UTF-8 as in that code page is refused.
package codepage

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strconv"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Page is how one text is encoded. The zero Page is UTF-8.
type Page struct {
	Name string // "utf-8", "gb18030"
	enc  encoding.Encoding
	mark int // bytes of the byte-order mark
}

// Names are examples of the names that Named takes.
func Names() []string { return []string{"gb18030", "big5", "windows-1252"} }

// currencies lists, for each code page, the currencies in whose countries Windows saves text in it. A currency
// that spans several, as EUR does, is in no list.
var currencies = map[string]string{
	"gb18030":      "CNY",
	"big5":         "TWD HKD MOP",
	"shift_jis":    "JPY",
	"euc-kr":       "KRW",
	"windows-874":  "THB",
	"windows-1250": "PLN CZK HUF RON",
	"windows-1251": "RUB UAH",
	"windows-1252": "USD GBP CAD AUD NZD CHF SEK NOK DKK MXN BRL",
	"windows-1254": "TRY",
	"windows-1255": "ILS",
	"windows-1258": "VND",
}

// Of returns the name of a currency's code page, or "".
func Of(currency string) string {
	for name, codes := range currencies {
		if len(currency) == 3 && strings.Contains(codes, currency) {
			return name
		}
	}
	return ""
}

// Choose reads all of a text to choose its encoding. named is what somebody said, or "". usual is called
// only if the text may not be Unicode and none is named; it may be nil, or return "".
func Choose(r io.Reader, named string, usual func() (string, error)) (Page, error) {
	in := bufio.NewReaderSize(r, 256<<10)
	start, err := in.Peek(3)
	if err != nil && !errors.Is(err, io.EOF) {
		return Page{}, err
	}
	if p, ok := marked(start); ok {
		return p, nil
	}
	if named != "" {
		if said, err := Named(named); err != nil || strings.HasPrefix(said.Name, "utf-16") { // its zeros are valid UTF-8
			return said, err
		}
	}
	seen, err := count(in)
	if err != nil {
		return Page{}, err
	}
	isValid := seen.broken == 0
	isDamaged := !isValid && seen.wide > seen.broken && named == "" // exports cut titles within a character, which is reported at its cell
	isCertain := isValid && !seen.mayBeDoubleByte()
	if isCertain || isDamaged {
		return Page{Name: "utf-8"}, nil
	}
	if named == "" && usual != nil {
		if named, err = usual(); err != nil {
			return Page{}, err
		}
	}
	switch {
	case isValid:
		return utf8Unless(named)
	case named == "":
		return Page{}, fault.New("text.which")
	}
	return Named(named)
}

// utf8Unless refuses a text that may be in a double-byte code page, if the named one is such. The name cannot
// decide: scripts pass it for all their files, and a batch that is decoded differently gets other keys.
func utf8Unless(named string) (Page, error) {
	switch other, _ := Named(named); other.Name {
	case "gb18030", "gbk", "big5", "euc-kr", "euc-jp", "shift_jis":
		return Page{}, fault.New("text.either", "name", other.Name)
	}
	return Page{Name: "utf-8"}, nil
}

// Named looks up a name of the WHATWG's Encoding Standard, or the number of a common Windows code page.
func Named(name string) (Page, error) {
	label := strings.ToLower(strings.TrimSpace(name))
	switch label {
	case "gbk", "gb2312", "cp936", "936": // subsets, which people name for the whole
		label = "gb18030"
	case "cp950", "950":
		label = "big5"
	case "1252":
		label = "windows-1252"
	}
	enc, err := htmlindex.Get(label)
	if err != nil {
		return Page{}, fault.New("text.unknown", "name", strconv.Quote(name))
	}
	canonical, _ := htmlindex.Name(enc)
	if canonical == "utf-8" {
		return Page{Name: canonical}, nil
	}
	return Page{Name: canonical, enc: enc}, nil
}

func marked(start []byte) (Page, bool) {
	switch {
	case bytes.HasPrefix(start, []byte("\xef\xbb\xbf")):
		return Page{Name: "utf-8", mark: 3}, true
	case bytes.HasPrefix(start, []byte("\xff\xfe")):
		return Page{Name: "utf-16le", enc: unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)}, true
	case bytes.HasPrefix(start, []byte("\xfe\xff")):
		return Page{Name: "utf-16be", enc: unicode.UTF16(unicode.BigEndian, unicode.UseBOM)}, true
	}
	return Page{}, false
}

// Reader makes UTF-8 of a text. What is not in the encoding becomes U+FFFD, but stays as
// it is in what should be UTF-8.
func (p Page) Reader(r io.Reader) io.Reader {
	if p.enc != nil {
		return transform.NewReader(r, p.enc.NewDecoder())
	}
	in := bufio.NewReader(r)
	_, _ = in.Discard(p.mark) // Choose has seen the mark
	return in
}
