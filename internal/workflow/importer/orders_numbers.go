package importer

import (
	"slices"
	"strings"
	"unicode"
)

// otherNumbers are an order's numbers besides its main one, from all of its rows.
type otherNumbers struct{ other, tracking []string }

func (r Row) otherNumbers() otherNumbers {
	return otherNumbers{r.numberList("other_numbers"), r.numberList("tracking_numbers")}
}

// numberList reads a cell with any count of numbers.
func (r Row) numberList(field string) []string {
	text := r.Text(field)
	if text == "" {
		return nil
	}
	all := strings.FieldsFunc(text, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune(",;|，；、", c) })
	if len(all) == 1 && all[0] == text { // a spreadsheet damages only a number that is alone
		all[0] = r.ID(field)
	}
	// Exports write a dash or "null" for none, and a courier's name before the number.
	return slices.DeleteFunc(all, func(no string) bool { return !strings.ContainsFunc(no, unicode.IsDigit) })
}

func (n *otherNumbers) add(more otherNumbers) {
	n.other = appendNew(n.other, more.other)
	n.tracking = appendNew(n.tracking, more.tracking)
}

func appendNew(all, more []string) []string {
	for _, no := range more {
		if !slices.Contains(all, no) {
			all = append(all, no)
		}
	}
	return all
}

// statedNumbers is nil for a file without the column, which keeps the stored numbers.
func (r *Orders) statedNumbers(field string, numbers []string) *[]string {
	if !r.in.Has(field) {
		return nil
	}
	return new(append([]string{}, numbers...))
}
