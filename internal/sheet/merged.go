package sheet

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/xlsx"
)

// merger applies a sheet's merged cells to its rows, which it gets in order.
type merger struct {
	waiting []xlsx.Merge
	spans   []span       // by column
	once    map[int]bool // columns whose value counts once, however many rows it spans
	keeps   bool         // a covered value stays, and is marked
	filled  cell.Row
}

// span is the latest merge in a column, with the cell that it shows.
type span struct {
	xlsx.Merge
	shown cell.Cell
}

// merges are those of a workbook's sheet, by their first rows.
func (t *Table) merges() []xlsx.Merge {
	if book, ok := t.source.(*bookSource); ok {
		return book.merges
	}
	return nil
}

// merger is nil if there is nothing to apply.
func (t *Table) merger() *merger {
	if len(t.merges()) == 0 {
		return nil
	}
	m := &merger{waiting: t.merges(), spans: make([]span, t.named), once: map[int]bool{}, keeps: t.o.JudgesMarks}
	for _, f := range t.o.Fields {
		for _, i := range t.match.Index[f.Name] {
			m.once[i] = m.once[i] || f.Kind == columns.Amount || f.Once
		}
	}
	return m
}

// apply returns the row with each merged value in all its rows.
func (m *merger) apply(row cell.Row) cell.Row {
	line := row[0].Line
	for ; len(m.waiting) > 0 && m.waiting[0].First <= line; m.waiting = m.waiting[1:] {
		next := m.waiting[0]
		for i := next.Col - 1; i < min(next.LastCol, len(m.spans)); i++ {
			if m.spans[i] = (span{Merge: next}); next.First == line {
				m.spans[i].shown = row[next.Col-1]
			}
		}
	}
	m.filled = append(m.filled[:0], row...)
	for i, s := range m.spans {
		if line > s.Last {
			continue
		}
		c := &m.filled[i]
		if s.First < s.Last {
			c.Marks |= cell.Shared
		}
		isEmpty, isOwnColumn := (cell.Row{*c}).Empty(), i == s.Col-1
		switch {
		case isOwnColumn && line == s.First:
		case m.keeps && !isEmpty && (m.once[i] || c.Text != s.shown.Text):
			c.Marks |= cell.Covered
		case !isOwnColumn || m.once[i]:
			if !m.keeps {
				*c = cell.Cell{Marks: c.Marks & cell.Shared, Line: c.Line, Col: c.Col}
			}
		default:
			c.Marks &^= cell.Struck | cell.Uncomputed
			c.Text, c.Shown, c.Unit, c.Kind = s.shown.Text, s.shown.Shown, s.shown.Unit, s.shown.Kind
			c.Comment, c.Fill = cmp.Or(c.Comment, s.shown.Comment), s.shown.Fill
			c.Marks |= s.shown.Marks &^ cell.HiddenRow
		}
	}
	return slices.Clip(m.filled)
}
