// Package packed has short forms in which SQLite stores the usual values of a column. A short form
// has another type than the column, so any other value is stored as it is.
package packed

import (
	"fmt"
	"slices"
	"time"
)

// Columns has the formats of a table's packed columns, by name. They cannot be part of an index.
type Columns map[string]Format

// Format describes the usual values of a column. One of its fields is set.
type Format struct {
	// Like names a column that usually has the same value. That one is not packed, and it changes
	// only if this one can.
	Like string
	// OneOf lists strings, which are stored by their index: a change needs a new version of the view.
	OneOf []string
	// Date stores "2026-12-27" as its Julian day number.
	Date bool
}

const (
	julianUnixEpoch = 2440588
	secondsPerDay   = 24 * 60 * 60
)

// Pack returns the stored form of v. like is the value of the column Like. Only a *string or an
// *int64 is shortened.
func (f *Format) Pack(v, like any) any {
	switch v := v.(type) {
	case *int64:
		if other, ok := like.(*int64); ok && *v == *other {
			return ""
		}
	case *string:
		if other, ok := like.(*string); ok && *v == *other {
			return int64(0)
		}
		if i := slices.Index(f.OneOf, *v); i >= 0 {
			return int64(i)
		}
		// SQLite's calendar differs from Go's in the first centuries.
		if f.Date && *v >= "1970" {
			if t, err := time.Parse(time.DateOnly, *v); err == nil {
				return t.Unix()/secondsPerDay + julianUnixEpoch
			}
		}
	}
	return v
}

// Unpack returns the SQL expression for the value of a column of numbers or strings.
func (f *Format) Unpack(column string, number bool) string {
	cases, typ := column, "TEXT"
	switch {
	case number:
		cases, typ = column+" WHEN '' THEN "+f.Like, "BIGINT"
	case f.Like != "":
		cases += " WHEN 0 THEN " + f.Like
	case f.Date:
		cases = fmt.Sprintf("WHEN %s < '' THEN date(%[1]s)", column) // numbers sort before strings
	}
	for i, v := range f.OneOf {
		cases += fmt.Sprintf(" WHEN %d THEN '%s'", i, v)
	}
	return fmt.Sprintf("CAST(CASE %s ELSE %s END AS %s)", cases, column, typ)
}
