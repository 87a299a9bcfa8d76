package sheet

import (
	"regexp"
	"slices"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// TotalAfterRefunds reports whether refunds are already deducted from the orders' totals. If
// the mapping does not say, a column means what it does in the known export that has its heading.
func (t *Table) TotalAfterRefunds() bool {
	heading := columns.Fold(t.Heading("total"))
	known := slices.ContainsFunc(t.o.Layouts, func(l *columns.Layout) bool {
		return l.Totals == columns.AfterRefunds && slices.Contains(columns.BuiltIn(), l) &&
			slices.ContainsFunc(l.Columns["total"], func(h string) bool { return columns.Fold(h) == heading })
	})
	if known && t.ListsRefunds() { // Taobao's has the heading of its report of orders, but deducts nothing
		return false
	}
	for _, l := range []*columns.Layout{t.o.Said, t.Layout} {
		if l != nil && l.Totals != "" {
			return l.Totals == columns.AfterRefunds
		}
	}
	return known
}

// refundNumber matches a folded heading.
var refundNumber = regexp.MustCompile(`^(退款|售[后後])[编編单單]+[号號]$|^refund(id|no|number)$`)

// ListsRefunds reports whether the headings are those of a list of refunds: it numbers them, and has no order state.
func (t *Table) ListsRefunds() bool {
	return !t.Has("state") && slices.ContainsFunc(t.Header, func(c cell.Cell) bool { return refundNumber.MatchString(columns.Fold(c.Text)) })
}

// RefundRows reports whether a row with a negative total is a refund of its order.
func (t *Table) RefundRows() bool {
	return slices.ContainsFunc([]*columns.Layout{t.o.Said, t.Layout}, func(l *columns.Layout) bool { return l != nil && l.Negative == columns.Refund })
}
