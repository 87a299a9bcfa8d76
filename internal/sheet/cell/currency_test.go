package cell

import (
	"strings"
	"testing"
)

func TestSignsOfCurrencies(t *testing.T) {
	t.Parallel()
	var h *Habits
	for currency, amounts := range map[string]string{
		"INR": "₹150|Rs. 150|Rs.150", "ILS": "₪150|\u200f150 ₪", "KRW": "₩150|￦150|150원|KRW 150", "JPY": "150円|￥150", "BRL": "R$ 150|150 R$",
		"THB": "฿150", "PLN": "150 zł|150\u00a0zł", "CLP": "$150", "DKK": "150 kr.|kr. 150", "LKR": "150 LKR|Rs 150", "RSD": "RSD 150",
		"CAD": "CA$150|150 CA$|C$150", "RON": "150 lei", "RUB": "150 руб.|150 ₽", "MYR": "RM150", "CNY": "RMB150", "PEN": "S/ 150|S/. 150",
		"EGP": "E£150|150 E£", "VND": "150đ", "CZK": "150 Kč",
	} {
		for text := range strings.SplitSeq(amounts, "|") {
			a, err := h.Amount(Cell{Text: text}, currency, 2)
			if got := outcome(a.Text, err); got != "150" || a.Negative {
				t.Errorf("%q in %s is %q", text, currency, got)
			}
			a, err = h.Amount(Cell{Text: text}, "EUR", 2)
			if got := outcome(a.Text, err); got != "! amount.currency" {
				t.Errorf("%q in EUR is %q", text, got)
			}
		}
	}
	for text, want := range map[string]string{"R$ 150": "! amount.currency", "150K": "! amount.not", "$.50": "! amount.not"} {
		a, err := h.Amount(Cell{Text: text}, "USD", 2)
		if got := outcome(a.Text, err); got != want {
			t.Errorf("%q in USD is %q, want %q", text, got, want)
		}
	}
}

// A sign that is listed after a part of itself would be read as that part's currency.
func TestEverySignNamesItsOwnCurrency(t *testing.T) {
	t.Parallel()
	for _, known := range currencies {
		for _, text := range []string{known.said + "150", "150" + known.said} {
			if rest, code := cutCurrency(narrow(text)); rest != "150" || code != known.code {
				t.Errorf("%s is %s in %s", text, rest, code)
			}
		}
	}
}
