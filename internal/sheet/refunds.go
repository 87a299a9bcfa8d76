package sheet

import (
	"slices"

	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// TotalAfterRefunds reports whether refunds are already deducted from the orders' totals. If
// the mapping does not say, a column means what it does in the known export that has its heading.
func (t *Table) TotalAfterRefunds() bool {
	for _, l := range []*columns.Layout{t.o.Said, t.Layout} {
		if l != nil && l.Totals != "" {
			return l.Totals == columns.AfterRefunds
		}
	}
	heading := columns.Fold(t.Heading("total"))
	return slices.ContainsFunc(t.o.Layouts, func(l *columns.Layout) bool {
		return l.Totals == columns.AfterRefunds && slices.Contains(columns.BuiltIn(), l) &&
			slices.ContainsFunc(l.Columns["total"], func(h string) bool { return columns.Fold(h) == heading })
	})
}

// RefundRows reports whether a row with a negative total is a refund of its order.
func (t *Table) RefundRows() bool {
	return slices.ContainsFunc([]*columns.Layout{t.o.Said, t.Layout}, func(l *columns.Layout) bool { return l != nil && l.Negative == columns.Refund })
}
