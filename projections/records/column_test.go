package records

import (
	"reflect"
	"testing"

	"github.com/amends-ledger/amends/projections"
)

// TestColumnsAreTheFields fails for a field without a column, a field with two, and a column whose
// type cannot hold its field.
func TestColumnsAreTheFields(t *testing.T) {
	t.Parallel()
	checkColumns(t, recordColumns)
	checkColumns(t, stepColumns)
	checkColumns(t, bookingColumns)
	checkColumns(t, decisionColumns)
	checkColumns(t, disputeColumns)
	checkColumns(t, entryColumns)
	checkColumns(t, followUpColumns)
	checkColumns(t, referenceColumns)
	checkColumns(t, upgradeColumns)
}

func checkColumns[R any](t *testing.T, cs columns[R]) {
	t.Helper()
	var row R
	names := map[uintptr][]string{} // by the address of the field
	for _, c := range cs {
		field := c.field(&row)
		at := reflect.ValueOf(field).Pointer()
		names[at] = append(names[at], c.name)
		if !holds(c, field) {
			t.Errorf("column %s of %T cannot hold a %T", c.name, row, field)
		}
	}
	for field, value := range reflect.ValueOf(&row).Elem().Fields() {
		if got := names[value.Addr().Pointer()]; len(got) != 1 {
			t.Errorf("%T.%s has the columns %q, want one", row, field.Name, got)
		}
	}
}

func holds[R any](c column[R], field any) bool {
	number := c.typ == projections.Integer || c.typ == projections.Amount
	mayBeNull := c.traits&optional != 0
	switch field.(type) {
	case *string:
		return c.typ == projections.Text && !mayBeNull
	case *int64:
		return number && !mayBeNull
	case *projections.Null:
		return number && mayBeNull
	case *projections.Instant:
		return c.typ == projections.Moment
	}
	return false
}
