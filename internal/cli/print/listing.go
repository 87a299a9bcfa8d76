package print

import (
	"cmp"
	"iter"
	"reflect"
)

// Listing is what a command lists: rows of R, which are themselves the JSON, and whose columns
// make the tables and CSV.
type Listing[R any] struct {
	Name    string      // that headings of the same key are told apart by; "" needs none
	Columns []Column[R] // besides those that the tags of R declare
	Rows    iter.Seq2[R, error]
	Empty   string // for people, instead of a table without rows
}

// Show writes the listing in the format that was asked for. JSON, JSON lines and
// CSV are streamed; a table must know all its rows to line them up.
func (l Listing[R]) Show(p *Printer) error { return l.untyped().show(p) }

// Follow returns a function that writes one row at once, for a listing without an end. It writes
// JSON as JSON lines, and a table in the widths of its columns. l.Rows is not used.
func (l Listing[R]) Follow(p *Printer) func(R) error {
	write, flush := l.untyped().rowWriter(p)
	return func(row R) error { return cmp.Or(write(row), flush()) }
}

// listing is a Listing without its type parameter. It does the work, because generic code is
// compiled again for each type of row.
type listing struct {
	Name, Empty string
	Columns     []column
	Rows        iter.Seq2[any, error]
	rowType     reflect.Type
}

func (l Listing[R]) untyped() listing {
	out := listing{Name: l.Name, Empty: l.Empty, rowType: reflect.TypeFor[R]()}
	for _, c := range l.Columns {
		out.Columns = append(out.Columns, column{c.Key, c.Title, c.Right, c.Wide, c.Main, c.Width, c.Kind, c.After, func(row any) string { return c.Value(row.(R)) }})
	}
	out.Rows = func(yield func(any, error) bool) {
		l.Rows(func(row R, err error) bool { return yield(row, err) })
	}
	return out
}

// Only is one row.
func Only[R any](r R) iter.Seq2[R, error] {
	return func(yield func(R, error) bool) { yield(r, nil) }
}

// Each is rows that are in memory already.
func Each[R any](rows []R) iter.Seq2[R, error] {
	return func(yield func(R, error) bool) {
		for _, r := range rows {
			if !yield(r, nil) {
				return
			}
		}
	}
}
