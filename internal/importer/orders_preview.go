package importer

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/article"
)

// keepFirst collects the first orders of the file, with all their rows.
func (r *Orders) keepFirst(o fileOrder) {
	if i := slices.IndexFunc(r.first, func(f fileOrder) bool { return f.ID == o.ID }); i >= 0 {
		r.first[i].join(o, r.in.Together())
	} else if len(r.first) < previewRows {
		r.first = append(r.first, o)
	}
}

// Preview returns the first orders with the amounts that an import stores: the rows of an order
// are joined, and its total is before refunds. Rows that are refunds stay as they are read.
func (r *Orders) Preview() (rows [][]PreviewCell, err error) {
	cells, err := r.in.Preview(r.Zone, r.Currency)
	for number := 1; number <= previewRows; number++ {
		row := slices.DeleteFunc(slices.Clone(cells), func(c PreviewCell) bool { return c.Row != number })
		if len(row) == 0 {
			continue
		}
		if i := slices.IndexFunc(r.first, func(o fileOrder) bool { return o.line == row[0].Line }); i >= 0 {
			rows = append(rows, r.withStoredAmounts(row, &r.first[i]))
		} else if slices.ContainsFunc(row, func(c PreviewCell) bool { return c.Field == "total" && strings.HasPrefix(c.Taken, "-") }) {
			rows = append(rows, row)
		}
	}
	return rows, err
}

func (r *Orders) withStoredAmounts(row []PreviewCell, o *fileOrder) []PreviewCell {
	if o.isOpaque() { // no amount is stored
		return slices.DeleteFunc(row, func(c PreviewCell) bool { return c.Field != "order_no" })
	}
	listed := sumOfRefunds(r.refunds[o.ID])
	total, refunded := o.Total.Minor, max(o.Refunded.Minor, listed)
	if r.afterRefunds {
		total += refunded
	}
	set := func(field string, minor int64) {
		m := domain.Money{Minor: minor, Currency: o.Total.Currency}
		row = slices.DeleteFunc(row, func(c PreviewCell) bool { return c.Field == field })
		row = append(row, PreviewCell{Field: field, Taken: m.Amount() + " " + string(m.Currency)})
	}
	for i := range row {
		if row[i].Field == "item" {
			row[i].Taken = article.Summary(o.item)
		}
	}
	set("total", total)
	if o.Refunded.Currency != "" || listed > 0 {
		set("refunded", refunded)
	}
	return row
}
