package cell

import "strings"

// currencies are codes of ISO 4217 by what people write for them, narrow and in capital
// letters. The longest come first, for US$ ends in the sign of others.
var currencies = []struct{ said, code string }{
	{"人民币元", "CNY"},
	{"人民幣元", "CNY"},
	{"人民币", "CNY"},
	{"人民幣", "CNY"},
	{"RENMINBI", "CNY"},
	{"RMB", "CNY"},
	{"CN¥", "CNY"},
	{"新台币", "TWD"},
	{"新臺幣", "TWD"},
	{"新台幣", "TWD"},
	{"台币", "TWD"},
	{"臺幣", "TWD"},
	{"台幣", "TWD"},
	{"NT$", "TWD"},
	{"港币", "HKD"},
	{"港幣", "HKD"},
	{"港元", "HKD"},
	{"HK$", "HKD"},
	{"澳门元", "MOP"},
	{"澳門元", "MOP"},
	{"MOP$", "MOP"},
	{"美元", "USD"},
	{"美金", "USD"},
	{"US$", "USD"},
	{"欧元", "EUR"},
	{"歐元", "EUR"},
	{"€", "EUR"},
	{"英镑", "GBP"},
	{"英鎊", "GBP"},
	{"£", "GBP"},
	{"日元", "JPY"},
	{"日圓", "JPY"},
	{"日币", "JPY"},
	{"日幣", "JPY"},
	{"JP¥", "JPY"},
	{"S$", "SGD"},
	{"A$", "AUD"},
	{"C$", "CAD"},
}

// signs stand for several currencies, the first of which is most often meant. In an
// amount they say little; alone in a cell they name none.
var signs = []struct {
	sign  string
	codes string
}{
	{"¥", "CNY JPY"},
	{"元", "CNY TWD HKD USD SGD MOP"},
	{"圆", "CNY JPY"},
	{"圓", "TWD HKD JPY CNY MOP"},
	{"块", "CNY"},
	{"塊", "TWD"},
	{"$", "USD HKD TWD SGD AUD CAD NZD MXN MOP"},
}

// Currency reads a currency: a code of ISO 4217 in any letters, or a name or sign that
// only one has. What it does not know comes back in capital letters, for the caller to
// look up.
func (c Cell) Currency() string {
	s, _ := c.Said()
	s = strings.ToUpper(narrow(s))
	for _, known := range currencies {
		if s == known.said {
			return known.code
		}
	}
	return s
}

// cutCurrency takes a currency off the beginning or the end of an amount. The currency of
// a sign that several have is all their codes.
func cutCurrency(s string) (rest, currency string) {
	if s == "" || digits(s[:1]) && digits(s[len(s)-1:]) {
		return s, ""
	}
	upper := strings.ToUpper(s)
	if len(upper) != len(s) {
		return s, ""
	}
	cut := func(said string) (string, bool) {
		if strings.HasPrefix(upper, said) {
			return s[len(said):], true
		}
		if strings.HasSuffix(upper, said) {
			return s[:len(s)-len(said)], true
		}
		return s, false
	}
	for _, known := range currencies {
		if rest, ok := cut(known.said); ok {
			return rest, known.code
		}
	}
	for _, known := range signs {
		if rest, ok := cut(known.sign); ok {
			return rest, known.codes
		}
	}
	if code := letters(upper); len(code) == 3 { // a code of ISO 4217
		rest, _ := cut(code)
		return rest, code
	}
	return s, ""
}

// letters is the run of capital letters that s begins or ends with.
func letters(s string) string {
	letter := func(r rune) bool { return 'A' <= r && r <= 'Z' }
	if run := s[:len(s)-len(strings.TrimLeftFunc(s, letter))]; run != "" {
		return run
	}
	return s[len(strings.TrimRightFunc(s, letter)):]
}

// sharesSign reports whether code is among the codes that a sign stands for.
func sharesSign(codes, code string) bool { return strings.Contains(codes, code) }
