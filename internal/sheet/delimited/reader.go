// Package delimited reads tables of text: cells between commas, tabs, semicolons or bars,
// in quotes where they need them, as RFC 4180 has it and as programs really write it.
//
// It differs from encoding/csv where files do: blanks and tabs may stand behind a closing
// quote, as bills of payment services have them; a quote within a quoted cell need not be
// doubled as long as the cell ends on its line; lines may end with a return alone. A quote
// that is never closed is a fault at its place, and does not swallow the rest of a file.
package delimited

import (
	"bufio"
	"bytes"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Problem is a fault at a place, behind which nothing can be read.
type Problem struct {
	Line, Col int
	Err       error
}

func (p *Problem) Error() string { return p.Err.Error() }

func (p *Problem) Unwrap() error { return p.Err }

// Reader reads the rows of one table.
type Reader struct {
	in        *bufio.Reader
	separator byte

	line, col int   // of the next byte; columns count characters
	read      int64 // bytes up to it
	closing   int64 // the quote that ends the current cell, once it was looked for
	text      []byte
	ends      []int // of each cell in text
	row       cell.Row
}

// ahead is how far a line is looked at to find the end of a quoted cell.
const ahead = 64 << 10

// NewReader reads UTF-8.
func NewReader(r io.Reader, separator byte) *Reader {
	return &Reader{in: bufio.NewReaderSize(r, ahead), separator: separator, line: 1, col: 1}
}

// Read returns the next row, which is good until the next call; io.EOF behind the last
// one. A line without anything on it is a row of one empty cell.
func (r *Reader) Read() (cell.Row, error) {
	r.text, r.ends, r.row = r.text[:0], r.ends[:0], r.row[:0]
	if _, err := r.in.Peek(1); err != nil {
		return nil, err
	}
	for {
		last, err := r.cell()
		if err != nil {
			return nil, err
		}
		if last {
			break
		}
	}
	whole, begin := string(r.text), 0
	for i, end := range r.ends {
		r.row[i].Text, begin = whole[begin:end], end
	}
	return r.row, nil
}

// cell reads one cell with what ends it; last is true at the end of a row.
func (r *Reader) cell() (last bool, err error) {
	begin := len(r.text)
	for {
		line, col := r.line, r.col
		c, err := r.next()
		if err == nil && (c == ' ' || c == '\t' && r.separator != '\t') {
			if err := r.add(c, begin); err != nil { // the cell's own text does not count it, but a guard may be told by it
				return false, err
			}
			continue
		}
		if len(r.row) == cell.MaxCells {
			return false, &Problem{line, col, wide()}
		}
		r.row = append(r.row, cell.Cell{Line: line, Col: col})
		switch {
		case err == io.EOF:
			r.ends = append(r.ends, len(r.text))
			return true, nil
		case err != nil:
			return false, err
		case c == '"':
			return r.quoted(begin)
		}
		return r.bare(c, begin)
	}
}

// bare reads a cell without quotes around it, whose first byte is c.
func (r *Reader) bare(c byte, begin int) (last bool, err error) {
	for {
		if over, last := r.ended(c); over {
			r.ends = append(r.ends, len(r.text))
			return last, nil
		}
		if err := r.add(c, begin); err != nil {
			return false, err
		}
		if c, err = r.next(); err == io.EOF {
			r.ends = append(r.ends, len(r.text))
			return true, nil
		} else if err != nil {
			return false, err
		}
	}
}

// quoted reads a cell behind its opening quote.
func (r *Reader) quoted(begin int) (last bool, err error) {
	opened := r.row[len(r.row)-1]
	open := &Problem{opened.Line, opened.Col, fault.New("text.quote")}
	for {
		c, err := r.next()
		switch {
		case err == io.EOF:
			return false, open
		case err != nil:
			return false, err
		case c == '\r':
			if b, _ := r.in.Peek(1); len(b) > 0 && b[0] == '\n' {
				continue
			}
			c = '\n'
			r.line, r.col = r.line+1, 1
		case c == '"':
			blanks, closed := r.closes()
			if closed {
				for range blanks {
					b, _ := r.next()
					r.text = append(r.text, b)
				}
				r.ends = append(r.ends, len(r.text))
				c, err := r.next()
				if err == io.EOF {
					return true, nil
				}
				_, last := r.ended(c)
				return last, err
			}
			if b, _ := r.in.Peek(1); len(b) > 0 && b[0] == '"' {
				_, _ = r.next() // which Peek has read already
			} else if !r.closesLater() {
				return r.unquoted(begin, open)
			}
		}
		if err := r.add(c, begin); err != nil {
			return false, err
		}
	}
}

// unquoted reads on in a cell that only begins with a quotation, such as "Best" mug, from a
// program that quotes no cells. After a separator or a line break, the first quote is open instead.
func (r *Reader) unquoted(begin int, open *Problem) (last bool, err error) {
	read := r.text[begin:]
	if bytes.IndexByte(read, r.separator) >= 0 || bytes.ContainsAny(read, "\n\"") {
		return false, open
	}
	blanks := len(read) - len(bytes.TrimLeft(read, " \t"))
	r.text = slices.Insert(r.text, begin+blanks, '"')
	return r.bare('"', begin)
}

// add keeps a byte of the cell whose text begins at begin, as long as there is room for it.
func (r *Reader) add(c byte, begin int) error {
	r.text = append(r.text, c)
	if len(r.text)-begin <= cell.MaxText && len(r.text) <= cell.MaxRow {
		return nil
	}
	at := cell.Cell{Line: r.line, Col: 1}
	if len(r.row) > 0 {
		at = r.row[len(r.row)-1]
	}
	if len(r.text) > cell.MaxRow {
		return &Problem{at.Line, at.Col, wide()}
	}
	return &Problem{at.Line, at.Col, fault.New("text.cell", "most", strconv.Itoa(cell.MaxText))}
}

func wide() error {
	return fault.New("text.row", "cells", strconv.Itoa(cell.MaxCells), "most", strconv.Itoa(cell.MaxRow>>20)+" MiB")
}

// closes reports whether a quote that was just read ends its cell, and how many blanks
// stand between it and the separator.
func (r *Reader) closes() (blanks int, ok bool) {
	for n := 1; ; n++ {
		b, err := r.in.Peek(n)
		if len(b) < n {
			return n - 1, err == io.EOF
		}
		switch c := b[n-1]; {
		case c == r.separator, c == '\n', c == '\r':
			return n - 1, true
		case c != ' ' && c != '\t':
			return 0, false
		}
	}
}

// closesLater reports whether there is a quote on this line that ends the cell: then the
// one that was just read is a part of its text.
func (r *Reader) closesLater() bool {
	if r.closing >= r.read {
		return true
	}
	b, _ := r.in.Peek(ahead)
	for i, c := range b {
		if c == '\n' || c == '\r' {
			return false
		}
		if c != '"' {
			continue
		}
		rest := strings.TrimLeft(string(b[i+1:min(len(b), i+16)]), " \t")
		if rest == "" || rest[0] == r.separator || rest[0] == '\n' || rest[0] == '\r' {
			r.closing = r.read + int64(i)
			return true
		}
	}
	return false
}

// ended reports whether c ends a cell, and whether it ends the row as well. Of a return and
// a line feed it takes both.
func (r *Reader) ended(c byte) (over, last bool) {
	switch c {
	case r.separator:
		return true, false
	case '\r':
		if b, _ := r.in.Peek(1); len(b) > 0 && b[0] == '\n' {
			_, _ = r.next() // which Peek has read already
			return true, true
		}
		r.line, r.col = r.line+1, 1
		return true, true
	case '\n':
		return true, true
	}
	return false, false
}

// next reads a byte and notes the place behind it.
func (r *Reader) next() (byte, error) {
	c, err := r.in.ReadByte()
	if err != nil {
		return 0, err
	}
	r.read++
	switch {
	case c == '\n':
		r.line, r.col = r.line+1, 1
	case c&0xc0 != 0x80: // not the inside of a character
		r.col++
	}
	return c, nil
}
