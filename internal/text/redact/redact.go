// Package redact takes values out of a text that is going to be kept, however they are spelled
// there: in groups, with other signs between them, escaped for an address, for JSON or for a
// web page, in full width, or cut off where the text was. What others say of a request mostly
// repeats it, and they spell it as they like.
package redact

import (
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// Value is something that must not stay in a text. The zero Value is in none.
type Value struct {
	runes   []rune // folded
	as      string // stands in its place
	missing int    // so many of the first may be missing
	least   int    // so many of them are enough where the text breaks off
	alone   bool   // it counts only as a word of its own
	plus    bool   // one before it belongs to it
}

const (
	leastNumber    = 7  // a shorter part of a number may be anything
	longestCountry = 3  // digits of a country's code
	leastPart      = 10 // of an account; less may be a host or a bank
	shortWord      = 6  // a value up to this length is a part of other words as well
	mostBetween    = 3  // signs between two of one value, as in "(020) - 79"
)

// Phone is a telephone number, which may be told without the code of its country.
func Phone(number, as string) Value {
	v := Code(number, as)
	if len(v.runes) < leastNumber {
		return Value{}
	}
	v.plus, v.least = true, leastNumber
	v.missing = min(longestCountry, len(v.runes)-leastNumber)
	return v
}

// Code is a number of which only the whole counts.
func Code(number, as string) Value {
	v := Value{as: as}
	for _, c := range number {
		if d := Digit(c); d >= 0 {
			v.runes = append(v.runes, '0'+rune(d))
		}
	}
	v.least = len(v.runes)
	return v
}

// Text is any other value, such as an account or somebody's name. One letter alone is none:
// without it no text could be read.
func Text(value, as string) Value {
	v, latin := Value{as: as}, true
	for _, c := range value {
		if !unicode.IsSpace(c) && !unicode.Is(unicode.Cf, c) {
			v.runes = append(v.runes, fold(c))
			latin = latin && (c < unicode.MaxLatin1 || unicode.Is(unicode.Latin, c))
		}
	}
	if len(v.runes) < 2 {
		return Value{}
	}
	v.least, v.alone = min(len(v.runes), leastPart), latin && len(v.runes) <= shortWord
	return v
}

// Name are somebody's names: together, and each one that has letters of an alphabet, since some
// write the family's name first and others an initial.
func Name(name, as string) []Value {
	all := []Value{Text(name, as)}
	words := strings.FieldsFunc(name, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsMark(c) })
	for _, word := range words {
		if v := Text(word, as); len(words) > 1 && len(v.runes) > 0 && !strings.ContainsFunc(word, ideogram) {
			v.alone, v.least = true, len(v.runes)
			all = append(all, v)
		}
	}
	return all
}

func ideogram(c rune) bool {
	return unicode.In(c, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul)
}

// Hide is a text without some values.
func Hide(text string, values ...Value) string {
	for i := range values {
		text = values[i].hide(text)
	}
	return text
}

func (v *Value) hide(text string) string {
	if len(v.runes) == 0 || text == "" {
		return text
	}
	signs := signsOf(text)
	var out strings.Builder
	written := 0
	for i := 0; i < len(signs); {
		end := v.from(signs, i)
		if end == 0 {
			i++
			continue
		}
		from := signs[i].from
		if v.plus && i > 0 && fold(signs[i-1].r) == '+' && signs[i-1].from >= written {
			from = signs[i-1].from
		}
		out.WriteString(text[written:from])
		out.WriteString(v.as)
		written, i = signs[end-1].to, end
	}
	out.WriteString(text[written:])
	return out.String()
}

// from is where the value ends that begins at a sign, 0 if none does.
func (v *Value) from(signs []sign, i int) (end int) {
	if v.alone && i > 0 && isWord(signs[i-1].r) {
		return 0
	}
	for missing := 0; missing <= v.missing; missing++ {
		want := v.runes[missing:]
		n, end := spelled(signs, i, want)
		cut := end == len(signs) || !isWord(signs[end].r)
		if n == len(want) && (cut || !v.alone) || n >= v.least && cut {
			return end
		}
	}
	return 0
}

// spelled is how much of a value stands behind a place, and where that ends.
func spelled(signs []sign, i int, want []rune) (n, end int) {
	for between := 0; i < len(signs) && n < len(want); i++ {
		switch r := signs[i].r; {
		case fold(r) == want[n]:
			n, end, between = n+1, i+1, 0
		case n == 0 || between == mostBetween || !joins(r):
			return n, end
		default:
			between++
		}
	}
	return n, end
}

// joins tells whether a sign may stand between the parts of one value.
func joins(r rune) bool {
	return unicode.IsSpace(r) || unicode.In(r, unicode.Pd, unicode.Ps, unicode.Pe, unicode.Cf) || strings.ContainsRune("+./·_−", fold(r))
}

func isWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// fold is a character without regard to case, width, and the script of a digit.
func fold(r rune) rune {
	if r < unicode.MaxASCII {
		if r >= 'A' && r <= 'Z' {
			r += 'a' - 'A'
		}
		return r
	}
	if d := Digit(r); d >= 0 {
		return '0' + rune(d)
	}
	if narrow := width.LookupRune(r).Folded(); narrow != 0 {
		r = narrow
	}
	return unicode.ToLower(r)
}

// Digit is the value of a decimal digit of any script, -1 for what is none. Unicode has
// them ten by ten, from zero on.
func Digit(r rune) int {
	if r >= '0' && r <= '9' {
		return int(r - '0')
	}
	if r <= unicode.MaxLatin1 || !unicode.IsDigit(r) {
		return -1
	}
	zero := r
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return int(r-zero) % 10
}
