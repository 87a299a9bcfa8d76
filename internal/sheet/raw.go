package sheet

import (
	"errors"
	"io"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// EachRaw reads all rows as the file has them, titles and header included. It also works after Open
// has found no header, and reads nothing if the file is no table. A row is valid until row returns.
func (t *Table) EachRaw(row func(cell.Row)) error {
	if t.source == nil {
		return nil
	}
	rows, err := t.begin()
	if err != nil {
		return err
	}
	defer rows.Close()
	for {
		cells, err := rows.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return asMistakes(err)
		}
		row(cells)
	}
}
