// Package xlsx writes exports as Office Open XML workbooks, for spreadsheets: a
// header that stays in sight, amounts and times as numbers that can be added up and
// sorted, ids and all other texts as texts.
//
// A cell with a text is a text whatever it begins with: nothing in it is run. Times
// are on the merchant's clock and show its offset, where that is known, else in UTC. A workbook that has more rows than a sheet can hold goes on in another.
package xlsx

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"time"
	"unicode/utf16"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/report/export"
)

// Limits of the format (Excel specifications and limits, Microsoft).
const (
	sheetRows = 1 << 20 // with the header
	cellUnits = 32_767  // UTF-16 units of a text
)

// firstYear and lastYear bound the times that a spreadsheet can count in days. Others
// are texts.
const (
	firstYear = 1900
	lastYear  = 9999
)

// Format is XLSX.
func Format() export.Format {
	return export.Format{Name: "xlsx", Open: func(w io.Writer) export.Writer { return &writer{to: w, most: sheetRows} }}
}

type writer struct {
	to      io.Writer
	most    int // rows of a sheet
	name    string
	cols    []export.Column
	headers []string
	book    *excelize.File
	styles  styles
	sheet   *excelize.StreamWriter
	sheets  int
	row     int // the last one written
	cells   []any
}

// styles are the numbers of cell formats in the workbook.
type styles struct {
	header, text, moment int
	amount               map[int]int    // by digits behind the point
	offset               map[string]int // of times, by the distance of their clock from UTC
}

// Begin makes the workbook and its first sheet.
func (w *writer) Begin(name string, columns []export.Column, headers []string) error {
	w.name, w.cols, w.headers = name, columns, headers
	w.book, w.cells = excelize.NewFile(), make([]any, len(columns))
	if err := w.makeStyles(); err != nil {
		return err
	}
	return w.nextSheet()
}

func (w *writer) makeStyles() (err error) {
	style := func(s excelize.Style) (id int) {
		if err == nil {
			id, err = w.book.NewStyle(&s)
		}
		return id
	}
	w.styles = styles{
		header: style(excelize.Style{Font: &excelize.Font{Bold: true}, NumFmt: 49}),
		text:   style(excelize.Style{NumFmt: 49}), // "@": what is typed over it stays a text
		moment: style(excelize.Style{CustomNumFmt: ptr(momentFormat)}),
		amount: map[int]int{}, offset: map[string]int{},
	}
	formats := map[int]string{0: "#,##0", 2: "#,##0.00", 3: "#,##0.000", 4: "#,##0.0000"}
	for _, scale := range slices.Sorted(maps.Keys(formats)) { // so that the same rows give the same file
		w.styles.amount[scale] = style(excelize.Style{CustomNumFmt: new(formats[scale])})
	}
	return err
}

func ptr(s string) *string { return &s }

// nextSheet ends the sheet that is full and begins another one with the header.
func (w *writer) nextSheet() error {
	if w.sheet != nil {
		if err := w.sheet.Flush(); err != nil {
			return fmt.Errorf("write sheet %d: %w", w.sheets, err)
		}
	}
	w.sheets++
	name := w.name
	if w.sheets == 1 {
		if err := w.book.SetSheetName("Sheet1", name); err != nil {
			return err
		}
	} else {
		name += " " + strconv.Itoa(w.sheets)
		if _, err := w.book.NewSheet(name); err != nil {
			return err
		}
	}
	var err error
	if w.sheet, err = w.book.NewStreamWriter(name); err != nil {
		return err
	}
	for i, c := range w.cols {
		if err := w.sheet.SetColWidth(i+1, i+1, widths[c.Kind]); err != nil {
			return err
		}
	}
	if err := w.sheet.SetPanes(&excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}); err != nil {
		return err
	}
	for i, h := range w.headers {
		w.cells[i] = excelize.Cell{StyleID: w.styles.header, Value: h}
	}
	w.row = 1
	return w.sheet.SetRow("A1", w.cells)
}

