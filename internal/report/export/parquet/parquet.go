// Package parquet writes exports as Apache Parquet, for tools of analysis: typed
// columns under the names that programs use, whatever the language.
//
// Amounts are DECIMAL(23, 4): every amount of every currency fits, since no currency
// has more than four digits behind the point. Times are timestamps in UTC, of
// microseconds. Numbers are INT64. Ids and texts are strings, of which texts, that
// have few different values, have a dictionary. A value that is not there is NULL.
package parquet

import (
	"encoding/binary"
	"fmt"
	"io"
	"math/bits"

	"github.com/parquet-go/parquet-go"

	"github.com/amends-ledger/amends/internal/report/export"
)

// groupRows is how many rows a group has, and so how many are in memory: some 20 MB.
// Readers skip groups by their lowest and highest values.
const groupRows = 1 << 16

// bufferRows is how many rows are handed over at a time.
const bufferRows = 256

// Amounts have as many digits as an int64 of a currency without any behind the point
// needs, in 16 bytes, big-endian two's complement.
const (
	decimalDigits = 23
	decimalScale  = 4
	decimalBytes  = 16
)

// Format is Parquet.
func Format() export.Format {
	return export.Format{Name: "parquet", Open: func(w io.Writer) export.Writer { return &writer{to: w} }}
}

type writer struct {
	to   io.Writer
	cols []export.Column
	out  *parquet.GenericWriter[any]
	rows []parquet.Row
	full int    // rows in use
	text []byte // the texts and decimals of those rows
}

// Begin writes what comes before rows. Headers are for people.
func (w *writer) Begin(name string, columns []export.Column, _ []string) error {
	root := ordered{Group: parquet.Group{}}
	for _, c := range columns {
		node := nodeOf(c)
		root.Group[c.Name] = node
		root.names = append(root.names, c.Name)
	}
	w.cols = columns
	w.out = parquet.NewGenericWriter[any](w.to, parquet.NewSchema(name, root), parquet.MaxRowsPerRowGroup(groupRows),
		parquet.Compression(&parquet.Zstd), parquet.CreatedBy("amends", "1", ""), parquet.DataPageStatistics(true))
	w.rows = make([]parquet.Row, bufferRows)
	for i := range w.rows {
		w.rows[i] = make(parquet.Row, len(columns))
	}
	return nil
}

// nodeOf is what a column is.
func nodeOf(c export.Column) parquet.Node {
	switch c.Kind {
	case export.Amount:
		return parquet.Optional(parquet.Decimal(decimalScale, decimalDigits, parquet.FixedLenByteArrayType(decimalBytes)))
	case export.Integer:
		return parquet.Optional(parquet.Int(64))
	case export.Time:
		return parquet.Optional(parquet.Timestamp(parquet.Microsecond))
	case export.Text:
		return parquet.Optional(parquet.Encoded(parquet.String(), &parquet.RLEDictionary))
	case export.JSON:
		return parquet.Optional(parquet.JSON())
	}
	return parquet.Optional(parquet.String())
}

// ordered is a group that keeps its columns in order. The library sorts them by name.
type ordered struct {
	parquet.Group
	names []string
}

// Fields are the columns in order.
func (o ordered) Fields() []parquet.Field {
	by := map[string]parquet.Field{}
	for _, f := range o.Group.Fields() {
		by[f.Name()] = f
	}
	out := make([]parquet.Field, len(o.names))
	for i, name := range o.names {
		out[i] = by[name]
	}
	return out
}

// Row takes a row over.
func (w *writer) Row(cells []export.Cell) error {
	row := w.rows[w.full]
	for i := range cells {
		c := &cells[i]
		if c.None {
			row[i] = parquet.NullValue().Level(0, 0, i)
			continue
		}
		row[i] = w.value(w.cols[i].Kind, c).Level(0, 1, i)
	}
	if w.full++; w.full == len(w.rows) {
		return w.flush()
	}
	return nil
}

func (w *writer) value(kind export.Kind, c *export.Cell) parquet.Value {
	switch kind {
	case export.Amount:
		return parquet.FixedLenByteArrayValue(w.keep(func(b []byte) []byte { return appendDecimal(b, c) }))
	case export.Integer:
		return parquet.Int64Value(c.Int)
	case export.Time:
		return parquet.Int64Value(microseconds(c.Int))
	}
	return parquet.ByteArrayValue(w.keep(func(b []byte) []byte { return append(b, c.Text...) }))
}

// keep appends bytes that are good until the next flush. When the memory moves, what
// was kept before stays where it was.
func (w *writer) keep(add func([]byte) []byte) []byte {
	from := len(w.text)
	w.text = add(w.text)
	return w.text[from:len(w.text):len(w.text)]
}

func (w *writer) flush() error {
	if _, err := w.out.WriteRows(w.rows[:w.full]); err != nil {
		return fmt.Errorf("write rows: %w", err)
	}
	w.full, w.text = 0, w.text[:0]
	return nil
}

// End writes what is still in memory, and the footer.
func (w *writer) End() error {
	if err := w.flush(); err != nil {
		return err
	}
	return w.out.Close()
}

// microseconds rounds down, also before 1970.
func microseconds(nanoseconds int64) int64 {
	us := nanoseconds / 1_000
	if nanoseconds%1_000 < 0 {
		us--
	}
	return us
}

// appendDecimal adds an amount with four digits behind the point.
func appendDecimal(b []byte, c *export.Cell) []byte {
	scale, _ := c.Currency.Scale()
	factor := uint64(1)
	for range decimalScale - scale {
		factor *= 10
	}
	magnitude := uint64(c.Int)
	if c.Int < 0 {
		magnitude = -magnitude
	}
	high, low := bits.Mul64(magnitude, factor)
	if c.Int < 0 { // two's complement
		low = ^low + 1
		high = ^high
		if low == 0 {
			high++
		}
	}
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, high), low)
}
