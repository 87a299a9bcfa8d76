package print

import (
	"bufio"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/jedib0t/go-pretty/v6/text"
)

// Follow returns a function that writes one row at once, for a listing without an end. It writes
// JSON as JSON lines, and a table in the widths of its columns. l.Rows is not used.
func (l Listing[R]) Follow(p *Printer) func(R) error {
	write, flush := l.rowWriter(p)
	return func(row R) error { return cmp.Or(write(row), flush()) }
}

// stream writes the rows without holding them in memory.
func (l Listing[R]) stream(p *Printer) (err error) {
	write, flush := l.rowWriter(p)
	defer func() { err = cmp.Or(err, flush()) }()
	empty := true
	for row, err := range l.Rows {
		if err == nil {
			err = write(row)
		}
		if err != nil {
			return err
		}
		empty = false
	}
	if empty && p.Format == AsTable {
		_, err = fmt.Fprintln(p.Out, l.Empty)
	}
	return err
}

func (l Listing[R]) rowWriter(p *Printer) (write func(R) error, flush func() error) {
	if p.Format == AsCSV {
		return csvWriter(p.Out, l.columns(p))
	}
	w := bufio.NewWriter(p.Out)
	if p.Format == AsTable {
		return l.lineWriter(p, w), w.Flush
	}
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	return func(row R) error { return enc.Encode(row) }, w.Flush
}

func csvWriter[R any](w io.Writer, columns []Column[R]) (write func(R) error, flush func() error) {
	out := csv.NewWriter(w)
	_ = out.Write(cells(columns, func(c Column[R]) string { return c.Key })) // flush reports the error
	write = func(row R) error {
		return out.Write(cells(columns, func(c Column[R]) string {
			if c.Right {
				return c.Value(row)
			}
			return harmless(c.Value(row))
		}))
	}
	return write, func() error {
		out.Flush()
		return out.Error()
	}
}

// harmless keeps a spreadsheet from taking text for a formula, also one that
// begins with the wide form of a sign.
func harmless(s string) string {
	if r, _ := utf8.DecodeRuneInString(s); s != "" && strings.ContainsRune("=+-@\t\r\n\x00＝＋－＠", r) {
		return "'" + s
	}
	return s
}

// lineWriter writes a table whose widths are fixed beforehand. The headings come with the first row.
func (l Listing[R]) lineWriter(p *Printer, w io.Writer) func(R) error {
	columns := l.columns(p)
	shown := narrow(columns)
	line := func(cell func(Column[R]) string) string {
		padded := cells(shown, func(c Column[R]) string {
			s := cell(c)
			if c.Right {
				return strings.Repeat(" ", max(0, c.Width-text.StringWidth(s))) + s
			}
			return text.Pad(s, c.Width, ' ')
		})
		return strings.TrimRight(strings.Join(padded, between), " ")
	}
	headings := p.Painter(p.Out).Bold(line(func(c Column[R]) string { return c.Heading(p, l.Name) })) + "\n"
	return func(row R) error {
		merchant := merchantOf(columns, row)
		_, err := fmt.Fprintln(w, headings+line(func(c Column[R]) string { return c.Cell(p, merchant, row) }))
		headings = ""
		return err
	}
}
