package projections

import (
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/projections/internal/packed"
)

// ColumnType is the type of a column.
type ColumnType uint8

const (
	// Text is compared byte by byte, on every engine.
	Text ColumnType = iota
	// Integer is a 64-bit integer: counts, positions.
	Integer
	// Amount is an integer of minor units of the currency in the row's column
	// "currency".
	Amount
	// Moment is an Instant.
	Moment
)

// number tells whether a column of the type is stored as an integer.
func (t ColumnType) number() bool { return t != Text }

// Column is one column. Rows are inserted in full; an update leaves Fixed
// columns and the key as they are, and with them the indexes that hold them.
type Column struct {
	Name     string
	Type     ColumnType
	Fixed    bool
	Nullable bool
}

// Schema is one table of a view.
type Schema struct {
	Name    string
	Columns []Column
	Key     []string // the primary key
	Unique  [][]string
	Indexes [][]string
	Partial []PartialIndex
	// Found are texts by which single rows are looked up. Where an engine has words for
	// them, it makes no index that begins with one; the key is a position in the log then.
	Found []string
	// Facets are columns that lists are filtered by: texts that many rows share, and at most one
	// number that is never negative. They are indexed without the list's order, which costs a
	// row little; see Where.Sift. The table needs a column "merchant" and a key as for Found.
	Facets []string

	// Private are nullable columns that follow Columns in the rows of a Table. Queries do not see them.
	Private []Column
	// Implied are rows that queries see but that are not stored. Each is a list of SQL expressions
	// over a row of ImpliedBy, and stands for no row where its key is NULL. ImpliedBy must follow
	// this table in the View, which is the order in which every release drops them.
	Implied   []string
	ImpliedBy *Schema
	// Packed are the columns that SQLite stores in a short form.
	Packed packed.Columns
}

// PartialIndex holds the few rows that a condition chooses. Engines use it for queries
// that have the condition's terms word for word.
type PartialIndex struct {
	Columns []string
	Where   string
}

// physical is the table's name in one generation. Queries use Name alone, which
// is an SQL view of the current generation.
func (s *Schema) physical(generation int64) string {
	return fmt.Sprintf("%s_g%d", s.Name, generation)
}

func (s *Schema) names() []string {
	out := make([]string, len(s.Columns))
	for i, c := range s.Columns {
		out[i] = c.Name
	}
	return out
}

// index is the place of a column.
func (s *Schema) index(column string) int {
	i := slices.IndexFunc(s.Columns, func(c Column) bool { return c.Name == column })
	if i < 0 {
		panic(fmt.Sprintf("projections: table %s has no column %q", s.Name, column))
	}
	return i
}

// places are the indexes of columns.
func (s *Schema) places(columns []string) []int {
	out := make([]int, len(columns))
	for i, c := range columns {
		out[i] = s.index(c)
	}
	return out
}

// changing are the columns that an update writes.
func (s *Schema) changing() []string {
	var out []string
	for _, c := range s.Columns {
		if !c.Fixed && !slices.Contains(s.Key, c.Name) {
			out = append(out, c.Name)
		}
	}
	return out
}

// create lists the statements that make one generation of the table, with the
// indexes that writers need.
func (s *Schema) create(generation int64, d dialect) []string {
	table := s.physical(generation)
	// A single integer key is the row's own number where an engine has such a
	// thing, so that rows in order of position are appended, not searched for.
	numbered := len(s.Key) == 1 && s.Columns[s.index(s.Key[0])].Type.number()
	var parts []string
	for _, c := range s.stored().Columns {
		part := c.Name
		if _, ok := s.Packed[c.Name]; !ok || !d.packs { // a type would convert the short forms
			part += " " + d.typeOf(c.Type)
		}
		if numbered && c.Name == s.Key[0] {
			part = c.Name + " " + d.number + " PRIMARY KEY"
		} else if !c.Nullable {
			part += " NOT NULL"
		}
		parts = append(parts, part)
	}
	end := ")"
	if !numbered {
		parts = append(parts, "PRIMARY KEY ("+strings.Join(s.Key, ", ")+")")
		end += d.clustered
	}
	out := []string{"CREATE TABLE " + table + " (" + strings.Join(parts, ", ") + end}
	for i, columns := range s.Unique {
		if !d.words || !s.worded(columns) {
			out = append(out, fmt.Sprintf("CREATE UNIQUE INDEX %s_u%d ON %s (%s)", table, i+1, table, strings.Join(columns, ", ")))
		}
	}
	// Without those that words replace, partial indexes hold few rows. It is cheaper to maintain them
	// from the start than to scan the full table for each.
	if d.words {
		out = append(out, s.createPartial(table, d)...)
	}
	return out
}

// createPartial lists the statements that create the partial indexes.
func (s *Schema) createPartial(table string, d dialect) (out []string) {
	for i, p := range s.Partial {
		if !d.words || !s.worded(p.Columns) {
			out = append(out, fmt.Sprintf("CREATE INDEX IF NOT EXISTS %s_p%d ON %s (%s) WHERE %s", table, i+1, table, strings.Join(p.Columns, ", "), p.Where))
		}
	}
	return out
}

// createIndexes lists the statements that make the indexes which only queries need, where
// they are not there yet. Tables get them when they hold what the log had: sorting all
// entries at once takes a fraction of the time that finding a place for each does.
func (s *Schema) createIndexes(generation int64, d dialect) []string {
	table := s.physical(generation)
	var out []string
	for i, columns := range s.Indexes {
		if !d.words || !s.worded(columns) {
			out = append(out, fmt.Sprintf("CREATE INDEX IF NOT EXISTS %s_i%d ON %s (%s)", table, i+1, table, strings.Join(columns, ", ")))
		}
	}
	out = append(out, s.createPartial(table, d)...)
	for _, column := range s.Facets {
		if !d.words {
			out = append(out, fmt.Sprintf("CREATE INDEX IF NOT EXISTS %s_%s ON %s %s", table, column, table, s.facetIndex(column)))
		}
	}
	return out
}

// reportSuffix is what the name of a table for people adds to the table's.
const reportSuffix = "_report"

// publish lists the statements that make a generation the one that queries see. again
// says that it takes the place of one with the same columns: where the engine can,
// the names stay, with the rights that were given on them and with what others have
// built on them.
func (s *Schema) publish(generation int64, d dialect, again bool) []string {
	create, out := "CREATE VIEW ", s.unpublish(d)
	if again && d.replaces {
		create, out = "CREATE OR REPLACE VIEW ", nil
	}
	out = append(out, create+s.Name+" AS "+s.query(generation, d))
	if d.report == nil {
		return out
	}
	columns := make([]string, len(s.Columns))
	for i, c := range s.Columns {
		columns[i] = c.Name
		if expression := d.report(c); expression != "" {
			columns[i] = expression + " AS " + c.Name
		}
	}
	return append(out, fmt.Sprintf("%s%s%s AS SELECT %s FROM %s", create, s.Name, reportSuffix, strings.Join(columns, ", "), s.Name))
}

// unpublish lists the statements that take the names away, for a shape that is no
// more. What others have built on them goes with them: it must not keep a release
// from starting.
func (s *Schema) unpublish(d dialect) []string {
	cascade := ""
	if d.replaces {
		cascade = " CASCADE"
	}
	return []string{"DROP VIEW IF EXISTS " + s.Name + reportSuffix + cascade, "DROP VIEW IF EXISTS " + s.Name + cascade}
}
