package redact

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// sign is a character of a text, and the bytes that spell it there.
type sign struct {
	r        rune
	from, to int
}

// mostEscapes is how often a text is taken out of its escapes: an address in an address, or JSON
// in JSON in a log, where each layer doubles the backslashes.
const mostEscapes = 5

// signsOf takes a text apart, and what is escaped in it out of its escapes.
func signsOf(text string) []sign {
	all := make([]sign, 0, len(text))
	for i, r := range text {
		all = append(all, sign{r, i, i + max(1, utf8.RuneLen(r))})
	}
	for i := range all { // a broken byte reads as a longer character than it is
		if i+1 < len(all) {
			all[i].to = all[i+1].from
		} else {
			all[i].to = len(text)
		}
	}
	if !strings.ContainsAny(text, `%\&`) {
		return all
	}
	for range mostEscapes {
		next := unescaped(all)
		if len(next) == len(all) {
			break
		}
		all = next
	}
	return all
}

// unescaped takes one layer of escapes away.
func unescaped(signs []sign) []sign {
	out := make([]sign, 0, len(signs))
	for i := 0; i < len(signs); {
		r, n := escaped(signs[i:])
		if n == 0 {
			r, n = signs[i].r, 1
		}
		out = append(out, sign{r, signs[i].from, signs[i+n-1].to})
		i += n
	}
	return out
}

// escaped reads an escape that signs begin with: %2B of addresses, \u002b and \\ of JSON, \x2b of
// programs, &#43; of web pages. n is how many signs it has, 0 if there is none.
func escaped(signs []sign) (r rune, n int) {
	switch signs[0].r {
	case '%':
		return escapedBytes(signs, "%")
	case '&':
		return reference(signs)
	case '\\':
		if len(signs) > 1 && signs[1].r == '\\' {
			return '\\', 2
		}
		if r, n = escapedBytes(signs, `\x`); n > 0 {
			return r, n
		}
		return unicodeEscape(signs)
	}
	return 0, 0
}

// escapedBytes reads a character whose bytes are escaped each.
func escapedBytes(signs []sign, mark string) (r rune, n int) {
	var b []byte
	for !utf8.FullRune(b) {
		c, ok := fromHex(signs[n:], mark, 2)
		if !ok {
			break
		}
		b, n = append(b, byte(c)), n+len(mark)+2
	}
	if n > 0 {
		r, _ = utf8.DecodeRune(b)
	}
	return r, n
}

// unicodeEscape reads \u5f20, or the two of a character beyond U+FFFF.
func unicodeEscape(signs []sign) (r rune, n int) {
	const mark, size = `\u`, 6
	c, ok := fromHex(signs, mark, 4)
	if !ok {
		return 0, 0
	}
	if utf16.IsSurrogate(rune(c)) {
		if low, ok := fromHex(signs[size:], mark, 4); ok {
			if r = utf16.DecodeRune(rune(c), rune(low)); r != unicode.ReplacementChar {
				return r, 2 * size
			}
		}
	}
	return rune(c), size
}

// longestReference is &#x10FFFF;.
const longestReference = 10

// reference reads a character as web pages name it by its number, and their hard blank.
func reference(signs []sign) (r rune, n int) {
	var text strings.Builder
	for _, s := range signs[:min(len(signs), longestReference)] {
		text.WriteRune(s.r)
		if s.r == ';' {
			break
		}
	}
	name, ok := strings.CutSuffix(text.String(), ";")
	if !ok {
		return 0, 0
	}
	n = utf8.RuneCountInString(name) + 1
	if name == "&nbsp" {
		return ' ', n
	}
	number, ok := strings.CutPrefix(name, "&#")
	base := 10
	if hex := strings.TrimLeft(number, "xX"); hex != number {
		number, base = hex, 16
	}
	c, err := strconv.ParseUint(number, base, 21)
	if !ok || err != nil {
		return 0, 0
	}
	return rune(c), n
}

// fromHex reads a number of so many hexadecimal digits behind a mark.
func fromHex(signs []sign, mark string, digits int) (uint64, bool) {
	if len(signs) < len(mark)+digits {
		return 0, false
	}
	var text strings.Builder
	for _, s := range signs[:len(mark)+digits] {
		text.WriteRune(s.r)
	}
	rest, ok := strings.CutPrefix(text.String(), mark)
	if !ok {
		return 0, false
	}
	n, err := strconv.ParseUint(rest, 16, 32)
	return n, err == nil
}
