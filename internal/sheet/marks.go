package sheet

import (
	"strconv"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// CheckMarks rejects a field whose cell is struck through, or is a formula without a result.
func (r *Row) CheckMarks(field string) error {
	if !r.Table.sheet {
		return nil
	}
	return r.Table.checkMarks(r.Cell(field))
}

func (t *Table) checkMarks(c cell.Cell) error {
	switch {
	case t.o.JudgesMarks:
	case c.Marks&cell.Struck != 0:
		return fault.New("cell.struck", "text", strconv.Quote(c.Text))
	case c.Marks&cell.Uncomputed != 0 && c.Text != "":
		return fault.New("cell.uncomputed")
	}
	return nil
}

// showUncomputed gives a text to the amounts whose formulas have no result, or they would pass for empty.
func (t *Table) showUncomputed(row cell.Row) {
	for i := range t.o.Fields {
		if f := &t.o.Fields[i]; f.Kind == columns.Amount {
			for _, column := range t.match.Index[f.Name] {
				if row[column].Marks&cell.Uncomputed != 0 {
					row[column].Text = "=…"
				}
			}
		}
	}
}

// unitOf returns the currency that a number's format shows. Any other unit, such as %, is an error.
func (t *Table) unitOf(c cell.Cell, currency string) (string, error) {
	h := cell.Habits{Sides: t.o.Sides}
	a, err := h.Amount(cell.Cell{Text: "1 " + c.Unit}, currency, 2)
	if err != nil {
		return "", fault.New("amount.unit", "text", c.Text, "unit", c.Unit)
	}
	return a.Currency, nil
}
