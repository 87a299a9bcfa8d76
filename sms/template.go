package sms

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Variable is one that a provider's template has: its name there, and which of Values it
// stands for.
type Variable struct{ Name, Value string }

// Values are what templates can say of a message.
var Values = []string{"code", "amount", "order", "count", "minutes", "amount_number", "currency", "order_tail", "payout_amount", "cover_minutes"}

// ParseVariables reads the variables of a template in their order, such as
// "code, money=amount, order": a name of Values, or the template's own name and =.
func ParseVariables(text string) (all []Variable, err error) {
	for one := range strings.FieldsFuncSeq(text, func(c rune) bool { return c == ',' || c == '，' || c == ' ' }) {
		name, value, own := strings.Cut(one, "=")
		if !own {
			value = name
		}
		if !slices.Contains(Values, value) || name == "" {
			return nil, fmt.Errorf("variables: %q is not one of %s", one, strings.Join(Values, ", "))
		}
		all = append(all, Variable{name, value})
	}
	if !slices.ContainsFunc(all, func(v Variable) bool { return v.Value == "code" }) {
		return nil, fmt.Errorf("variables: the template must include code; got %q", cmp.Or(text, "none"))
	}
	return all, nil
}

// Text is what a value is for a message. Of several payouts the amount is the sum, and the
// order is that of the first one with how many there are. With a cover the amount is its total, so
// that a template written before covers never understates what the code authorizes.
func (m Message) Text(value string) string {
	switch value {
	case "code":
		return m.Code
	case "amount":
		if m.Money.Currency == "CNY" {
			return m.Authorized().Amount()
		}
		return m.Authorized().Amount() + " " + string(m.Money.Currency)
	case "amount_number":
		return m.Authorized().Amount()
	case "payout_amount":
		return m.Money.Amount()
	case "cover_minutes":
		return strconv.Itoa(m.Cover.Minutes)
	case "currency":
		return string(m.Money.Currency)
	case "order":
		return cmp.Or(m.Order, m.Payout)
	case "order_tail":
		return m.OrderTail(shortVariable)
	case "count":
		return strconv.Itoa(max(1, m.Count))
	case "minutes":
		return strconv.Itoa(max(1, int(m.ExpiresAt.Sub(m.IssuedAt)/time.Minute)))
	}
	return ""
}

// shortVariable is the length of a variable that every account at Tencent Cloud may send.
const shortVariable = 6

// OrderTail is the last n ASCII letters and digits of the order number, for providers that
// restrict a variable's characters and length. Order numbers of one shop differ at the end.
// Without any such character, the payout number is used.
func (m Message) OrderTail(n int) string {
	plain := strings.Map(func(c rune) rune {
		if c > unicode.MaxASCII || !unicode.IsLetter(c) && !unicode.IsDigit(c) {
			return -1
		}
		return c
	}, m.Order)
	plain = cmp.Or(plain, m.Payout)
	return plain[max(0, len(plain)-n):]
}

// Number is where the message goes, with the country's code where it is known.
func (m Message) Number() string { return cmp.Or(m.E164, m.To) }

// ProviderCode is a code by which a provider says why it sent nothing, fit for a log: a text
// that is none may hold anything.
func ProviderCode(code string) string {
	const most = 64
	if strings.Trim(code, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz._") != "" || code == "" || len(code) > most {
		return "with no known code"
	}
	return code
}
