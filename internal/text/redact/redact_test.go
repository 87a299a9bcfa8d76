package redact

import (
	"fmt"
	"html"
	"net/url"
	"strings"
	"testing"
	"unicode/utf16"
)

// escapes are the ways in which texts from elsewhere spell a value.
var escapes = map[string]func(string) string{
	"plain":   func(s string) string { return s },
	"address": url.QueryEscape,
	"twice":   func(s string) string { return url.QueryEscape(url.QueryEscape(s)) },
	"all of it": func(s string) (out string) {
		for _, b := range []byte(s) {
			out += fmt.Sprintf("%%%02x", b)
		}
		return out
	},
	"JSON": ascii,
	"JSON in JSON in a log": func(s string) string {
		return strings.ReplaceAll(ascii(s), `\`, `\\\\`)
	},
	"bytes": func(s string) (out string) {
		for _, b := range []byte(s) {
			out += fmt.Sprintf(`\x%02x`, b)
		}
		return out
	},
	"web page": func(s string) (out string) {
		for _, c := range html.EscapeString(s) {
			out += fmt.Sprintf("&#%d;", c)
		}
		return out
	},
	"web page, hexadecimal": func(s string) (out string) {
		for _, c := range s {
			out += fmt.Sprintf("&#x%X;", c)
		}
		return out
	},
	"full width": func(s string) string {
		return strings.Map(func(c rune) rune {
			if c > ' ' && c < 0x7f {
				return c + 0xfee0
			}
			return c
		}, s)
	},
	"capitals": strings.ToUpper,
}

// ascii is a text as JSON writes it for those who know no other characters.
func ascii(s string) (out string) {
	for _, unit := range utf16.Encode([]rune(s)) {
		out += fmt.Sprintf(`\u%04x`, unit)
	}
	return out
}

func TestHide(t *testing.T) {
	for _, tt := range []struct {
		values    []Value
		spellings []string
	}{
		{[]Value{Phone("+8613800138000", "*")}, []string{"+8613800138000", "+86 138-0013-8000", "13800138000", "138.0013 (8000"}},
		{[]Value{Phone("13800138000", "*")}, []string{"13800138000", "138 0013 8000"}},
		{[]Value{Text("6222021234567890123", "*")}, []string{"6222021234567890123", "6222 0212 3456 7890 123", "6222-0212-3456-7890-123", "62220212345"}},
		{[]Value{Text("DE89370400440532013000", "*")}, []string{"DE89 3704 0044 0532 0130 00", "de89370400440532013000"}},
		{[]Value{Text("oUpF8uMuAJO_M2pxb1Q9zNjWeS6o", "*")}, []string{"oUpF8uMuAJO_M2pxb1Q9zNjWeS6o", "oUpF8uMuAJO_M2"}},
		{[]Value{Text("bea.li@example.com", "*")}, []string{"bea.li@example.com"}},
		{Name("李 四", "*"), []string{"李四", "李 四", "李·四"}},
		{Name("𠮷田", "*"), []string{"𠮷田"}},
		{Name("Bea Li", "*"), []string{"Bea Li", "bea-li", "Li"}},
	} {
		for _, spelling := range tt.spellings {
			for name, escape := range escapes {
				text := `{"to":"` + escape(spelling) + `","why":"refused"}`
				if got, want := Hide(text, tt.values...), `{"to":"*","why":"refused"}`; got != want {
					t.Errorf("%s, %s: %s becomes %s", spelling, name, text, got)
				}
			}
		}
	}
}

// Who reads the rest must still find the cause.
func TestHideLeavesTheRest(t *testing.T) {
	values := append(Name("Al Li", "*"), Phone("+8613800138000", "*"), Text("13800", "*"), Text("6222021234567890", "*"), Text("bea.li@example.com", "*"),
		Text("x", "*"), Text("", "*"), Phone("inbox-7", "*"), Code("402718", "*"))
	for _, text := range []string{
		"", "an answer from cli.example.com:443 is invalid: 502, 100%, &amp; half an escape \\u00 %4 &#x; \xff\\",
		"request 13800139-99 at 2026-03-02T10:11:12Z: 6222 0212 is the bank's, 4027180 no code",
	} {
		want := strings.Replace(text, "4027180", "*0", 1) // digits of a code are one, wherever they stand
		if got := Hide(text, values...); got != want {
			t.Errorf("%q becomes %q", text, got)
		}
	}
}

func FuzzHide(f *testing.F) {
	f.Add("\xff%e4%b8", `\u003`)
	f.Add("&#x", `;\\`)
	f.Fuzz(func(t *testing.T, before, after string) {
		got := Hide(before+" 李四 "+after, Name("李四", "*")...)
		if strings.Contains(got, "李四") {
			t.Errorf("%q, %q becomes %q", before, after, got)
		}
	})
}
