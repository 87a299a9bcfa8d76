// Package orderno says which texts are order numbers. Every entrance of an order number calls Read.
package orderno

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// ErrInvalid is the error for a text that cannot be an order number.
var ErrInvalid = fmt.Errorf("must be 1 to %d bytes of text without control characters, other than a dot or two", domain.MaxReferenceBytes)

// Read returns an order number without its invisible characters, which would make two orders of one.
func Read(text string) (string, error) {
	if strings.ContainsFunc(text, isUnreadable) {
		return "", ErrInvalid
	}
	no := text
	if strings.ContainsFunc(text, isInvisible) {
		no = pasted.Visible(text)
	}
	unaddressable := no == "." || no == ".." // no path could name it
	if strings.TrimSpace(no) == "" || len(text) > domain.MaxReferenceBytes || unaddressable {
		return "", ErrInvalid
	}
	return no, nil
}

func isUnreadable(c rune) bool { return unicode.IsControl(c) || c == utf8.RuneError }

func isInvisible(c rune) bool { return c > unicode.MaxASCII && unicode.Is(unicode.Cf, c) }

// SamplePrefix and one digit number the orders that the set-up makes up for the sandbox.
const SamplePrefix = "SAMPLE-100"

// IsSample reports whether a number is that of such an order.
func IsSample(no string) bool {
	return len(no) == len(SamplePrefix)+1 && strings.HasPrefix(no, SamplePrefix)
}
