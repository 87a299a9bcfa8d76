package person

import (
	"cmp"
	"errors"
	"strings"

	"github.com/nyaruka/phonenumbers/v2"
)

// ErrNoPhone is a text that is no phone's number. It says which form is wanted.
var ErrNoPhone = errors.New("invalid phone number: expected one such as 13800138000 or, with the country code, +44 20 7946 0000")

// Phone is the E.164 form of a number as people in country write it, or ErrNoPhone. A
// number with its country code needs the right length alone, since new ranges come into
// use; one without must be in use in country, or be a mobile at Home.
func Phone(said, country string) (string, error) {
	if kindOf(said) != numeric {
		return "", ErrNoPhone
	}
	if phone := homeMobile(said, country); phone != "" {
		return phone, nil
	}
	n, valid := read(said, country)
	if valid || n != nil && abroad(said) && phonenumbers.IsPossibleNumberWithReason(n) == phonenumbers.IS_POSSIBLE {
		return phonenumbers.Format(n, phonenumbers.E164), nil
	}
	return "", ErrNoPhone
}

// accountPhone is the E.164 form of a customer's account that is a phone. An account of
// digits is more often a number of the shop's than that of a phone at home, so that only
// mobiles count without a country code.
func accountPhone(said, country string) (string, bool) {
	if phone := homeMobile(said, country); phone != "" {
		return phone, true
	}
	if !abroad(said) && (country == Home || country == "") && !likeHomeMobile(said) {
		return "", false // without asking the library: shops number their customers
	}
	n, valid := read(said, country)
	if !valid {
		return "", false
	}
	if !abroad(said) {
		switch phonenumbers.GetNumberType(n) {
		case phonenumbers.MOBILE, phonenumbers.FIXED_LINE_OR_MOBILE:
		default:
			return "", false
		}
	}
	return phonenumbers.Format(n, phonenumbers.E164), true
}

// read reads a number in country, or else as a mobile at home, and tells whether it is
// one in use.
func read(said, country string) (n *phonenumbers.PhoneNumber, valid bool) {
	if len(said) > most {
		return nil, false
	}
	n, valid = readIn(said, cmp.Or(country, Home))
	if !valid && !abroad(said) && likeHomeMobile(said) {
		return readIn(said, Home)
	}
	return n, valid
}

func readIn(said, country string) (n *phonenumbers.PhoneNumber, valid bool) {
	n, err := phonenumbers.Parse(said, country)
	return n, err == nil && phonenumbers.IsValidNumber(n)
}

// most is more than any number has with all that people write between its digits.
const most = 64

// abroad tells whether a number is written with its country code.
func abroad(said string) bool {
	said = strings.TrimSpace(said)
	return strings.HasPrefix(said, "+") || strings.HasPrefix(said, "＋") || strings.HasPrefix(said, "00")
}

// homeMobile is the short way for most numbers there are: eleven digits, or the same
// behind +86, in ranges that are all in use. "" goes the long way.
func homeMobile(said, country string) string {
	n := strings.TrimPrefix(said, "+86")
	if len(n) != 11 || n[0] != '1' || len(n) == len(said) && country != Home && country != "" {
		return ""
	}
	switch n[1] {
	case '3', '8':
	case '5':
		if n[2] == '4' {
			return ""
		}
	default:
		return ""
	}
	for i := 2; i < len(n); i++ {
		if n[i] < '0' || n[i] > '9' {
			return ""
		}
	}
	if len(n) < len(said) {
		return said
	}
	return "+86" + n
}

// likeHomeMobile tells whether the digits can be a mobile's at home: eleven from 1 on,
// perhaps behind 0 or 86.
func likeHomeMobile(said string) bool {
	var digits int
	var first [3]rune
	for _, c := range said {
		if c >= '０' && c <= '９' {
			c -= '０' - '0'
		}
		if c >= '0' && c <= '9' {
			if digits < len(first) {
				first[digits] = c
			}
			digits++
		}
	}
	switch digits {
	case 11:
		return first[0] == '1'
	case 12:
		return first[0] == '0' && first[1] == '1'
	case 13:
		return first == [3]rune{'8', '6', '1'}
	}
	return false
}
