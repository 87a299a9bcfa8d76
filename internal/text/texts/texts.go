// Package texts holds what people read, in each language that the product speaks: a file of
// texts a language, and the one way in which a text is filled with values.
//
// The package knows neither payouts nor pages: whoever speaks names a text, and the values
// that it has places for.
package texts

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
)

var (
	//go:embed en.txt
	english string
	//go:embed zh-Hans.txt
	simplified string
	//go:embed zh-Hant.txt
	traditional string
)

// Language is all texts of one language. It is safe for concurrent use.
type Language struct {
	texts  map[string]string
	spaced bool // words in the Latin script are set off by spaces
}

// A file is read when somebody first speaks its language: that takes a fraction of a millisecond.
var (
	inEnglish     = sync.OnceValue(func() *Language { return &Language{texts: read(english)} })
	inSimplified  = sync.OnceValue(func() *Language { return &Language{texts: read(simplified), spaced: true} })
	inTraditional = sync.OnceValue(func() *Language { return &Language{texts: read(traditional), spaced: true} })
)

// In is a language by its BCP 47 tag: en, zh-Hans or zh-Hant. Any other is English.
func In(tag string) *Language {
	switch tag {
	case "zh-Hans":
		return inSimplified()
	case "zh-Hant":
		return inTraditional()
	}
	return inEnglish()
}

// read takes a file apart: "NAME = TEXT" on each line that is neither empty nor a remark.
func read(file string) map[string]string {
	all := make(map[string]string, strings.Count(file, "\n"))
	for line := range strings.Lines(file) {
		if name, text, ok := strings.Cut(line, " = "); ok && line[0] != '#' {
			all[name] = strings.TrimSpace(text)
		}
	}
	return all
}

// Text is a text as it stands in the file. Not every language has one that ends in .one, or
// that the end of its file has.
func (l *Language) Text(name string) (text string, ok bool) {
	text, ok = l.texts[name]
	return text, ok
}

// Names lists what there are texts of, sorted.
func (l *Language) Names() []string { return slices.Sorted(maps.Keys(l.texts)) }

// OnMissing is called with each name that Say has no text for. Tests replace it before they start.
var OnMissing = func(string) {}

// Say is a text with its places filled: pairs are their names and values, in turn. It is the
// text NAME.one where the value n is 1 and the language has such a text. A name that there is
// no text for is shown as it is, so that nothing is hidden.
func (l *Language) Say(name string, pairs ...any) string {
	value := func(place string) string {
		for i := 0; i+1 < len(pairs); i += 2 {
			if pairs[i] == place {
				return fmt.Sprint(pairs[i+1])
			}
		}
		return ""
	}
	text, ok := l.texts[name]
	if one, singular := l.texts[name+".one"]; singular && value("n") == "1" {
		text = one
	}
	if !ok {
		OnMissing(name)
		return name
	}
	return l.Fill(text, value)
}

// Join puts several into one by a text that says how {one} stands beside the {other}.
func (l *Language) Join(name string, words []string) string {
	if len(words) == 0 {
		return ""
	}
	all := words[0]
	for _, next := range words[1:] {
		all = l.Say(name, "one", all, "other", next)
	}
	return all
}
