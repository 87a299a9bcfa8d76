package pasted

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// NamesCustomer reports whether a text that found no order is a phone, an address or a nickname rather
// than the number of a new order. known are numbers of the shop's orders: one of that form is a number too.
func NamesCustomer(text string, known []string) bool {
	if !MayBeOrderNumber(text) {
		return true
	}
	number := OrderNumber(text)
	form := personalForm(number)
	return form != "" && !slices.ContainsFunc(known, func(no string) bool {
		sameLetters := letters(no) != "" && strings.EqualFold(letters(no), letters(number))
		return sameLetters || personalForm(no) == form && len(no) == len(number)
	})
}

// MayBeOrderNumber is false for a text without a digit, and for an e-mail address.
func MayBeOrderNumber(text string) bool {
	number := OrderNumber(text)
	return strings.ContainsAny(number, "0123456789") && !strings.Contains(number, "@")
}

// personalForm is "" for the usual order number: digits, capitals and separators.
func personalForm(number string) string {
	switch {
	case phoneNumber.MatchString(number):
		return "phone"
	case longSerial.MatchString(number):
		return ""
	case strings.ContainsFunc(number, func(c rune) bool { return c > unicode.MaxASCII || unicode.IsLower(c) }):
		return "nickname"
	}
	return ""
}

var phoneNumber = regexp.MustCompile(`^(\+[\d()-]{8,}|((00)?86-?)?1[3-9](-?\d){9})$`)

// longSerial has more digits than a phone, or a nickname that a marketplace generates.
var longSerial = regexp.MustCompile(`\d{13}`)

func letters(number string) string {
	return strings.Join(strings.FieldsFunc(number, func(c rune) bool { return !unicode.IsLetter(c) }), "")
}
