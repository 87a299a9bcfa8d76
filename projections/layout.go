package projections

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/projections/internal/packed"
)

// stored is the table as writers see it: with its private columns.
func (s *Schema) stored() *Schema {
	all := *s
	all.Columns, all.Private = slices.Concat(s.Columns, s.Private), nil
	return &all
}

// source is what follows FROM to read the stored rows of a physical table, unpacked.
func (s *Schema) source(table string, d dialect) string {
	if !d.packs || len(s.Packed) == 0 {
		return table
	}
	var columns []string
	for _, c := range s.stored().Columns {
		if f, ok := s.Packed[c.Name]; ok {
			c.Name = f.Unpack(c.Name, c.Type.number()) + " AS " + c.Name
		}
		columns = append(columns, c.Name)
	}
	return "(SELECT " + strings.Join(columns, ", ") + " FROM " + table + ")"
}

// query selects the rows of a generation as readers see them.
func (s *Schema) query(generation int64, d dialect) string {
	query := "SELECT " + strings.Join(s.names(), ", ") + " FROM " + s.source(s.physical(generation), d)
	if s.ImpliedBy == nil {
		return query
	}
	for _, columns := range s.Implied {
		query += " UNION ALL SELECT " + columns + " FROM " + s.ImpliedBy.source(s.ImpliedBy.physical(generation), d)
	}
	// PostgreSQL joins through the indexes of a union's parts only if they have no WHERE of their own.
	return "SELECT * FROM (" + query + ") AS parts WHERE " + s.Key[0] + " IS NOT NULL"
}

// packer returns a function that appends the fields of a row to the arguments of an SQLite statement.
func (s *Schema) packer() func(args, row []any) []any {
	type column struct {
		packed.Format
		at, like int
	}
	var columns []column
	for name, f := range s.Packed {
		c := column{f, s.index(name), -1}
		if f.Like != "" {
			c.like = s.index(f.Like)
		}
		columns = append(columns, c)
	}
	return func(args, row []any) []any {
		for _, field := range row {
			args = append(args, argument(field))
		}
		values := args[len(args)-len(row):]
		for i := range columns {
			c, like := &columns[i], any(nil)
			if c.like >= 0 {
				like = values[c.like]
			}
			values[c.at] = c.Pack(values[c.at], like)
		}
		return args
	}
}
