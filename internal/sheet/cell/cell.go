// Package cell reads what one cell of a table says: a number of an order, an amount, a
// currency, a time, a text, as people and programs write them.
//
// A cell is taken for what it says without doubt, and for nothing else. What can be read
// in two ways is a question, which the rest of the column may answer (Habits), and what a
// spreadsheet has damaged is a fault that names the cure.
package cell

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

// What one row may hold, whoever reads it: a broken file must not fill the memory.
const (
	// MaxText is the most bytes of one cell: three times what a cell of a spreadsheet holds.
	MaxText = 100_000
	// MaxCells is as many as a row of a spreadsheet has.
	MaxCells = 16_384
	// MaxRow is the most bytes of all cells of a row.
	MaxRow = 1 << 20
)

// Kind is what the file itself says of a cell.
type Kind uint8

const (
	// Plain is a cell of a text file, which does not tell.
	Plain Kind = iota
	// Text is a text cell of a workbook: each of its characters is meant.
	Text
	// Number is a number of a workbook, which keeps 15 digits.
	Number
	// Date is a time of a workbook, as "2006-01-02 15:04:05".
	Date
)

// Marks are what a workbook shows of a cell besides its value.
type Marks uint8

const (
	// Struck is a cell of which any part is struck through.
	Struck Marks = 1 << iota
	// Shared is a cell that is merged over several rows.
	Shared
	// Covered is a cell whose own value is hidden under a merged one.
	Covered
	// HiddenRow is a cell in a row that is hidden, by hand or by a filter, or has no height.
	HiddenRow
	// HiddenColumn is a cell in a column that is hidden or has no width. Its heading has the mark too.
	HiddenColumn
	// Uncomputed is a formula whose result the file lacks, because a script wrote it. Its Text is empty,
	// or the placeholder 0, which the keys of batches cover.
	Uncomputed
)

// Cell is one cell as the file has it, and where. Only a workbook gives it more than a text.
type Cell struct {
	// Text is the stored value; of a formula, its stored result. Habits.Amount drops its float noise.
	Text string
	// Shown is the number that people see, without its Unit, if the format rounds or scales Text:
	// "4.91" for 4.905, "0.1" for 120 in thousands, "5" for 5%. Otherwise, and for float noise, it is empty.
	Shown string
	// Unit is what a number's format shows beside it, such as % or $.
	Unit string
	// Comment is the cell's note, or its threaded comment with a line for each reply. An empty cell may have one.
	Comment string
	// Fill names the cell's background, or else its row's: "#FFFF00", "theme 5 tint 0.80". The colour of
	// its text follows. Equal names are equal colours. It is empty for black or grey on white.
	// Conditional formats are not read.
	Fill string

	Kind  Kind
	Marks Marks
	Line  int // from 1; in a workbook the row
	Col   int // from 1: a character of the line; in a workbook the column
}

// Row is one row of a table. Who reads rows gets the same slice each time.
type Row []Cell

// Empty reports whether none of the cells says anything.
func (r Row) Empty() bool {
	for _, c := range r {
		if !blank(c.Text) {
			return false
		}
	}
	return true
}

func blank(s string) bool { return strings.TrimFunc(s, unseen) == "" }

// unseen is what stands around a value without being a part of it: blanks of all widths,
// tabs, marks of byte order and direction, and what fixed-width exports fill up with.
func unseen(r rune) bool {
	if r < utf8.RuneSelf {
		return r <= ' ' || r == 0x7f
	}
	return unicode.IsSpace(r) || unicode.Is(unicode.Zs, r) || unicode.IsControl(r) || unicode.Is(unicode.Cf, r)
}

// Said is the text of a cell without what programs put around it: blanks, tabs, and the
// guards that keep a spreadsheet from taking a text for a number or a formula. meant tells
// that a guard was there, or the cell is a text: then each digit is as its source wrote it.
// Letters are composed (NFC), and blanks of other widths are blanks.
func (c Cell) Said() (text string, meant bool) {
	if plain(c.Text) {
		return c.Text, c.Kind == Text
	}
	return c.normalized()
}

