package sheet

import (
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/sheet/xlsx"
)

// candidate is a sheet with the options that it is read by.
type candidate struct {
	xlsx.Sheet
	o Options
}

// openBook reads the sheets that have the table, and names the others.
func (t *Table) openBook() (err error) {
	book, err := xlsx.Open(t.o.Context, t.content.At(), t.content.Size, t.o.MaxBytes)
	defer func() { err = errors.Join(err, book.Close()) }()
	if err != nil {
		return err
	}
	fit, err := t.chooseSheets(book)
	if err != nil {
		return err
	}
	rows, size := 0, int64(0)
	for i, c := range fit {
		table, source := t, &bookSource{}
		if err := source.fill(book, c.Sheet, c.o, t.o.MaxBytes-size); err != nil {
			return errors.Join(err, source.Close())
		}
		if i > 0 {
			table = &Table{content: t.content}
			t.Further = append(t.Further, table)
		}
		table.o, table.sheet, table.Sheet, table.source, table.Passed.Hidden = c.o, true, c.Name, source, source.hidden
		if err := table.findHeader(c.o.matcher()); err != nil {
			return err
		}
		rows, size = rows+source.filled-table.Passed.Titles-1, size+source.rows.Size()
		tooLong := t.o.MaxRows > 0 && rows > t.o.MaxRows
		if i > 0 && tooLong { // the limits are those of the file
			return fault.New("file.rows", "most", strconv.Itoa(t.o.MaxRows))
		}
	}
	return nil
}

// chooseSheets returns the sheets that have the header, or else one to report the mistake in.
func (t *Table) chooseSheets(book *xlsx.Book) (fit []candidate, _ error) {
	all, err := candidates(book, t.o)
	if err != nil {
		return nil, err
	}
	var names []string
	var others []candidate
	chosen := slices.IndexFunc(all, func(c candidate) bool { return t.o.Sheet != "" && c.Name == t.o.Sheet })
	for i, c := range all {
		m, fits, empty := c.o.matcher(), false, true
		var upper cell.Row
		err := eachAtTop(book, c.Sheet, func(row cell.Row) bool {
			if _, fits = m.Find(row); !fits {
				_, fits = m.Find(stacked(upper, row))
			}
			upper, empty = append(upper[:0], row...), empty && row.Empty()
			return !fits
		})
		if !empty {
			t.Sheets = append(t.Sheets, c.Name)
		}
		switch {
		case err != nil:
			return nil, err
		case i == chosen, chosen < 0 && fits:
			fit, names = append(fit, c), append(names, c.Name)
		case !empty:
			others, t.Passed.Sheets = append(others, c), append(t.Passed.Sheets, c.Name)
		}
	}
	t.Passed.Sheets = append(t.Passed.Sheets, book.Hidden...)
	switch {
	case len(fit) > 1 && !t.o.EverySheet:
		return nil, fault.New("file.sheets", "names", strings.Join(names, ", "))
	case len(fit) == 0:
		t.Passed.Sheets = nil
		return append(others, all[0])[:1], nil
	}
	return fit, nil
}

// candidates takes the headings that only other sheets have out of each sheet's mapping, since the
// months of a workbook need not be alike. A heading that no sheet has stays, and is a mistake.
func candidates(book *xlsx.Book, o Options) (all []candidate, _ error) {
	for _, sheet := range book.Sheets {
		all = append(all, candidate{sheet, o})
	}
	if !o.EverySheet || o.Said == nil {
		return all, nil
	}
	sheetsWith := map[string]map[int]bool{} // by folded heading
	for _, headings := range o.Said.Columns {
		for _, heading := range headings {
			sheetsWith[columns.Fold(heading)] = map[int]bool{}
		}
	}
	for i, sheet := range book.Sheets {
		err := eachAtTop(book, sheet, func(row cell.Row) bool {
			for _, c := range row {
				if with := sheetsWith[columns.Fold(c.Text)]; with != nil {
					with[i] = true
				}
			}
			return true
		})
		if err != nil {
			return nil, err
		}
	}
	for i := range all {
		own := *o.Said
		own.Columns, all[i].o.Said = map[string][]string{}, &own
		for field, headings := range o.Said.Columns {
			for _, heading := range headings {
				if with := sheetsWith[columns.Fold(heading)]; with[i] || len(with) == 0 {
					own.Columns[field] = append(own.Columns[field], heading)
				}
			}
		}
	}
	return all, nil
}

// eachAtTop visits the rows that may be a sheet's header, while more returns true.
func eachAtTop(book *xlsx.Book, sheet xlsx.Sheet, more func(cell.Row) bool) error {
	rows, err := book.Rows(sheet)
	if err != nil {
		return err
	}
	defer rows.Close()
	for range searched {
		row, err := rows.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil || !more(row) {
			return err
		}
	}
	return nil
}
