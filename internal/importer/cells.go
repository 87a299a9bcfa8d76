package importer

import (
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet"
)

// RowOf makes a row of the sheet report its errors to the table.
func (in *Table) RowOf(r *sheet.Row) Row { return Row{Row: r, of: in} }

// Fault records err, unless it is nil, as a validation error at a cell.
func (r Row) Fault(field string, err error) { r.fault(field, err) }

// TooLong records that a cell is longer than a reference may be.
func (r Row) TooLong(field string) { r.tooLong(field) }

// Signed reads an amount and its sign.
func (r Row) Signed(field string, c domain.Currency) (m domain.Money, negative, ok bool) {
	return r.signed(field, c)
}

// Moment reads a time, which is zero if the row has none.
func (r Row) Moment(field string, zone *time.Location) time.Time { return r.moment(field, zone) }