// normalized is Said for any text.
func (c Cell) normalized() (text string, meant bool) {
	meant = c.Kind == Text
	s := c.Text
	trimmed := strings.TrimFunc(s, unseen)
	if strings.ContainsRune(s[:strings.Index(s, trimmed)], '\t') || strings.HasSuffix(s, "\t") {
		meant = true
	}
	s = trimmed
	if inner, ok := formulaText(s); ok {
		s, meant = strings.TrimFunc(inner, unseen), true
	} else if inner, ok := strings.CutPrefix(s, "`"); ok { // WeChat's bills
		s, meant = strings.TrimFunc(inner, unseen), true
	} else if inner, ok := strings.CutPrefix(s, "'"); ok && guardable(inner) {
		s, meant = strings.TrimFunc(inner, unseen), true
	}
	return composed(s), meant
}

// composed has each letter as one character, and one kind of blank.
func composed(s string) string {
	return norm.NFC.String(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Zs, r) {
			return ' '
		}
		return r
	}, s))
}

// Tidy is a text as Said gives it, from where there are no guards.
func Tidy(s string) string {
	if Tidied([]byte(s)) {
		return s
	}
	return composed(strings.TrimFunc(s, unseen))
}

// Tidied reports whether Tidy would leave a text as it is. It copies nothing.
func Tidied(s []byte) bool {
	ascii := true
	for _, c := range s {
		ascii = ascii && c < utf8.RuneSelf
	}
	first, _ := utf8.DecodeRune(s)
	last, _ := utf8.DecodeLastRune(s)
	switch {
	case len(s) == 0:
		return true
	case unseen(first) || unseen(last):
		return false
	case ascii:
		return true
	}
	return norm.NFC.IsNormal(s) && !bytes.ContainsFunc(s, func(r rune) bool { return r != ' ' && unicode.Is(unicode.Zs, r) })
}

// plain reports whether a text needs no normalizing, as most do: it is visible, composed and has no guard.
func plain(s string) bool {
	if s == "" {
		return true
	}
	if s[0] <= ' ' || s[len(s)-1] <= ' ' || s[0] == '=' || s[0] == '`' || s[0] == '\'' {
		return false
	}
	for i := range len(s) {
		if s[i] < ' ' || s[i] >= 0x7f {
			return plainUnicode(s)
		}
	}
	return true
}

func plainUnicode(s string) bool {
	mayCompose := false
	for _, r := range s {
		switch {
		case r >= ' ' && r <= '~':
		case r >= 0x4e00 && r <= 0x9fff: // the common Chinese characters
		case r == utf8.RuneError || r == '＝' || unseen(r):
			return false
		default:
			mayCompose = true
		}
	}
	return !mayCompose || norm.NFC.QuickSpanString(s) == len(s)
}

// formulaText takes the text out of ="…", the formula that keeps a long number whole.
func formulaText(s string) (inner string, ok bool) {
	s = width.Fold.String(s[:min(len(s), 3)]) + s[min(len(s), 3):]
	inner, ok = strings.CutPrefix(s, `="`)
	if !ok {
		return "", false
	}
	inner, ok = strings.CutSuffix(inner, `"`)
	return strings.ReplaceAll(inner, `""`, `"`), ok
}

// guardable is a text that programs put an apostrophe before, so that a spreadsheet
// leaves it alone: a number, or what would be a formula. Others may begin with one.
func guardable(s string) bool {
	s = strings.TrimLeftFunc(s, unseen)
	if s == "" {
		return true
	}
	first, _ := firstRune(width.Fold.String(s[:min(len(s), 4)]))
	return '0' <= first && first <= '9' || strings.ContainsRune("=+-@", first)
}

func firstRune(s string) (rune, bool) {
	for _, r := range s {
		return r, true
	}
	return 0, false
}

// narrow makes the wide digits, letters and signs of East Asian keyboards narrow, and
// takes blanks out at the ends.
func narrow(s string) string {
	for i := range len(s) {
		if s[i] >= 0x80 {
			return strings.TrimSpace(width.Fold.String(s))
		}
	}
	return s
}
