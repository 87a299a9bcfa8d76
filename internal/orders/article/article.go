// Package article reads and writes an order's list of articles. The list is stored as the order's
// item, with "; " between the names. Earlier releases joined an order's rows in the same way, and
// keep and erase the whole list although they know nothing of articles.
package article

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/text/oneline"
)

const (
	separator = "; "
	// MaxChars is the API's limit on a name, and on an item.
	MaxChars = 200
	// MaxPerOrder limits the size of a stored order.
	MaxPerOrder = 100
	// tags is how many different tags there are: see Tag.
	tags = 4096
)

// Split returns the distinct articles of an item.
func Split(item string) []string { return AppendSplit(nil, item) }

// AppendSplit is Split that adds to a list.
func AppendSplit(names []string, item string) []string {
	for name := range strings.SplitSeq(item, separator) {
		name = strings.TrimSpace(name)
		if !oneline.Valid(name) {
			name = Name(name)
		}
		if name != "" && len(names) < MaxPerOrder && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// Name returns a text as the name of one article: on one line, and without the separator.
func Name(text string) string {
	text = oneline.Of(text)
	for strings.Contains(text, separator) {
		text = strings.ReplaceAll(text, separator, ";")
	}
	return Summary(strings.TrimSpace(text))
}

// Add returns an item with one more article, unless it has that or is full.
func Add(item, text string) string {
	name := Name(text)
	if item == "" || name == "" {
		return item + name
	}
	names := strings.Split(item, separator)
	if len(names) >= MaxPerOrder || slices.Contains(names, name) {
		return item
	}
	return item + separator + name
}

// Join returns the item that lists some articles.
func Join(names []string) (item string) {
	for _, name := range names {
		item = Add(item, name)
	}
	return item
}

// OnOneLine returns an item that a filter can name, with the same articles.
func OnOneLine(item string) string {
	if oneline.Valid(item) {
		return item
	}
	return strings.Join(Split(item), separator)
}

// Summary shortens an item to what the API accepts as one.
func Summary(item string) string {
	if len(item) <= MaxChars || utf8.RuneCountInString(item) <= MaxChars {
		return item
	}
	return string([]rune(item)[:MaxChars-1]) + "…"
}

// Tag stands for an article of an order in the log, and is never 0. Unlike a position in the list,
// it outlasts an import that reorders the articles. It is too short to identify an erased name,
// and differs from order to order.
func Tag(orderNo, name string) int {
	sum := sha256.Sum256([]byte(orderNo + "\x00" + name))
	return 1 + int(binary.BigEndian.Uint16(sum[:]))%tags
}

// Tagged returns the articles that a payout is for: all if it has no tag, and none if the
// order no longer has the one with its tag.
func Tagged(names []string, orderNo string, tag int) []string {
	if tag == 0 {
		return names
	}
	var found []string
	for _, name := range names {
		if Tag(orderNo, name) == tag {
			found = append(found, name)
		}
	}
	return found
}

// Named returns the one article that has a payout's tag, or "".
func Named(item, orderNo string, tag int) string {
	if tag == 0 {
		return ""
	}
	names := Tagged(Split(item), orderNo, tag)
	if len(names) != 1 {
		return ""
	}
	return names[0]
}
