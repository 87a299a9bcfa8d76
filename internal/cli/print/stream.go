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

// stream writes the rows without holding them in memory.
func (l listing) stream(p *Printer) (err error) {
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

func (l listing) rowWriter(p *Printer) (write func(any) error, flush func() error) {
	if p.Format == AsCSV {
		return csvWriter(p.Out, l.columns(p))
	}
	w := bufio.NewWriter(p.Out)
	if p.Format == AsTable {
		return l.lineWriter(p, w), w.Flush
	}
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	return func(row any) error { return enc.Encode(row) }, w.Flush
}

func csvWriter(w io.Writer, columns []column) (write func(any) error, flush func() error) {
	out := csv.NewWriter(w)
	_ = out.Write(cells(columns, func(c column) string { return c.Key })) // flush reports the error
	write = func(row any) error {
		return out.Write(cells(columns, func(c column) string {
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
func (l listing) lineWriter(p *Printer, w io.Writer) func(any) error {
	columns := l.columns(p)
	shown := narrow(columns)
	line := func(cell func(column) string) string {
		padded := cells(shown, func(c column) string {
			s := cell(c)
			if c.Right {
				return strings.Repeat(" ", max(0, c.Width-text.StringWidth(s))) + s
			}
			return text.Pad(s, c.Width, ' ')
		})
		return strings.TrimRight(strings.Join(padded, between), " ")
	}
	headings := p.Painter(p.Out).Bold(line(func(c column) string { return c.Heading(p, l.Name) })) + "\n"
	return func(row any) error {
		merchant := merchantOf(columns, row)
		_, err := fmt.Fprintln(w, headings+line(func(c column) string { return c.Cell(p, merchant, row) }))
		headings = ""
		return err
	}
}
