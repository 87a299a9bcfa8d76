package importer

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// findRemarks notes what sets a row apart from the others in a way that Amends cannot read.
func (s *Sheet) findRemarks() {
	type column struct {
		sheet *Table
		index int
		fill  string
	}
	ofRemarks := map[column]bool{}
	for _, c := range s.Columns {
		for t, i := range c.index {
			ofRemarks[column{t, i, ""}] = c.HasRemarks()
		}
	}
	coloured, rows := map[column]int{}, map[*Table]int{}
	for _, r := range s.Rows {
		rows[r.of]++
		for i, c := range r.Cells {
			if c.Fill != "" {
				coloured[column{r.of, i, c.Fill}]++
			}
		}
	}
	fields := s.in.Named()
	for _, r := range s.Rows {
		hasColour := false
		for i, c := range r.Cells {
			if valueAt(r.Cells, i) != "" && ofRemarks[column{r.of, i, ""}] {
				r.remark(i)
			}
			if c.Comment != "" {
				r.Remarks = append(r.Remarks, r.Say("batch.remark.comment", "cell", r.cellName(i), "text", inQuotes(c.Comment)))
			}
			if c.Fill != "" && !hasColour && coloured[column{r.of, i, c.Fill}] < rows[r.of] {
				r.Remarks, hasColour = append(r.Remarks, r.Say("batch.remark.fill", "colour", c.Fill)), true
			}
		}
		if slices.ContainsFunc(r.Cells, func(c cell.Cell) bool { return c.Marks&cell.HiddenRow != 0 }) {
			r.Remarks = append(r.Remarks, r.Say("sheet.remark.hidden"))
		}
		if i := slices.IndexFunc(r.Cells, func(c cell.Cell) bool { return c.Marks&cell.Struck != 0 }); i >= 0 {
			r.Remarks = append(r.Remarks, r.Say("sheet.remark.struck", "cell", r.cellName(i)))
		}
		r.noteSecondValues(fields)
		s.hasColours = s.hasColours || hasColour
	}
}

// HeadingAt is a column's heading, or else its letter.
func (r Row) HeadingAt(column int) string {
	return cmp.Or(headingAt(r.of.Header, column), columnName(column))
}

func (r *SheetRow) remark(column int) {
	r.Remarks = append(r.Remarks, r.Say("batch.remark", "heading", r.HeadingAt(column), "text", inQuotes(textAt(r.Cells, column))))
}

// noteSecondValues finds the cells that are not used because an earlier column of their field has another value.
func (r *SheetRow) noteSecondValues(fields []string) {
	for _, field := range fields {
		for n, i := range r.of.Columns(field) {
			if n > 0 && field != "status" && valueAt(r.Cells, i) != "" && textAt(r.Cells, i) != r.Text(field) {
				r.remark(i)
			}
		}
	}
}
