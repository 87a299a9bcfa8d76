// Package checkdigit finds typing errors in bank account numbers.
package checkdigit

import (
	"regexp"
	"slices"
	"strings"
)

// ibanCountries are those of the IBAN registry. Elsewhere an account may start with any letters.
var ibanCountries = strings.Fields(`AD AE AL AT AZ BA BE BG BH BI BR BY CH CR CY CZ DE DJ DK DO EE EG ES FI FK FO FR GB GE GI GL GR GT
	HN HR HU IE IL IQ IS IT JO KW KZ LB LC LI LT LU LV LY MC MD ME MK MN MR MT MU NI NL NO OM PK PL PS PT QA RO RS RU SA SC SD SE SI
	SK SM SO ST SV TL TN TR UA VA VG XK YE`)

var (
	iban   = regexp.MustCompile(`^[A-Z]{2}[0-9]{2}[A-Z0-9]{10,}$`)
	card   = regexp.MustCompile(`^[0-9]{15,20}$`)  // 16 to 19 digits, or one that was dropped or doubled
	cut    = regexp.MustCompile(`^62[0-9]{4,12}$`) // the start of a UnionPay card
	mobile = regexp.MustCompile(`^(\+?86)?1[3-9][0-9]{9}$`)
)

// WrongIBAN reports whether a number, without spaces, is an IBAN that cannot exist.
func WrongIBAN(number string) bool {
	number = strings.ToUpper(number)
	return iban.MatchString(number) && slices.Contains(ibanCountries, number[:2]) && !Mod97(number)
}

// DoubtfulCard reports whether a number is a Chinese mobile number or the start of a card's, or has the
// length of a card's and fails its check. That is only a warning: passbook and company accounts can look the same.
func DoubtfulCard(number string) bool {
	mistyped := card.MatchString(number) && !Luhn(number)
	return mistyped || mobile.MatchString(number) || cut.MatchString(number)
}

// Luhn reports whether ASCII digits end in the check digit of ISO/IEC 7812.
func Luhn(digits string) bool {
	sum := 0
	for i := range len(digits) {
		d := int(digits[len(digits)-1-i]-'0') << (i % 2)
		sum += d/10 + d%10
	}
	return sum%10 == 0
}

// Mod97 reports whether a code of at least four characters has the check digits of an IBAN.
func Mod97(code string) bool {
	rest := 0
	for _, c := range strings.ToLower(code[4:] + code[:4]) {
		switch {
		case c >= '0' && c <= '9':
			rest = (rest*10 + int(c-'0')) % 97
		case c >= 'a' && c <= 'z':
			rest = (rest*100 + int(c-'a') + 10) % 97
		}
	}
	return rest == 1
}