// widths are those of columns, in characters.
var widths = map[export.Kind]float64{export.ID: 24, export.Text: 18, export.Amount: 14, export.Integer: 12, export.Time: 26, export.JSON: 60}

// Row writes a row.
func (w *writer) Row(cells []export.Cell) error {
	if w.row == w.most {
		if err := w.nextSheet(); err != nil {
			return err
		}
	}
	for i := range cells {
		w.cells[i] = w.cell(w.cols[i].Kind, &cells[i])
	}
	w.row++
	return w.sheet.SetRow("A"+strconv.Itoa(w.row), w.cells)
}

// cell is a value as the workbook holds it. A number of more digits than a
// spreadsheet keeps, or a time that it can't count, is a text: exact, and not to be
// reckoned with.
func (w *writer) cell(kind export.Kind, c *export.Cell) any {
	if c.None {
		return nil
	}
	switch kind {
	case export.Amount:
		if text := c.Money().Amount(); exact(c.Int) {
			number, err := strconv.ParseFloat(text, 64)
			if err == nil {
				scale, _ := c.Currency.Scale()
				return excelize.Cell{StyleID: w.styles.amount[scale], Value: number}
			}
		}
		return w.text(c.Money().Amount())
	case export.Integer:
		if exact(c.Int) {
			return c.Int
		}
		return w.text(strconv.FormatInt(c.Int, 10))
	case export.Time:
		if t := c.Time(); t.Year() >= firstYear && t.Year() <= lastYear {
			return w.moment(t, c.Zone)
		}
		return w.text(c.Time().Format(time.RFC3339Nano))
	}
	return w.text(c.Text)
}

// moment is a time on the clock of a merchant. A spreadsheet's times know no zone, so the
// offset stands in the cell's format: it is seen, and the cell stays a time.
func (w *writer) moment(t time.Time, zone *time.Location) any {
	if zone == nil || zone == time.UTC {
		return excelize.Cell{StyleID: w.styles.moment, Value: t}
	}
	local := t.In(zone)
	name := local.Format("-07:00")
	style, ok := w.styles.offset[name]
	if !ok {
		var err error
		if style, err = w.book.NewStyle(&excelize.Style{CustomNumFmt: ptr(momentFormat + ` "` + name + `"`)}); err != nil {
			return w.text(local.Format(time.RFC3339))
		}
		w.styles.offset[name] = style
	}
	_, seconds := local.Zone()
	return excelize.Cell{StyleID: style, Value: t.Add(time.Duration(seconds) * time.Second)}
}

const momentFormat = "yyyy-mm-dd hh:mm:ss"

// exact tells whether a spreadsheet keeps all digits of a number: 15 of them.
func exact(n int64) bool {
	const limit = 1_000_000_000_000_000 // 10 to the 15th
	return n > -limit && n < limit
}

// text is a cell that is a text and stays one. One that is longer than a cell can be
// ends with how much is left out.
func (w *writer) text(s string) any {
	if len(s) > cellUnits {
		units := utf16.Encode([]rune(s))
		if over := len(units) - cellUnits; over > 0 {
			note := fmt.Sprintf("… (%d of %d characters left out)", over+longestNote, len(units))
			s = string(utf16.Decode(units[:cellUnits-longestNote])) + note
		}
	}
	return excelize.Cell{StyleID: w.styles.text, Value: s}
}

// longestNote is room for the note of what is left out.
const longestNote = 64

// End writes the workbook. The library would gather it in memory first; a writer of
// archives of our own sends it on as it comes.
func (w *writer) End() error {
	if err := w.sheet.Flush(); err != nil {
		return fmt.Errorf("write sheet %d: %w", w.sheets, err)
	}
	w.book.SetZipWriter(func(io.Writer) excelize.ZipWriter { return zip.NewWriter(w.to) })
	if err := errors.Join(w.book.Write(io.Discard), w.Close()); err != nil {
		return fmt.Errorf("write workbook: %w", err)
	}
	return nil
}

// Close removes the temporary files that hold the sheets.
func (w *writer) Close() error {
	if w.book == nil {
		return nil
	}
	book := w.book
	w.book = nil
	return book.Close()
}
