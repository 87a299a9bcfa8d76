package sheet

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// maxContinued is more rows than any bank gives to one transaction's text.
const maxContinued = 20

// begin starts a pass over the rows.
func (t *Table) begin() (reading, error) {
	rows, err := t.source.begin()
	if err != nil || t.Continued == "" {
		return rows, err
	}
	t.Passed.Continued = 0
	j := &joiner{reading: rows, table: t, used: t.usedColumns()}
	j.next, j.err = rows.Read()
	return j, nil
}

// joiner appends continuation rows to the row that they belong to.
type joiner struct {
	reading
	table     *Table
	used      []usedColumn
	read      int
	end       int // last line of row
	row, next cell.Row
	err       error // of reading next
}

func (j *joiner) Read() (cell.Row, error) {
	if j.err != nil {
		return nil, j.err
	}
	j.read++
	j.row = append(j.row[:0], j.next...)
	for joined := 0; ; joined++ {
		for _, c := range j.next {
			j.end = c.Line + strings.Count(c.Text, "\n")
		}
		if j.next, j.err = j.reading.Read(); j.err != nil || joined == maxContinued || !j.continues() {
			return j.row, nil
		}
		j.table.Passed.Continued++
		for i, c := range j.next {
			if text, _ := c.Said(); text != "" {
				j.row[i].Text += "\n" + text
			}
		}
	}
}

// continues reports whether next has only text for the row above. A footer does not qualify: it
// starts in the first column, or after an empty line.
func (j *joiner) continues() bool {
	t, next := j.table, j.next
	if j.read <= t.skip || next.Empty() || !next[:1].Empty() || j.row.Empty() || !next[min(len(next), len(j.row)):].Empty() {
		return false
	}
	for _, c := range j.used {
		if c.index < len(next) && !next[c.index:c.index+1].Empty() && !slices.Contains(t.match.Index[t.Continued], c.index) {
			return false
		}
	}
	return next[0].Line <= j.end+1 && t.aside(j.row, j.used) == aRow
}
