package importer

import (
	"cmp"

	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/sheet/pack"
)

// MaxUnpacked limits an upload in the console, and a batch at every entrance, after decompression.
const MaxUnpacked = 64 << 20

// heldForms are the limits of the tables that are held in memory, in bytes. They apply at every entrance.
var heldForms = map[string]struct {
	file  int64 // after decompression, with the sheets that are not read
	cells int64 // of the table itself, which a shared or merged text makes larger than its file
}{
	columns.Payouts:   {file: MaxUnpacked, cells: 8 << 20},
	columns.Elsewhere: {file: 256 << 20, cells: 64 << 20}, // a workbook of 200,000 rows unpacks to more than MaxUnpacked
}

// bytesPerCell is the least that a held cell counts. An empty one takes memory, but hardly any of the file.
const bytesPerCell = 16

// least is the lower of two limits, of which 0 is none.
func least(a, b int64) int64 { return min(cmp.Or(a, b), cmp.Or(b, a)) }

func (in *Table) maxHeld() int64 { return least(in.MaxBytes, heldForms[in.Form.About].cells) }

func (in *Table) isFull() bool { return in.maxHeld() > 0 && in.held > in.maxHeld() }

// reserve reports whether a line may still be held. The first that may not is a mistake.
func (in *Table) reserve(line cell.Row) bool {
	if in.isFull() {
		return false
	}
	for _, c := range line {
		in.held += int64(max(bytesPerCell, len(c.Text)+len(c.Comment)))
	}
	if in.isFull() {
		in.AddMistake(sheet.Mistake{Line: line[0].Line, Col: 1, Err: fault.New("file.cells", "most", pack.Bytes(in.maxHeld()))})
	}
	return !in.isFull()
}
