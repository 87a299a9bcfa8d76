package pasted

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// Visible is a text without surrounding space and the invisible characters that copying brings along.
func Visible(s string) string {
	return strings.TrimSpace(strings.Map(func(c rune) rune {
		if unicode.Is(unicode.Cf, c) {
			return -1
		}
		return c
	}, s))
}

// Number is Visible with an input method's full-width characters as ASCII.
func Number(s string) string { return width.Fold.String(Visible(s)) }

var accountShapes = []struct {
	kind  string
	shape *regexp.Regexp
}{
	{"wechat", regexp.MustCompile(`^o[\w-]{27}$`)},
	{"alipay", regexp.MustCompile(`^([^@:]+@[^@]+|(\+?86-?)?1[3-9](-?\d){9}|2088\d{12})$`)},
	{"bank", regexp.MustCompile(`^((\d-?){12,30}|[A-Za-z]{2}\d\d[A-Za-z0-9]{11,30})$`)},
}

// AccountKind is the kind of account that a number looks like, as package rails names it; "" if none.
func AccountKind(number string) string {
	number, _, _ = strings.Cut(bare(Number(number)), ",") // the holder may follow
	for _, s := range accountShapes {
		if s.shape.MatchString(number) {
			return s.kind
		}
	}
	return ""
}
