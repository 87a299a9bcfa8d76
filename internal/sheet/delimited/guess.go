package delimited

import (
	"bytes"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// separators are tried in this order; the first of equals counts.
const separators = ",\t;|"

// tried is how many rows are looked at to tell the separator: behind a title and remarks
// there are still some of the table.
const tried = 60

// Separator tells what stands between the cells of a text, from its beginning: what a
// first line such as sep=; says (named is true, and that line is no row), else what makes
// a header of a row, else what cuts most rows alike. known counts the cells of a row that
// a header would have.
func Separator(start []byte, known func(cell.Row) int) (separator byte, named bool) {
	line, _, _ := bytes.Cut(start, []byte{'\n'})
	line = bytes.TrimRight(bytes.Trim(line, "\""), "\r\"")
	if mark, ok := bytes.CutPrefix(bytes.ToLower(line), []byte("sep=")); ok && len(mark) == 1 && bytes.IndexByte([]byte(separators), mark[0]) >= 0 {
		return mark[0], true
	}
	best, most, alike := separators[0], 0, 0
	for i := range len(separators) {
		found, rows := 0, map[int]int{}
		r := NewReader(bytes.NewReader(start), separators[i])
		for range tried {
			row, err := r.Read()
			if err != nil {
				break
			}
			found = max(found, known(row))
			if len(row) > 1 {
				rows[len(row)]++
			}
		}
		same := 0
		for _, n := range rows {
			same = max(same, n)
		}
		if found > most || found == most && same > alike {
			best, most, alike = separators[i], found, same
		}
	}
	return best, false
}
