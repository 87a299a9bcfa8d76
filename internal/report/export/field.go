package export

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// Field is a [Column] together with its value in a row R.
type Field[R any] struct {
	Name string
	Kind Kind
	Cell func(row *R) Cell
}

// Fields are the columns of an export, in order. The header and the rows are both derived from
// them, so they cannot disagree about a position.
type Fields[R any] []Field[R]

// Columns returns the columns for [Writer.Begin].
func (fs Fields[R]) Columns() []Column {
	columns := make([]Column, len(fs))
	for i, f := range fs {
		columns[i] = Column{f.Name, f.Kind}
	}
	return columns
}

// Fill sets cells, which has one for each field, to the values of a row.
func (fs Fields[R]) Fill(cells []Cell, row *R) {
	for i := range fs {
		cells[i] = fs[i].Cell(row)
	}
}

// index returns the position of a column, or -1.
func (fs Fields[R]) index(name string) int {
	return slices.IndexFunc(fs, func(f Field[R]) bool { return f.Name == name })
}

func text(s string) Cell { return Cell{Text: s} }

func integer(n int64) Cell { return Cell{Int: n} }

func instant(i projections.Instant) Cell { return Cell{Int: int64(i), None: i == 0} }

func money(minor int64, currency string) Cell {
	return Cell{Int: minor, Currency: domain.Currency(currency)}
}

func optionalMoney(minor projections.Null, currency string) Cell {
	return Cell{Int: minor.V, Currency: domain.Currency(currency), None: !minor.Valid}
}
