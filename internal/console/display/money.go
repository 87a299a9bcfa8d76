package display

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// AmountOf returns "" for nil.
func AmountOf(m *types.Money) string {
	if m == nil {
		return ""
	}
	return m.Amount
}

// ShownIn is ShowMoney for minor units.
func ShownIn(minor int64, currency string) string {
	text, _ := ShowMoney(SumIn(minor, currency)) // it takes a sum
	return text
}

// MinorOf is a sum that the API wrote, in minor units.
func MinorOf(s types.Sum) int64 {
	text, negative := strings.CutPrefix(s.Amount, "-")
	m, _ := domain.ParseMoney(text, domain.Currency(s.Currency)) // it wrote it
	if negative {
		return -m.Minor
	}
	return m.Minor
}

// SumIn is Minor for a sum.
func SumIn(n int64, currency string) types.Sum { return types.Sum(Minor(n, domain.Currency(currency))) }

// Minor converts minor units.
func Minor(n int64, currency domain.Currency) types.Money {
	return types.Money{Amount: domain.Money{Minor: n, Currency: currency}.Amount(), Currency: string(currency)}
}

// signs are what amounts of a currency begin with; others begin with their code.
var signs = map[string]string{"CNY": "¥", "USD": "$", "EUR": "€", "GBP": "£", "JPY": "¥", "HKD": "HK$", "TWD": "NT$", "SGD": "S$"}

// SignOf is what stands before an amount that is typed.
func SignOf(m *types.Money) string {
	if m == nil {
		return ""
	}
	return cmp.Or(signs[m.Currency], m.Currency)
}

// written are amounts as package explain writes them into sentences.
var written = regexp.MustCompile(`\b([A-Z]{3}) ([0-9]+(?:\.[0-9]+)?)\b`)

// Amounts makes those of a sentence look like all others on the page.
func Amounts(text string) string {
	return written.ReplaceAllStringFunc(text, func(found string) string {
		currency, amount, _ := strings.Cut(found, " ")
		if signs[currency] == "" {
			return found
		}
		shown, _ := ShowMoney(types.Money{Amount: amount, Currency: currency}) // it takes one
		return shown
	})
}

// ShowMoney is an amount as people write it: ¥1,234.50. It takes a types.Money or
// types.Sum, or a pointer to one; nil is a dash.
func ShowMoney(v any) (string, error) {
	var m types.Sum
	switch v := v.(type) {
	case types.Money:
		m = types.Sum(v)
	case types.Sum:
		m = v
	case *types.Money:
		if v == nil {
			return "–", nil
		}
		m = types.Sum(*v)
	case *types.Sum:
		if v == nil {
			return "–", nil
		}
		m = *v
	default:
		return "", fmt.Errorf("money of a %T", v)
	}
	amount, minus := strings.CutPrefix(m.Amount, "-")
	whole, part, broken := strings.Cut(amount, ".")
	var b strings.Builder
	if minus {
		b.WriteString("−")
	}
	if sign, ok := signs[m.Currency]; ok {
		b.WriteString(sign)
	} else if m.Currency != "" {
		b.WriteString(m.Currency + "\u00a0")
	}
	for i, digit := range whole {
		if i > 0 && (len(whole)-i)%3 == 0 {
			b.WriteByte(',')
		}
		b.WriteRune(digit)
	}
	if broken {
		b.WriteString("." + part)
	}
	return b.String(), nil
}

// IsZero tells whether there is no money in an amount.
func IsZero(m types.Money) bool { return strings.Trim(m.Amount, "0.") == "" }
