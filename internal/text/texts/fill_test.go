package texts

import "testing"

// TestFill: what has no value is left out, and what somebody typed stands for itself.
func TestFill(t *testing.T) {
	values := map[string]string{"a": "1", "b": "", "c": "打款", "typed": "[{a}]"}
	get := func(place string) string { return values[place] }
	for template, want := range map[string]string{
		"":                      "",
		"x {a} y":               "x 1 y",
		"x[ by {b}] y":          "x y",
		"x[ by {a}][ by {b}] y": "x by 1 y",
		"[{a}, {b}]x":           "x",
		"{b|WORD}":              "WORD",
		"[{b|WORD} ]x":          "WORD x",
		"{a|WORD}":              "1",
		"[{typed}, ]{typed}":    "[{a}], [{a}]",
	} {
		if got := In("en").Fill(template, get); got != want {
			t.Errorf("%q: %q, want %q", template, got, want)
		}
	}
	for template, want := range map[string]string{
		"第{a}次": "第 1 次", "{c}{a}": "打款 1", "{a}{c}": "1 打款", "{c}，{a}": "打款，1", "“{a}”": "“1”", "P{c}": "P 打款", "{c}打": "打款打",
	} {
		if got := In("zh-Hans").Fill(template, get); got != want {
			t.Errorf("%q: %q, want %q", template, got, want)
		}
	}
}

func TestSay(t *testing.T) {
	for _, c := range []struct {
		tag, name string
		pairs     []any
		want      string
	}{
		{"en", "unit.days", []any{"n", 2}, "2 days"},
		{"en", "unit.days", []any{"n", 1}, "1 day"},
		{"zh-Hans", "unit.days", []any{"n", "1"}, "1 天"},
		{"en", "named.order", []any{"id", "{id}[x]"}, "order {id}[x]"},
		{"fr", "named.order.none", nil, "the order"},
		{"zh-Hant", "no.such.text", []any{"n", 1}, "no.such.text"},
	} {
		if got := In(c.tag).Say(c.name, c.pairs...); got != c.want {
			t.Errorf("%s %s: %q, want %q", c.tag, c.name, got, c.want)
		}
	}
	for want, words := range map[string][]string{"": nil, "a": {"a"}, "a, b, c": {"a", "b", "c"}} {
		if got := In("en").Join("list", words); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
