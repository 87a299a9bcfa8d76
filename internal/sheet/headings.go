package sheet

import (
	"errors"
	"io"
	"slices"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// searched is how many rows are looked through for the header.
const searched = 100

func (t *Table) findHeader(m *columns.Matcher) error {
	rows, err := t.source.begin()
	if err != nil {
		return err
	}
	defer rows.Close()
	var above []cell.Row
	for range searched {
		row, err := rows.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		t.skip++
		if row.Empty() {
			continue
		}
		row = slices.Clone(row)
		header := t.withMergedHeadings(row, above)
		if found, ok := m.Find(header); ok {
			t.setHeader(header, found)
			if t.isMergedDown(header) {
				return t.addLowerHeadings(rows)
			}
			return nil
		}
		if len(above) > 0 && t.stack(above[len(above)-1], row) {
			t.Passed.Titles--
			return nil
		}
		t.Passed.Titles++
		above = append(above, row)
	}
	if above == nil {
		return fault.New("file.empty")
	}
	return t.missingHeader(m)
}

func (t *Table) setHeader(row cell.Row, found *columns.Match) {
	t.match, t.Layout, t.Header, t.top = found, found.Layout, printable(row), row[0].Line
	t.Passed.Unused, t.wide, t.named = found.Unused, len(row), len(row)
	for t.named > 0 && row[t.named-1:].Empty() {
		t.named--
	}
	t.habits = t.statedHabits()
}

// printable returns a header that is safe in messages and saved mappings.
func printable(header cell.Row) cell.Row {
	header = slices.Clone(header)
	for i := range header {
		header[i].Text = columns.Printable(header[i].Text)
	}
	return header
}

// stacked is the header that two adjacent rows make, or nil: the lower headings, and the upper ones over their gaps.
func stacked(upper, lower cell.Row) cell.Row {
	if len(upper) == 0 || lower[0].Line != upper[0].Line+1 {
		return nil
	}
	header := slices.Clone(lower)
	for i, c := range upper {
		if i == len(header) {
			header = append(header, cell.Cell{Line: lower[0].Line, Col: c.Col})
		}
		if header[i : i+1].Empty() {
			header[i].Text = c.Text
		}
	}
	return header
}

// stack takes two rows for the header, if they make one. A text file has lost the merged cells that show it.
func (t *Table) stack(upper, lower cell.Row) bool {
	header := stacked(upper, lower)
	found, ok := t.o.matcher().Find(header)
	if ok {
		t.setHeader(header, found)
		t.top = upper[0].Line
	}
	return ok
}

// isMergedDown reports whether a heading goes on in the next row.
func (t *Table) isMergedDown(header cell.Row) bool {
	for _, m := range t.merges() {
		if m.First == header[0].Line && m.Last > m.First && m.Col <= len(header) && !header[m.Col-1:m.Col].Empty() {
			return true
		}
	}
	return false
}

// addLowerHeadings reads the second row of a header, which divides the headings of the first.
func (t *Table) addLowerHeadings(rows reading) error {
	lower, err := rows.Read()
	if errors.Is(err, io.EOF) {
		return nil
	}
	switch {
	case err != nil:
		return err
	case t.stack(t.Header, lower):
		t.skip++
	case t.dividesReadColumn(lower): // its first part would be taken for the whole
		if header := stacked(t.Header, lower); header != nil {
			m := t.o.matcher()
			m.Find(header)
			return t.missingHeader(m)
		}
	}
	return nil
}

// dividesReadColumn reports whether a heading that is read is merged over several lower ones.
func (t *Table) dividesReadColumn(lower cell.Row) bool {
	used := t.usedColumns()
	for _, m := range t.merges() {
		isRead := slices.ContainsFunc(used, func(c usedColumn) bool { return c.index == m.Col-1 })
		further := lower[min(m.Col, len(lower)):min(max(m.Col, m.LastCol), len(lower))]
		if m.First == t.top && m.Last == t.top && isRead && !further.Empty() {
			return true
		}
	}
	return false
}

// withMergedHeadings adds to a header the headings that are merged into it from the rows above.
func (t *Table) withMergedHeadings(header cell.Row, above []cell.Row) cell.Row {
	header, line := slices.Clone(header), header[0].Line
	for _, m := range t.merges() {
		if m.First >= line {
			break
		}
		if m.Last < line {
			continue
		}
		top := slices.IndexFunc(above, func(row cell.Row) bool { return row[0].Line == m.First && len(row) >= m.Col })
		if top < 0 {
			continue
		}
		for len(header) < m.Col {
			header = append(header, cell.Cell{Line: line, Col: len(header) + 1})
		}
		header[m.Col-1].Text = above[top][m.Col-1].Text
	}
	return header
}

// missingHeader says why no row is the header.
func (t *Table) missingHeader(m *columns.Matcher) error {
	at, faults := m.Missing()
	line := 1
	if len(at) > 0 {
		line = at[0].Line
	}
	t.Header, t.Lacks = printable(at), m.Lacks()
	if t.Encoding != "" && t.Encoding != "utf-8" { // a file in another one decodes too
		faults = append(faults, fault.New("text.read", "name", t.Encoding))
	}
	var all Mistakes
	for _, err := range faults {
		all = append(all, Mistake{Line: line, Col: 1, Err: err})
	}
	return all
}
