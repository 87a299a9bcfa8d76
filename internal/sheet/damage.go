package sheet

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Damage is the fault of a text of the row that has lost a character, or nil.
func (r *Row) Damage(text string) error { return r.Table.damage(text) }

func (t *Table) damage(text string) error {
	switch {
	case !strings.ContainsRune(text, utf8.RuneError): // which also matches invalid UTF-8
		return nil
	case t.isEncoded(text):
		return fault.New("text.lost")
	}
	return fault.New("text.broken", "name", t.page.Name)
}

// isEncoded reports whether a U+FFFD in a text is the file's own, and not from decoding it.
func (t *Table) isEncoded(text string) bool {
	isUnicode := t.sheet || strings.HasPrefix(t.page.Name, "utf-")
	return isUnicode && utf8.ValidString(text)
}

// unread is the fault of a cell that somebody asked for and that is not in the encoding of
// the rest.
func (t *Table) unread(row cell.Row, used []usedColumn) (at int, err error) {
	for _, c := range used {
		if err := t.damage(row[c.index].Text); err != nil {
			return c.index, err
		}
	}
	return 0, nil
}

// intactPerGap is the fewest characters beyond ASCII that a text in the right encoding has for each
// run of invalid bytes. In the wrong one, valid characters are accidents, and about as rare as the runs.
const intactPerGap = 3

// CheckEncoding tells a file in the wrong encoding from one with texts that were cut within a
// character. It reads all rows, and returns the first invalid cell of a file of the first kind.
func (t *Table) CheckEncoding() (wrong []Mistake, err error) {
	used, intact, gaps := t.usedColumns(), 0, 0
	err = t.Each(func(r *Row) error {
		for _, column := range used {
			c := r.Cells[column.index]
			ownIntact, ownGaps := countCharacters(c.Text)
			intact += ownIntact
			if ownGaps == 0 || t.isEncoded(c.Text) {
				continue
			}
			gaps += ownGaps
			if wrong == nil {
				wrong = []Mistake{{c.Line, c.Col, t.heading(column.index), t.damage(c.Text)}}
			}
		}
		return nil
	}, func(Mistake) {})
	if intact >= gaps*intactPerGap {
		return nil, err
	}
	return wrong, err
}

// countCharacters counts the valid characters beyond ASCII, and the runs of lost ones.
func countCharacters(text string) (intact, gaps int) {
	var before rune
	for _, c := range text {
		switch {
		case c == utf8.RuneError && before != c:
			gaps++
		case c != utf8.RuneError && c >= utf8.RuneSelf:
			intact++
		}
		before = c
	}
	return intact, gaps
}

// Torn is the fault of a row that does not have the header's width.
type Torn struct {
	Row *Row // its cells may be in the wrong columns; missing ones are empty
	why error
}

func (e *Torn) Error() string { return e.why.Error() }

func (e *Torn) Unwrap() error { return e.why }

func (t *Table) torn(cells cell.Row, why error) error {
	if !t.Salvages {
		return why
	}
	cells = slices.Concat(cells, make(cell.Row, max(0, t.named-len(cells))))
	return &Torn{&Row{Table: t, Line: cells[0].Line, Cells: cells}, why}
}

// fewestTelling is the fewest columns with which holdsRows is no coincidence.
const fewestTelling = 4

// holdsRows reports whether two stray quotes have made one cell of the text between them: it then has
// the separators of a whole row for each line break.
func (t *Table) holdsRows(c cell.Cell) bool {
	breaks := strings.Count(c.Text, "\n")
	if breaks == 0 || t.named < fewestTelling {
		return false
	}
	fits := func(separator string) bool { return strings.Count(c.Text, separator) == breaks*(t.wide-1) }
	return slices.ContainsFunc([]string{",", "\t", ";"}, fits)
}
