// Package accountcheck finds accounts that have the right form but cannot be the customer's. Forms,
// files, the API and the rails all use it. Parsing does not, so that stored accounts stay readable.
package accountcheck

import (
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/internal/account/checkdigit"
)

// Defect is why an account must not be paid. Its value is the key of its message.
type Defect string

// The defects.
const (
	Rounded    Defect = "account.rounded"
	Masked     Defect = "account.masked"
	MaskedName Defect = "account.masked_name"
	WrongIBAN  Defect = "account.iban"
	TooShort   Defect = "account.short"
)

// Error names no part of the account.
func (d Defect) Error() string {
	switch d {
	case Rounded:
		return "a spreadsheet has rounded the account number; copy it again from its source, into a cell formatted as text"
	case Masked:
		return "the account number is masked; enter all of it"
	case TooShort:
		return "the account number is too short; enter all of it"
	case MaskedName:
		return "the holder's name is masked; enter the full name"
	}
	return "the IBAN's check digits do not match; check the number"
}

const (
	keptDigits   = 15 // the precision of a spreadsheet's numbers
	issuerDigits = 6

	// shortestAccount is the length of the shortest bank account numbers, such as Australia's and Japan's older ones.
	shortestAccount = 6
)

var (
	// formatted matches 6.22202E+18, 6222021234567890000.00 and 6,222,021,234,567,890,000.
	formatted = regexp.MustCompile(`(?i)^(\d([.,]\d+)?E\+\d+|\d[.,]\d+E\d+|\d{11,}\.0+|\d{1,3}(,\d{3}){3,})$`)
	masked    = regexp.MustCompile(`[*＊•●…]|\.{3}|#{3}`)
	crossed   = regexp.MustCompile(`(?i)^(\d*x{4,}\d+|\d+x{4,})$`)
	long      = regexp.MustCompile(`^([3-6]\d{15}|[1-9]\d{16,})$`) // sixteen digits only if they start like a card's
)

// Check returns the Defect of a parsed account, or nil. A kind that a program has declared follows
// that program's rules.
func Check(kind, id, name string) error {
	bank := kind == "bank"
	switch {
	case !bank && kind != "alipay" && kind != "wechat" && kind != "wechat-auth":
		return nil
	case formatted.MatchString(id), SplitNumber(id, name):
		return Rounded
	case masked.MatchString(id), crossed.MatchString(id):
		return Masked
	case bank && id != "" && len(id) < shortestAccount:
		return TooShort
	case bank && checkdigit.WrongIBAN(id):
		return WrongIBAN
	case strings.ContainsAny(name, "*＊"):
		return MaskedName
	}
	return nil
}

// CheckCell is Check for an account from a file, which a spreadsheet may have rounded to plain digits.
// Real accounts can look the same, so a person who enters one is only asked: see Doubtful.
func CheckCell(kind, id, name string) error {
	if kind == "bank" && endsInLostDigits(id) {
		return Rounded
	}
	return Check(kind, id, name)
}

// Doubtful reports whether a person should look at an account again before it is paid.
func Doubtful(kind, id string) bool {
	return kind == "bank" && (checkdigit.DoubtfulCard(id) || endsInLostDigits(id))
}

// SplitNumber reports whether the name is the rest of a formatted number, as in 6,22202E+18. Such a
// name must not be replaced before Check has seen it.
func SplitNumber(id, name string) bool { return formatted.MatchString(id + "," + name) }

// endsInLostDigits does not trust the check digit after four zeros: one rounded number in ten passes
// it, and only one real card in ten thousand ends so. An issuer's number followed only by zeros is
// nobody's card, and released templates have it as their example.
func endsInLostDigits(number string) bool {
	if !long.MatchString(number) || strings.Trim(number[keptDigits:], "0") != "" {
		return false
	}
	if len(number) == keptDigits+1 { // only the check digit can be lost, and the others determine it
		return !checkdigit.Luhn(number)
	}
	example := strings.Trim(number[issuerDigits:], "0") == ""
	return strings.HasSuffix(number, "0000") && !example || !checkdigit.Luhn(number)
}
