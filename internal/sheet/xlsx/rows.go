package xlsx

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/pack"
)

// granted is what a cell or a text may have of a document, with marks and styles.
const granted = 1 << 20

// Rows reads one sheet.
type Rows struct {
	Hidden int     // rows that people don't see, up to here: a filter hides them
	Merges []Merge // complete after the last row
	Links  Links   // likewise

	book     *Book
	in       io.ReadCloser
	d        *pack.XML
	line     int
	row      cell.Row
	begun    *xml.StartElement // the row that comes next, if its start has been read
	comments []comment         // that no row has got yet
	hidden   []bool            // by column, from 1
}

// Rows begins to read a sheet.
func (b *Book) Rows(s Sheet) (*Rows, error) {
	in, ok, err := b.part(s.part)
	if !ok {
		return nil, broken(errors.Join(err, fmt.Errorf("sheet %q is missing", s.Name)))
	}
	return &Rows{book: b, in: in, d: pack.NewXML(in)}, nil
}

// CommentedRows is Rows with the cells' comments. Call it once for a sheet: they count against the limit.
func (b *Book) CommentedRows(s Sheet) (*Rows, error) {
	comments, err := b.comments(s)
	if err != nil {
		return nil, broken(err)
	}
	rows, err := b.Rows(s)
	if err == nil {
		rows.comments = comments
	}
	return rows, err
}

// Close ends the reading.
func (r *Rows) Close() error { return r.in.Close() }

// Read returns the next row that has cells, which is good until the next call; io.EOF
// behind the last one.
func (r *Rows) Read() (cell.Row, error) {
	for r.row = r.row[:0]; len(r.row) == 0; {
		err := r.begin()
		isEnd := errors.Is(err, io.EOF)
		if err != nil && !isEnd {
			return nil, broken(err)
		}
		if len(r.comments) > 0 && (isEnd || r.comments[0].line < r.line) { // its row has no cells
			r.addComments(r.comments[0].line)
			break
		}
		if isEnd {
			return nil, io.EOF
		}
		start := *r.begun
		r.begun = nil
		if err := r.cells(); err != nil {
			return nil, broken(err)
		}
		r.addComments(r.line)
		r.addLooks(start)
	}
	return r.row, nil
}

// begin reads up to the start of the next row.
func (r *Rows) begin() error {
	for r.begun == nil {
		r.d.Grant(granted)
		token, err := r.d.Token()
		if err != nil {
			return err
		}
		start, _ := token.(xml.StartElement)
		switch start.Name.Local {
		case "mergeCell":
			r.addMerge(attribute(start, "ref"))
		case "hyperlink":
			r.Links.add(attribute(start, "ref"))
		case "col":
			r.addColumns(start)
		case "row":
			r.begun = new(start)
			n, _ := strconv.Atoi(attribute(start, "r"))
			r.line = max(r.line+1, n)
		}
	}
	return nil
}

// isHidden reports whether people cannot see a row or a column. size is the attribute of its extent.
func isHidden(e xml.StartElement, size string) bool {
	return isTrue(attribute(e, "hidden")) || attribute(e, size) == "0"
}

// addColumns notes a range of columns, if it is hidden. Ranges come in order.
func (r *Rows) addColumns(start xml.StartElement) {
	first, _ := strconv.Atoi(attribute(start, "min"))
	last, _ := strconv.Atoi(attribute(start, "max"))
	for isHidden(start, "width") && len(r.hidden) <= min(last, cell.MaxCells) {
		r.hidden = append(r.hidden, len(r.hidden) >= first)
	}
}

// addLooks gives the cells what their row and their columns show of them.
func (r *Rows) addLooks(start xml.StartElement) {
	fill, marks := "", cell.Marks(0)
	if isTrue(attribute(start, "customFormat")) {
		fill = r.book.style(attribute(start, "s")).fill
	}
	if isHidden(start, "ht") {
		r.Hidden++
		marks = cell.HiddenRow
	}
	for i := range r.row {
		c := &r.row[i]
		c.Fill, c.Marks = cmp.Or(c.Fill, fill), c.Marks|marks
		if c.Col < len(r.hidden) && r.hidden[c.Col] {
			c.Marks |= cell.HiddenColumn
		}
	}
}

// pad adds empty cells, until the row has so many.
func (r *Rows) pad(line, cells int) {
	for len(r.row) < cells {
		r.row = append(r.row, cell.Cell{Line: line, Col: len(r.row) + 1})
	}
}

// Merge is a cell that spans the rows First to Last, and the columns Col to LastCol. Only the first is shown.
type Merge struct{ Col, LastCol, First, Last int }

// maxMerges limits the memory: it is ten columns of the longest table that uses them, merged in pairs.
const maxMerges = 1 << 20

// addMerge notes a range such as B3:B5.
func (r *Rows) addMerge(ref string) {
	from, to, _ := strings.Cut(ref, ":")
	first, last := placeOf(from), placeOf(to)
	m := Merge{first.col, last.col, first.line, last.line}
	if m.Col > 0 && m.First <= m.Last && len(r.Merges) < maxMerges {
		r.Merges = append(r.Merges, m)
	}
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name && a.Name.Space == "" {
			return a.Value
		}
	}
	return ""
}

