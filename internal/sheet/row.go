package sheet

import (
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Row is one row of a table. It is good until the next one is read.
type Row struct {
	Table  *Table
	Number int // 1 is the first below the header
	Line   int // of the file, or row of the sheet
	Cells  cell.Row
	Stored cell.Row // the cells before merged ones were applied
}

// Cell is what the row says of a field: of several columns the first that says something,
// else what every row says. Where there is neither, it is empty, at the row's beginning.
func (r *Row) Cell(field string) cell.Cell {
	index := r.Table.match.Index[field]
	for _, i := range index {
		if c := r.Cells[i]; !r.nothing(c) {
			return c
		}
	}
	if len(index) > 0 {
		c := r.Cells[index[0]]
		c.Text = ""
		return c
	}
	return cell.Cell{Text: r.Table.fixed(field), Line: r.Line, Col: 1}
}

// conflict finds two columns that give one field different values. The mistake is in the header.
func (r *Row) conflict() (Mistake, bool) {
	for _, field := range r.Table.match.Rivals {
		var headings cell.Row
		value, differ := r.Text(field), false
		for _, i := range r.Table.match.Index[field] {
			if said, _ := r.Cells[i].Said(); said != "" {
				headings, differ = append(headings, r.Table.Header[i]), differ || said != value
			}
		}
		if differ && r.Table.match.Repeats == field {
			return Mistake{Line: headings[1].Line, Col: headings[1].Col, Err: fault.New("column.blocks", "heading", columns.OneLine(headings[1].Text))}, true
		}
		if differ {
			return Mistake{Line: headings[1].Line, Col: headings[1].Col, Err: fault.New("column.twice", "field", field, "headings", columns.Headings(headings))}, true
		}
	}
	return Mistake{}, false
}

// nothing reports whether a cell is empty, or has the dash that marketplaces put there.
func (r *Row) nothing(c cell.Cell) bool {
	said, _ := c.Said()
	if l := r.Table.Layout; l != nil && len(l.Columns) > 0 {
		said = strings.Trim(said, "-—")
	}
	return said == ""
}

// Text is a field's text.
func (r *Row) Text(field string) string {
	said, _ := r.Cell(field).Said()
	return said
}

// CheckControls rejects a control character within a field's text. A note may have tabs and line breaks.
func (r *Row) CheckControls(field string, note bool) error {
	text := r.Text(field)
	if strings.ContainsFunc(text, func(c rune) bool { return unicode.IsControl(c) && (!note || !unicode.IsSpace(c)) }) {
		return fault.New("cell.control", "text", strconv.Quote(text))
	}
	return nil
}

// Texts are the texts of all columns of a field that are not empty, in order of preference.
func (r *Row) Texts(field string) (all []string) {
	for _, i := range r.Table.match.Index[field] {
		if text, _ := r.Cells[i].Said(); !r.nothing(r.Cells[i]) {
			all = append(all, text)
		}
	}
	return all
}

// HeadingOf returns the heading of the first of a field's columns that has the text, or "".
func (r *Row) HeadingOf(field, text string) string {
	for _, i := range r.Table.match.Index[field] {
		if said, _ := r.Cells[i].Said(); said == text {
			return r.Table.Header[i].Text
		}
	}
	return ""
}

// Reference is a field that names something by its digits and letters.
func (r *Row) Reference(field string) (string, error) {
	c := r.Cell(field)
	text, err := r.Table.habits.names[field].Reference(c)
	if err == nil {
		err = r.Table.checkMarks(c)
	}
	return text, r.Table.noteDoubt(err)
}

// Amount is a field that is money, in a currency with so many decimals.
func (r *Row) Amount(field, currency string, decimals int) (cell.Amount, error) {
	c := r.Cell(field)
	if err := r.Table.checkMarks(c); err != nil {
		return cell.Amount{}, err
	}
	a, err := r.Table.habits.numbers.Amount(c, currency, decimals)
	if err == nil && c.Unit != "" && !r.Table.o.JudgesMarks {
		a.Currency, err = r.Table.unitOf(c, currency)
	}
	return a, r.Table.noteDoubt(err)
}

// AmountIn reads an amount outside the columns, such as in a title, with the file's decimal separator.
func (t *Table) AmountIn(text string) (cell.Amount, error) {
	return t.habits.numbers.Amount(cell.Cell{Text: text}, "", 2)
}

// AmountOf reads a cell outside the rows, such as a total.
func (t *Table) AmountOf(c cell.Cell) (cell.Amount, error) { return t.habits.numbers.Amount(c, "", 2) }

// Time is a field that is a time, in zone where it has no offset. wall is what the cell
// shows, as if it were UTC.
func (r *Row) Time(field string, zone *time.Location) (at, wall time.Time, err error) {
	at, wall, err = r.Table.habits.times.Time(r.Cell(field), zone)
	return at, wall, r.Table.noteDoubt(err)
}

// TimeOf reads any cell as a time, in zone where it has no offset.
func (t *Table) TimeOf(c cell.Cell, zone *time.Location) (time.Time, error) {
	at, _, err := t.habits.times.Time(c, zone)
	return at, err
}

// Wrong is a fault of a field, at its place.
func (r *Row) Wrong(field string, err error) Mistake {
	c := r.Cell(field)
	return Mistake{c.Line, c.Col, r.Table.Heading(field), err}
}
