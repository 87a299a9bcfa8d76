package cell

import (
	"math"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Amount is an amount of money as a cell has it.
type Amount struct {
	Text     string // "1288.50": digits with a point, without a sign
	Negative bool
	Currency string // that the cell itself names, or ""
	Sided    bool   // the cell says debit, which is Negative, or credit
}

// number is an amount in its parts.
type number struct {
	digits   string // with the separators that are left
	negative bool
	currency string
	exponent int
	sided    bool
}

// Amount reads an amount in a currency with so many decimals. h may be nil.
func (h *Habits) Amount(c Cell, currency string, decimals int) (Amount, error) {
	if c.Kind == Number {
		c.Text = withoutNoise(c.Text, decimals)
	}
	n, err := split(c)
	if err != nil {
		return Amount{}, err
	}
	if n.sided && (h == nil || !h.Sides) {
		return Amount{}, fault.New("amount.not", "text", c.quoted())
	}
	if n.currency != "" && currency != "" && n.currency != currency && !sharesSign(n.currency, currency) {
		return Amount{}, fault.New("amount.currency", "text", c.quoted(), "said", fewCodes(n.currency), "currency", currency)
	}
	point := n.sure()
	if c.Kind == Number {
		point = '.'
	}
	if point == 0 {
		point = h.decimal()
	}
	if at := strings.IndexAny(n.digits, ".,"); point == 0 && at >= 0 { // one separator, three digits behind it
		switch mark := n.digits[at]; {
		case decimals == 0:
			point = '.' + ',' - mark // there are no decimals, so it groups
		case decimals > 2 && mark == '.':
			point = '.'
		default:
			return Amount{}, fault.New("amount.which", "text", c.quoted(),
				"one", strings.Replace(n.digits, string(mark), "", 1), "other", n.digits[:at]+"."+n.digits[at+1:])
		}
	}
	text, ok := joined(n.digits, point)
	if !ok {
		return Amount{}, fault.New("amount.not", "text", c.quoted())
	}
	if n.exponent > 0 {
		if text, ok = shifted(text, n.exponent, decimals); !ok {
			return Amount{}, fault.New("amount.shortened", "text", c.quoted())
		}
	}
	return Amount{Text: tidy(text, decimals), Negative: n.negative && strings.Trim(text, "0.") != "", Currency: n.currency, Sided: n.sided}, nil
}

// withoutNoise rounds off the error of binary arithmetic: 99.9-95 is stored as 4.900000000000006.
func withoutNoise(text string, decimals int) string {
	const noise = 1e-8 // of a subtraction of amounts up to ten million
	if _, fraction, _ := strings.Cut(text, "."); len(fraction) <= decimals {
		return text
	}
	exact, err := strconv.ParseFloat(text, 64)
	rounded := strconv.FormatFloat(exact, 'f', decimals, 64)
	if near, _ := strconv.ParseFloat(rounded, 64); err != nil || math.Abs(exact-near) > noise {
		return text
	}
	return rounded
}

// quoted is the cell as a message shows it.
func (c Cell) quoted() string { return strconv.Quote(strings.TrimSpace(c.Text)) }

// split takes sign, currency and exponent off an amount.
func split(c Cell) (number, error) {
	s, _ := c.Said()
	s = narrow(s)
	if err := notValue(s); err != nil {
		return number{}, err
	}
	if s == "" {
		return number{}, fault.New("amount.none")
	}
	not := func() error { return fault.New("amount.not", "text", c.quoted()) }
	n, isCredit := number{}, false
	for signs := 0; ; {
		before := s
		s = strings.TrimSpace(s)
		if inner, ok := strings.CutPrefix(s, "("); ok && strings.HasSuffix(inner, ")") { // as accountants write them
			s, n.negative, signs = inner[:len(inner)-1], true, signs+1
		}
		if rest, isDebit, ok := cutSide(s); ok && !n.sided {
			s, n.negative, n.sided, isCredit = rest, n.negative || isDebit, true, !isDebit
		}
		for _, minus := range []string{"-", "−", "–", "+"} {
			rest, first := strings.CutPrefix(s, minus)
			if !first {
				rest, first = strings.CutSuffix(s, minus)
			}
			if first {
				s, n.negative, signs = rest, n.negative || minus != "+", signs+1
				break
			}
		}
		if n.currency == "" {
			s, n.currency = cutCurrency(s)
		}
		if signs > 1 {
			return number{}, not()
		}
		if s == before {
			break
		}
	}
	if n.negative && isCredit {
		return number{}, not()
	}
	if mantissa, exponent, ok := strings.Cut(strings.ToLower(s), "e"); ok {
		var err error
		if n.exponent, err = strconv.Atoi(strings.TrimPrefix(exponent, "+")); err != nil || n.exponent < 0 || n.exponent > 20 {
			return number{}, not()
		}
		s = mantissa
		if n.exponent > 0 && len(s) > 1 && s[1] != '.' && s[1] != ',' {
			return number{}, not()
		}
	}
	for _, r := range s {
		if (r < '0' || r > '9') && !strings.ContainsRune(".,' ’", r) {
			return number{}, not()
		}
	}
	if s == "" || s[0] < '0' || s[0] > '9' || s[len(s)-1] < '0' || s[len(s)-1] > '9' {
		return number{}, not()
	}
	n.digits = s
	return n, nil
}

// cutSide takes a bank's mark of debit or credit off an amount: DR, CR, D, C, or the German S and H.
func cutSide(s string) (rest string, isDebit, ok bool) {
	isLetter := func(r rune) bool { return 'a' <= r|0x20 && r|0x20 <= 'z' }
	bare := strings.TrimSuffix(s, ".")
	rest = strings.TrimRightFunc(bare, isLetter)
	side := strings.ToUpper(bare[len(rest):])
	if after := strings.TrimLeftFunc(s, isLetter); side == "" && len(s)-len(after) == 2 { // one letter begins S$ and C$
		rest, side = after, strings.ToUpper(s[:2])
	}
	switch side {
	case "DR", "D", "S":
		return rest, true, true
	case "CR", "C", "H":
		return rest, false, true
	}
	return s, false, false
}

// sure is the sign before the decimals, where the amount itself shows it: 0 if it is in
// doubt, '.' also where there are no separators.
func (n number) sure() byte {
	dots, commas := strings.Count(n.digits, "."), strings.Count(n.digits, ",")
	last := strings.LastIndexAny(n.digits, ".,")
	switch {
	case last < 0:
		return 0
	case dots > 0 && commas > 0:
		return n.digits[last]
	case dots > 1:
		return ','
	case commas > 1:
		return '.'
	}
	behind := len(n.digits) - last - 1
	if behind != 3 || last > 3 || n.digits[0] == '0' || strings.ContainsAny(n.digits, " '’") || n.exponent > 0 {
		return n.digits[last]
	}
	return 0
}

// joined takes the separators of groups out, each of which must stand before three
// digits, or before two in the way of India; the point remains.
func joined(s string, point byte) (string, bool) {
	if whole, fraction, cut := strings.Cut(s, "."); digits(whole) && (!cut || point == '.' && digits(fraction)) {
		return s, true // nothing to take out
	}
	whole, fraction := s, ""
	if at := strings.LastIndexByte(s, point); point != 0 && at >= 0 {
		whole, fraction = s[:at], "."+s[at+1:]
	}
	if strings.ContainsAny(fraction[min(1, len(fraction)):], "., '’") || strings.IndexByte(whole, point) >= 0 && point != 0 {
		return "", false
	}
	groups := strings.FieldsFunc(strings.ReplaceAll(whole, "’", "'"), func(r rune) bool { return strings.ContainsRune("., '", r) })
	if len(groups) == 0 {
		return "", false
	}
	for i, g := range groups[1:] {
		if last := i == len(groups)-2; len(g) != 3 && (last || len(g) != 2) {
			return "", false
		}
	}
	if len(groups) > 1 && len(groups[0]) > 3 {
		return "", false
	}
	return strings.Join(groups, "") + fraction, true
}

// shifted moves the point by an exponent. It is false if digits that the currency has
// may have been lost: 1.29E+03 can stand for 1288.50.
func shifted(s string, exponent, decimals int) (string, bool) {
	whole, fraction, _ := strings.Cut(s, ".")
	if len(fraction) < exponent+decimals {
		return "", false
	}
	return whole + fraction[:exponent] + "." + fraction[exponent:], true
}

// tidy takes zeros off that say nothing: 007.5000 is 7.50 in a currency with two decimals.
func tidy(s string, decimals int) string {
	whole, fraction, _ := strings.Cut(s, ".")
	if whole = strings.TrimLeft(whole, "0"); whole == "" {
		whole = "0"
	}
	for len(fraction) > decimals && fraction[len(fraction)-1] == '0' {
		fraction = fraction[:len(fraction)-1]
	}
	if fraction == "" {
		return whole
	}
	return whole + "." + fraction
}
