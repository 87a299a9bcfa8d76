package projections

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Facets are indexed for a few bytes a row. PostgreSQL gets an index of value and merchant
// alone, in which it stores equal entries once. SQLite gets words (see words.go): a text's is
// a hash of the value followed by one of the merchant, so that its prefix finds the rows of all
// merchants; a number's is its hexadecimal digits, so that a range is a set of prefixes.
const (
	facetOwner                 = "merchant"
	valueLetters, ownerLetters = 7, 5

	numberMark   = "x" // no hash has this letter
	numberDigits = 16
)

// interval is a range of a number column, with both ends.
type interval struct {
	column      string
	least, most int64
}

// Between adds "least ≤ column ≤ most"; an end that is not positive is no limit.
func (w *Where) Between(column string, least, most int64) {
	in := interval{column, max(least, 0), math.MaxInt64}
	if least > 0 {
		w.And(column+" >= ?", least)
	}
	if most > 0 {
		w.And(column+" <= ?", most)
		in.most = most
	}
	if least > 0 || most > 0 {
		w.ranges = append(w.ranges, in)
	}
}

// facetIndex is the definition of a facet's index in an engine without words.
func (s *Schema) facetIndex(column string) string {
	if s.Columns[s.index(column)].Type.number() {
		return "(" + column + ")"
	}
	return "(" + column + ", " + facetOwner + ") WHERE " + column + " <> ''"
}

// addFacets notes the words of rows' facets. The words of values that an update replaces stay,
// which only makes a shortcut return a key too many.
func (e *entries) addFacets(s *Schema, rows [][]any, updated bool) {
	if len(s.Facets) == 0 {
		return
	}
	key, owner := s.index(s.Key[0]), s.index(facetOwner)
	facets := slices.DeleteFunc(s.places(s.Facets), func(p int) bool { return updated && s.Columns[p].Fixed })
	type facet struct {
		column       int
		value, owner string
	}
	words := map[facet][]byte{} // many rows share a value, so each is hashed once
	for _, row := range rows {
		to := e.under(integerIn(row[key]))
		merchant := textIn(row[owner])
		for _, p := range facets {
			if c := &s.Columns[p]; c.Type.number() {
				to.words = append(appendNumber(to.words, uint64(integerIn(row[p]))), ' ')
			} else if text := textIn(row[p]); text != "" {
				f := facet{p, text, merchant}
				word, known := words[f]
				if !known {
					word = appendHash(appendHash(nil, c.Name, text, valueLetters), facetOwner, merchant, ownerLetters)
					words[f] = word
				}
				to.words = append(append(to.words, word...), ' ')
			}
		}
	}
}

func appendNumber(b []byte, n uint64) []byte {
	var room [numberDigits]byte
	digits := strconv.AppendUint(room[:0], n, 16)
	return append(append(b, (numberMark + "0000000000000000")[:len(numberMark)+numberDigits-len(digits)]...), digits...)
}

// facetShortcuts returns a shortcut for each facet that w filters by, in the order of Facets.
func (s *Schema) facetShortcuts(w *Where, d dialect) (all []shortcut) {
	owner := ""
	if owners := w.valuesOf(facetOwner); len(owners) == 1 {
		owner = owners[0]
	}
	for _, column := range s.Facets {
		var terms Where
		var words []string
		if i := slices.IndexFunc(w.ranges, func(in interval) bool { return in.column == column }); i >= 0 {
			in := w.ranges[i]
			terms.And(column+" BETWEEN ? AND ?", in.least, in.most)
			words = in.prefixes()
		} else if values := w.valuesOf(column); len(values) > 0 && !slices.Contains(values, "") { // which is not indexed
			terms.And(column + " <> ''")
			terms.In(column, values)
			terms.Is(facetOwner, owner)
			words = facetWords(column, values, owner)
		} else {
			continue
		}
		if d.words {
			all = append(all, shortcut{strings.Trim(foundBy, "()"), []any{strings.Join(words, " OR ")}})
		} else {
			all = append(all, shortcut{"SELECT " + s.Key[0] + " FROM " + s.Name + terms.String(), terms.Args})
		}
	}
	return all
}

// valuesOf returns values one of which w requires of a column; nil if it requires none.
func (w *Where) valuesOf(column string) []string {
	for _, one := range w.sought {
		if len(one.columns) == 1 && one.columns[0] == column {
			return one.values
		}
	}
	return nil
}

// facetWords are the words of values for one merchant, or for any if owner is empty.
func facetWords(column string, values []string, owner string) (words []string) {
	suffix := "*"
	if owner != "" {
		suffix = string(appendHash(nil, facetOwner, storable(owner), ownerLetters))
	}
	for _, v := range values {
		words = append(words, fmt.Sprintf("%s%s", appendHash(nil, column, storable(v), valueLetters), suffix))
	}
	return words
}

// prefixes cover the numbers of the interval with aligned blocks. An empty interval has the
// word of its lower end, since a query needs one.
func (in interval) prefixes() (words []string) {
	for n, most := uint64(in.least), uint64(max(in.least, in.most)); n <= most; {
		size, free := uint64(1), 0 // digits
		for free < numberDigits-1 && n%(size*16) == 0 && most-n >= size*16-1 {
			size, free = size*16, free+1
		}
		word := appendNumber(nil, n)
		words = append(words, string(word[:len(word)-free])+"*")
		n += size
	}
	return words
}
