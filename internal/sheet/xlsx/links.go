package xlsx

import (
	"cmp"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// Links are the cells of a sheet that are hyperlinks. A sheet lists them below its rows.
type Links struct {
	cells map[place]bool
	added int // also counts repeats, so that overlapping ranges cannot take long
}

// maxLinks limits the memory. It is four times what Excel allows in a sheet.
const maxLinks = 1 << 18

// linkInks are the colours that spreadsheets give to links and visited links, unless they use the theme's.
var linkInks = []string{"text #0000FF", "text #0563C1", "text #1155CC", "text #800080", "text palette 12"}

// add notes a cell or a range, such as D3 or D3:D5.
func (l *Links) add(ref string) {
	from, to, _ := strings.Cut(ref, ":")
	first, last := placeOf(from), placeOf(cmp.Or(to, from))
	if first.col > last.col {
		return
	}
	if l.cells == nil {
		l.cells = map[place]bool{}
	}
	for line := first.line; line <= last.line && l.added < maxLinks; line++ {
		for col := first.col; col <= last.col && l.added < maxLinks; col++ {
			l.cells[place{line, col}] = true
			l.added++
		}
	}
}

// Uncolour takes a link's own colour out of a cell's Fill, because nobody chose it. Any other colour stays.
func (l Links) Uncolour(c *cell.Cell) {
	if !l.cells[place{c.Line, c.Col}] {
		return
	}
	for _, ink := range linkInks {
		c.Fill = strings.TrimSuffix(c.Fill, ink)
	}
}
