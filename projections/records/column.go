package records

import (
	"slices"

	"github.com/amends-ledger/amends/projections"
)

// column is a column of a table whose rows are R. The schema, the writer and the queries all
// derive their lists from it, so they cannot disagree about a position.
type column[R any] struct {
	name   string
	typ    projections.ColumnType
	traits traits
	field  func(*R) any // returns a pointer to the row's field
}

// traits are the properties of a column, as a set of bits.
type traits uint8

const (
	fixed    traits = 1 << iota // never updated
	optional                    // may be NULL
	detail                      // not read by EachBrief, and so not available to exports

	plain traits = 0
)

// columns are the columns of a table or a query, in order.
type columns[R any] []column[R]

func (cs columns[R]) schema() []projections.Column {
	out := make([]projections.Column, len(cs))
	for i, c := range cs {
		out[i] = projections.Column{Name: c.name, Type: c.typ, Fixed: c.traits&fixed != 0, Nullable: c.traits&optional != 0}
	}
	return out
}

func (cs columns[R]) names() []string {
	out := make([]string, len(cs))
	for i, c := range cs {
		out[i] = c.name
	}
	return out
}

// without returns the columns that lack a trait.
func (cs columns[R]) without(t traits) columns[R] {
	return slices.DeleteFunc(slices.Clone(cs), func(c column[R]) bool { return c.traits&t != 0 })
}

// only returns the named columns, in that order.
func (cs columns[R]) only(names ...string) columns[R] {
	out := make(columns[R], len(names))
	for i, name := range names {
		out[i] = cs[slices.Index(cs.names(), name)]
	}
	return out
}

// fields returns a pointer to the row's field for each column.
func (cs columns[R]) fields(row *R) []any {
	return cs.appendFields(make([]any, 0, len(cs)), row)
}

func (cs columns[R]) appendFields(fields []any, row *R) []any {
	for i := range cs {
		fields = append(fields, cs[i].field(row))
	}
	return fields
}