// cells reads up to the end of a row.
func (r *Rows) cells() error {
	for all := 0; ; {
		r.d.Grant(granted)
		token, err := r.d.Token()
		if err != nil {
			return err
		}
		switch token := token.(type) {
		case xml.EndElement:
			if token.Name.Local == "row" {
				return nil
			}
		case xml.StartElement:
			if token.Name.Local != "c" {
				continue
			}
			col := columnOf(attribute(token, "r"))
			if col == 0 {
				col = len(r.row) + 1
			}
			if col <= len(r.row) || col > cell.MaxCells {
				return fmt.Errorf("row %d: cells are out of order", r.line)
			}
			r.pad(r.line, col-1)
			c, err := r.cell(attribute(token, "t"), r.book.style(attribute(token, "s")))
			if err != nil {
				return err
			}
			if all += len(c.Text); all > cell.MaxRow {
				return fmt.Errorf("row %d has more than %d MiB of text", r.line, cell.MaxRow>>20)
			}
			c.Line, c.Col = r.line, col
			r.row = append(r.row, c)
		}
	}
}

// placeOf reads a reference such as B7. What it lacks is 0.
func placeOf(ref string) place {
	line, _ := strconv.Atoi(strings.TrimLeftFunc(ref, unicode.IsLetter))
	return place{line, columnOf(ref)}
}

// columnOf is 2 for B7.
func columnOf(place string) (col int) {
	for _, c := range place {
		if c < 'A' || c > 'Z' || col > cell.MaxCells {
			break
		}
		col = col*26 + int(c-'A') + 1
	}
	return col
}

// content is what a cell's element holds.
type content struct {
	value    string    // of a formula, its stored result
	inline   cell.Cell // a text that the cell holds itself
	formula  bool
	hasValue bool
}

// content reads up to the end of a cell.
func (r *Rows) content() (c content, _ error) {
	var text []byte
	for inside := false; ; {
		token, err := r.d.Token()
		if err != nil {
			return c, err
		}
		switch token := token.(type) {
		case xml.StartElement:
			inside = token.Name.Local == "v"
			c.hasValue, c.formula = c.hasValue || inside, c.formula || token.Name.Local == "f"
			if token.Name.Local == "is" {
				if c.inline, err = readText(r.d, "is"); err != nil {
					return c, err
				}
			}
		case xml.CharData:
			if inside {
				text = append(text, token...)
			}
		case xml.EndElement:
			if token.Name.Local == "c" {
				c.value = string(text)
				return c, nil
			}
			inside = false
		}
	}
}

// cell reads the cell that has begun.
func (r *Rows) cell(kind string, s style) (cell.Cell, error) {
	content, err := r.content()
	if err != nil {
		return cell.Cell{}, err
	}
	c := content.inline
	if isInline := c.Kind == cell.Text && (kind == "inlineStr" || content.value == ""); !isInline {
		if c, err = r.value(kind, s.format, content.value); err != nil {
			return c, err
		}
	}
	if s.struck && c.Text != "" {
		c.Marks |= cell.Struck
	}
	givesEmptyText := kind == "str" && content.hasValue
	lacksResult := c.Text == "" && !givesEmptyText
	isPlaceholder := r.book.recomputes && content.value == "0" && kind != "s" // XlsxWriter stores it for every formula
	if content.formula && (lacksResult || isPlaceholder) {
		c.Marks |= cell.Uncomputed
	}
	if c.Fill = s.fill; c.Text != "" {
		c.Fill += s.ink
	}
	return c, nil
}

func (r *Rows) value(kind string, f format, text string) (cell.Cell, error) {
	switch kind {
	case "s":
		if text == "" { // the value is optional
			return cell.Cell{}, nil
		}
		return r.book.texts.get(text)
	case "str", "inlineStr":
		return cell.Cell{Text: unescaped(text), Kind: cell.Text}, nil
	case "b":
		return cell.Cell{Text: strings.ToUpper(strconv.FormatBool(text == "1"))}, nil
	case "d":
		return cell.Cell{Text: text, Kind: cell.Date}, nil
	case "e":
		return cell.Cell{Text: text}, nil
	}
	if text == "" {
		return cell.Cell{}, nil
	}
	v, err := strconv.ParseFloat(text, 64)
	if err != nil || math.IsInf(v, 0) || math.IsNaN(v) {
		return cell.Cell{}, fmt.Errorf("row %d: %q is not a number", r.line, text)
	}
	if f.date && v >= 1 && v < 2_958_466 { // the last day of 9999
		return cell.Cell{Text: r.book.wall(v), Kind: cell.Date}, nil
	}
	// Fifteen digits are what people see; the rest is how a number is stored.
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', 15, 64), 64)
	text = strconv.FormatFloat(v, 'f', -1, 64)
	if missing := f.digits - len(text); missing > 0 && v >= 0 {
		text = strings.Repeat("0", missing) + text
	}
	section := f.sectionFor(v)
	return cell.Cell{Text: text, Shown: section.shown(v), Unit: section.unit, Kind: cell.Number}, nil
}

// wall is a time of a workbook, to the second: a number of days.
func (b *Book) wall(v float64) string {
	first := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)
	if b.Since1904 {
		first = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
	}
	days := math.Floor(v)
	t := first.AddDate(0, 0, int(days)).Add(time.Duration(math.Round((v-days)*86_400)) * time.Second)
	return t.Format(time.DateTime)
}
