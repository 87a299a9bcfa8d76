// Package person says which spellings mean one person: limits must see a customer who
// is written otherwise, and a phone has one set of limits however it is typed.
//
// A normal form is for comparing, never for showing. It is what the vault looks values
// up by, so a change of it needs a migration of the vault.
package person

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

// Account is the normal form of a customer's account: without regard to case, width,
// blanks around it, and whether letters are composed. An account that is a phone has the
// phone's E.164 form: any number with its country code, and a mobile number of country
// without. A plain account costs a look at its bytes. country is an ISO 3166 code, see
// Country; "" is Home.
func Account(said, country string) string {
	switch kindOf(said) {
	case plain:
		return said
	case numeric:
		if phone, ok := accountPhone(said, country); ok {
			return phone
		}
	}
	return Fold(said)
}

// Unlearnt is the form that an account had while the phone library did not know its range, or "" if it never had another.
func Unlearnt(said, country string) string {
	if kindOf(said) != numeric || homeMobile(said, country) != "" {
		return ""
	}
	if folded := Fold(said); folded != Account(said, country) {
		return folded
	}
	return ""
}

// NeedsCountry tells whether the country can make a difference for Account.
func NeedsCountry(said string) bool {
	return kindOf(said) == numeric && !abroad(said)
}

// kinds of texts, as far as their bytes tell.
type kind int

const (
	other   kind = iota
	plain        // it is its own normal form
	numeric      // digits and what stands between them, perhaps full-width: it may be a phone
)

func kindOf(s string) kind {
	var letters, digits, odd bool
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c >= '0' && c <= '9':
			digits = true
		case c >= utf8.RuneSelf:
			return kindOfRunes(s)
		case c == ' ':
			odd = true
		case !plainASCII(rune(c)):
			letters, odd = true, true
		case strings.IndexByte(between, c) < 0:
			letters = true
		}
	}
	switch {
	case digits && !letters:
		return numeric
	case odd:
		return other
	}
	return plain
}

// between is what stands between the digits of a phone.
const between = "+-.()/"

// plainASCII tells whether a character stays as it is: no capital, blank or control.
func plainASCII(c rune) bool { return c > ' ' && c < 0x7f && (c < 'A' || c > 'Z') }

// commonHan reports whether c is a Chinese character with one case, one width, and one way to be composed.
func commonHan(c rune) bool { return c >= 0x4e00 && c <= 0x9fff }

func kindOfRunes(s string) kind {
	phone, same := true, true
	for _, c := range s {
		same = same && (plainASCII(c) || commonHan(c))
		phone = phone && (c >= '0' && c <= '9' || c >= '０' && c <= '９' || unicode.IsSpace(c) || unicode.Is(unicode.Cf, c) ||
			strings.ContainsRune(between+"＋－．（）／‐‑‒–—−", c))
		if !same && !phone {
			return other
		}
	}
	switch {
	case same:
		return plain
	case strings.ContainsAny(s, "0123456789０１２３４５６７８９"):
		return numeric
	}
	return other
}

// Fold is a text without regard to case, width, blanks around it and more than one
// between words, characters that don't show, and whether letters are composed. Of a text
// that has nothing else it is "".
//
// Width is folded and not all that looks alike (NFC, not NFKC), as RFC 8265 has it for
// names of users: "user²" and "user2" may be two.
func Fold(s string) string {
	simple, plain := true, true
	for _, c := range s {
		if !commonHan(c) {
			simple = simple && c < utf8.RuneSelf
			plain = plain && plainASCII(c)
		}
	}
	switch {
	case plain:
		return s
	case !simple:
		s = strings.Map(func(c rune) rune {
			if unicode.Is(unicode.Cf, c) { // marks of direction, zero-width blanks: they come along when people copy
				return -1
			}
			return c
		}, s)
		s = norm.NFC.String(cases.Fold().String(norm.NFD.String(width.Fold.String(s))))
	default:
		s = strings.ToLower(s)
	}
	return strings.Join(strings.Fields(s), " ")
}
