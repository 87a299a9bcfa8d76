// Package oneline has the rule for a text that is both stored and filtered for. It allows what
// users' text has, such as joined emoji and soft hyphens, and excludes only what a database or a
// search box cannot hold.
package oneline

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Valid reports whether a text is UTF-8 without line breaks and other ASCII control characters.
func Valid(text string) bool {
	for i := range len(text) {
		if text[i] < ' ' || text[i] == unicode.MaxASCII {
			return false
		}
	}
	return utf8.ValidString(text)
}

// Of returns a valid text as it is. In any other, control characters become a space, and invalid bytes U+FFFD.
func Of(text string) string {
	if Valid(text) {
		return text
	}
	text = strings.ToValidUTF8(text, string(utf8.RuneError))
	return strings.Join(strings.FieldsFunc(text, unicode.IsControl), " ")
}

// Printable is a provider's text as the log can keep it: printable, and of at most maxBytes.
func Printable(s string, maxBytes int) string {
	s = strings.Map(func(c rune) rune {
		if !unicode.IsPrint(c) {
			return ' '
		}
		return c
	}, strings.ToValidUTF8(s, "?"))
	if s = strings.TrimSpace(s); len(s) > maxBytes {
		s = strings.ToValidUTF8(s[:maxBytes], "") // without half a character at the end
	}
	return s
}
