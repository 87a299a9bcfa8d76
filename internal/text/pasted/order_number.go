package pasted

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// numberLabel is what a chat or a page puts before a number. Any other prefix may be part of it.
var numberLabel = regexp.MustCompile(`(?i)^(\p{Han}*[号號]\s*[是为為]?\s*:?|\p{Han}+\s*:|(order|tracking)(\s*(no\.?|number|id))?(\s*:|\s))`)

// OrderNumber is an order or tracking number without what typing and copying add: a label,
// spaces, invisible and full-width characters, quotes and a full stop.
func OrderNumber(text string) string {
	text = strings.Join(strings.Fields(numberLabel.ReplaceAllString(Number(text), "")), "")
	return strings.TrimFunc(text, func(c rune) bool { return unicode.IsPunct(c) && !strings.ContainsRune("#-_/", c) })
}

// OrderNumbers returns the spellings under which an order may be known, the most literal first.
func OrderNumbers(text string) []string {
	clean := OrderNumber(text)
	all := []string{text}
	for _, spelling := range []string{Number(text), clean, strings.TrimPrefix(clean, "#"), strings.ToUpper(clean)} {
		if spelling != "" && !slices.Contains(all, spelling) {
			all = append(all, spelling)
		}
	}
	return all
}
