package cell

import "strings"

// currencies are codes of ISO 4217 by what people write for them, narrow and in capital
// letters. The longest come first, for US$ ends in the sign of others. A single Latin letter is no sign: 5K is not 5.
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
	{"E£", "EGP"},
	{"£", "GBP"},
	{"日元", "JPY"},
	{"日圓", "JPY"},
	{"日币", "JPY"},
	{"日幣", "JPY"},
	{"JP¥", "JPY"},
	{"S$", "SGD"},
	{"A$", "AUD"},
	{"C$", "CAD"},
	{"CA$", "CAD"},
	{"AU$", "AUD"},
	{"NZ$", "NZD"},
	{"SG$", "SGD"},
	{"MX$", "MXN"},
	{"R$", "BRL"},
	{"円", "JPY"},
	{"₩", "KRW"},
	{"원", "KRW"},
	{"₹", "INR"},
	{"₪", "ILS"},
	{"฿", "THB"},
	{"บาท", "THB"},
	{"₫", "VND"},
	{"Đ", "VND"},
	{"₱", "PHP"},
	{"RM", "MYR"},
	{"RP", "IDR"},
	{"ZŁ", "PLN"},
	{"KČ", "CZK"},
	{"FT", "HUF"},
	{"LEI", "RON"},
	{"₺", "TRY"},
	{"TL", "TRY"},
	{"₽", "RUB"},
	{"РУБ", "RUB"},
	{"₴", "UAH"},
	{"ГРН", "UAH"},
	{"₸", "KZT"},
	{"₾", "GEL"},
	{"₼", "AZN"},
	{"֏", "AMD"},
	{"₮", "MNT"},
	{"₭", "LAK"},
	{"៛", "KHR"},
	{"৳", "BDT"},
	{"₦", "NGN"},
	{"GH₵", "GHS"},
	{"₡", "CRC"},
	{"₲", "PYG"},
	{"S/", "PEN"},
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
	{"$", "USD HKD TWD SGD AUD CAD NZD MXN MOP ARS BBD BMD BND BSD BZD CLP COP CUP DOP FJD GYD JMD KYD LRD NAD SBD SRD TTD UYU XCD"},
	{"KR", "SEK NOK DKK ISK"},
	{"RS", "INR PKR LKR NPR MUR SCR"},
	{"₨", "INR PKR LKR NPR MUR SCR"},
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

// abbreviation takes the period off the signs that may have one.
var abbreviation = strings.NewReplacer("kr.", "kr", "Kr.", "Kr", "Rs.", "Rs", "Rp.", "Rp", "руб.", "руб", "грн.", "грн", "S/.", "S/")

// cutCurrency takes a currency off the beginning or the end of an amount. The currency of
// a sign that several have is all their codes.
func cutCurrency(s string) (rest, currency string) {
	if s == "" || digits(s[:1]) && digits(s[len(s)-1:]) {
		return s, ""
	}
	s = abbreviation.Replace(s)
	upper := strings.ToUpper(s)
	if len(upper) != len(s) {
		return s, ""
	}
	cut := func(said string) (string, bool) {
		if after, ok := strings.CutPrefix(upper, said); ok && !joinsLetters(said, after) {
			return s[len(said):], true
		}
		if before, ok := strings.CutSuffix(upper, said); ok && !joinsLetters(before, said) {
			return s[:len(before)], true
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

// joinsLetters reports whether two texts meet within a word, so that neither is a sign: KRW does not begin with kr.
func joinsLetters(left, right string) bool {
	return left != "" && right != "" && isCapital(rune(left[len(left)-1])) && isCapital(rune(right[0]))
}

func isCapital(r rune) bool { return 'A' <= r && r <= 'Z' }

// letters is the run of capital letters that s begins or ends with.
func letters(s string) string {
	if run := s[:len(s)-len(strings.TrimLeftFunc(s, isCapital))]; run != "" {
		return run
	}
	return s[len(strings.TrimRightFunc(s, isCapital)):]
}

// sharesSign reports whether code is among the codes that a sign stands for.
func sharesSign(codes, code string) bool { return strings.Contains(codes, code) }

// fewCodes shortens the codes of a sign for a message.
func fewCodes(codes string) string {
	const most = len("USD HKD TWD SGD AUD CAD")
	if len(codes) > most {
		return codes[:most] + " …"
	}
	return codes
}
