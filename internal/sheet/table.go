package sheet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/sheet/pack"
)

// MaxBytes bounds a file, folded up and unfolded: tens of millions of rows.
const MaxBytes = 4 << 30

// Options say what somebody wants of a table.
type Options struct {
	Context    context.Context // reading ends with it; nil never ends
	Fields     []columns.Field
	Key        string             // the field that names a row: a row that has none may be a sum or a remark
	Said       *columns.Layout    // what somebody said of the columns, or nil
	Layouts    []*columns.Layout  // of which one may fit
	Encoding   string             // what somebody said, or ""
	Sheet      string             // the only sheet to read, if a workbook has one of that name
	MaxBytes   int64              // 0 is MaxBytes
	MaxRows    int                // 0 is none
	Progress   func(rows, of int) // told now and then while rows are read; of is 0 where nobody knows yet
	EverySheet bool               // several sheets may have the table: see Table.Further
	Sides      bool               // an amount may name its side of an account, as in 5.00 DR

	// CodePage names the encoding of a text that is not Unicode, if nobody has. See codepage.Choose.
	CodePage func() (string, error)
	// JudgesMarks leaves the marks and units of cells to the caller, and keeps the values that merged cells
	// cover. Otherwise those are dropped, and a struck cell or a foreign unit cannot be read.
	JudgesMarks bool
}

// Passed counts what was passed over.
type Passed struct {
	Titles    int      // rows above the header that say something
	Totals    int      // rows of sums
	Remarks   int      // other rows that are no part of the table
	Continued int      // rows that were joined to the row above
	Hidden    int      // rows that a filter of a workbook hides: they are read
	Unused    []string // headings of columns that nobody asked for
	Sheets    []string // that are hidden, or have something other than the table
}

// Table is a table whose header was found. It can be read as often as needed.
type Table struct {
	Layout   *columns.Layout // of whose making the file is, or nil
	Encoding string          // the name of the one that a text was read in, such as "utf-8" or "gb18030"; "" for a workbook
	Header   cell.Row        // as the file has it, but see columns.Printable
	Passed   Passed          // complete after Survey, and after Each
	Rows     int             // complete after Survey
	Lacks    []string        // fields that no column says: then there was no header, and Header is the nearest to one
	Sheet    string          // its name, in a workbook
	Sheets   []string        // names of the workbook's visible sheets that are not empty
	Further  []*Table        // of the later sheets; they are closed with this one
	// Unnamed keeps the cells of a workbook to the right of the last heading, with their comments and fills.
	Unnamed bool
	// Lenient makes Each accept rows that differ from the header in empty cells at their end, and
	// texts with lost characters: banks cut remarks in the middle of a character.
	Lenient bool
	// Salvages leaves damaged rows to the caller. Each accepts texts with lost characters (see Row.Damage
	// and CheckEncoding), and reports a row of the wrong width as a *Torn.
	Salvages bool
	// Continued is the field whose text may continue on the following rows, if any.
	Continued string
	// Skipped, if set, receives the titles, totals and remarks that Each passes over, and empty rows with a comment.
	Skipped func(cell.Row)

	o       Options
	content *pack.Content
	page    codepage.Page
	source  source
	match   *columns.Match
	skip    int // rows up to the header, with it
	top     int // the header's first line
	wide    int // cells of the header
	named   int // up to the last one with a name
	sheet   bool
	habits  habits
	doubted bool // a cell was rejected that other habits might make readable
}

// Open finds the table in a file. Faults of the file are Mistakes; other errors are the
// machine's. Close the table also where Open fails.
func Open(r io.Reader, o Options) (*Table, error) {
	if o.MaxBytes == 0 {
		o.MaxBytes = MaxBytes
	}
	if o.Context == nil {
		o.Context = context.Background()
	}
	t := &Table{o: o}
	var err error
	if t.content, err = pack.Open(r, o.MaxBytes); err != nil {
		return t, asMistakes(err)
	}
	if t.content.Kind == pack.Workbook {
		return t, asMistakes(t.openBook())
	}
	m := o.matcher()
	if t.source, err = t.openText(m); err != nil {
		t.source = nil
		return t, asMistakes(err)
	}
	return t, asMistakes(t.findHeader(m))
}

func (o Options) matcher() *columns.Matcher {
	return &columns.Matcher{Fields: o.Fields, Said: o.Said, Layouts: o.Layouts}
}

// Close lets go of the file.
func (t *Table) Close() error {
	var err error
	if t.source != nil {
		err = t.source.Close()
	}
	for _, further := range t.Further {
		err = errors.Join(err, further.source.Close())
	}
	return errors.Join(err, t.content.Close())
}

// Original reads the file as it was given, before any decompression.
func (t *Table) Original() io.Reader {
	return io.NewSectionReader(t.content.Original, 0, t.content.Original.Size())
}

// Zone is where the file's times without an offset are from: what somebody said, or its
// source's, or else the one given.
func (t *Table) Zone(otherwise *time.Location) (*time.Location, error) {
	for _, l := range []*columns.Layout{t.o.Said, t.Layout} {
		if l != nil && l.Zone != "" {
			zone, err := time.LoadLocation(l.Zone)
			if err != nil || l.Zone == "Local" {
				return nil, fmt.Errorf("zone: %q is not an IANA time zone, such as Asia/Shanghai", l.Zone)
			}
			return zone, nil
		}
	}
	return otherwise, nil
}

// Together is how several rows of one order belong together: columns.Add, columns.Same, or ""
// where nobody knows.
func (t *Table) Together() string {
	for _, l := range []*columns.Layout{t.o.Said, t.Layout} {
		if l != nil && l.Rows != "" {
			return l.Rows
		}
	}
	return ""
}

// Has reports whether the file, or somebody who described it, says anything of a field.
func (t *Table) Has(field string) bool {
	return len(t.match.Index[field]) > 0 || t.fixed(field) != ""
}

// Columns are the indexes of the cells that a field is read from.
func (t *Table) Columns(field string) []int { return t.match.Index[field] }

// Rematched is the table with its header understood in another way.
func (t *Table) Rematched(m *columns.Match) *Table {
	other := *t
	other.match = m
	return &other
}

// Named are the fields that the file has columns of, in the order of those.
func (t *Table) Named() (names []string) {
	for name, index := range t.match.Index {
		if len(index) > 0 {
			names = append(names, name)
		}
	}
	slices.SortFunc(names, func(a, b string) int {
		return cmp.Or(cmp.Compare(t.match.Index[a][0], t.match.Index[b][0]), cmp.Compare(a, b))
	})
	return names
}

func (t *Table) fixed(field string) string {
	for _, l := range []*columns.Layout{t.o.Said, t.Layout} {
		if l != nil && l.Fixed[field] != "" {
			return l.Fixed[field]
		}
	}
	return ""
}

// Each reads the rows from the first on. A fault of a row goes to wrong, and the next row is
// read; one behind which nothing can be read goes there too, and ends the reading. The error
// is the machine's, or row's own.
func (t *Table) Each(row func(*Row) error, wrong func(Mistake)) error {
	return t.EachUntil(row, func(m Mistake) error { wrong(m); return nil })
}

// EachUntil is Each with a wrong that can end the reading too, by returning an error.
func (t *Table) EachUntil(row func(*Row) error, wrong func(Mistake) error) error {
	rows, err := t.begin()
	if err != nil {
		return err
	}
	defer rows.Close()
	t.Passed.Totals, t.Passed.Remarks = 0, 0
	r, used, merged := &Row{Table: t}, t.usedColumns(), t.merger()
	for read := 0; ; read++ {
		cells, err := rows.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			var m Mistakes
			if !errors.As(asMistakes(err), &m) {
				return err
			}
			for _, one := range m {
				if err := wrong(one); err != nil {
					return err
				}
			}
			return nil
		}
		if read%1024 == 0 && t.o.Context.Err() != nil {
			return t.o.Context.Err()
		}
		if read < t.skip && cells[0].Line < t.top || cells.Empty() {
			t.report(cells)
		}
		if read < t.skip || cells.Empty() {
			continue
		}
		kind := t.aside(cells, used)
		if kind != aRow {
			t.report(cells)
		}
		switch kind {
		case aTotal:
			t.Passed.Totals++
			continue
		case aRemark:
			t.Passed.Remarks++
			continue
		case theEnd:
			t.Passed.Remarks++
			return t.rest(rows)
		}
		if fault := t.shape(&cells); fault != nil {
			if err := wrong(Mistake{Line: cells[0].Line, Col: 1, Err: t.torn(cells, fault)}); err != nil {
				return err
			}
			continue
		}
		if t.o.MaxRows > 0 && r.Number == t.o.MaxRows {
			return wrong(Mistake{Line: cells[0].Line, Col: 1, Err: fault.New("file.rows", "most", strconv.Itoa(t.o.MaxRows))})
		}
		r.Line, r.Cells, r.Stored = cells[0].Line, cells, cells
		if merged != nil {
			if r.Cells = merged.apply(cells); r.Cells.Empty() {
				continue
			}
		}
		r.Number++
		if t.sheet && !t.o.JudgesMarks {
			t.showUncomputed(r.Cells)
		}
		if i, err := t.unread(cells, used); err != nil && !t.Lenient && !t.Salvages {
			if err := wrong(Mistake{cells[i].Line, cells[i].Col, t.heading(i), err}); err != nil {
				return err
			}
			continue
		}
		if m, found := r.conflict(); found {
			return wrong(m)
		}
		if err := row(r); err != nil {
			return err
		}
		if t.o.Progress != nil && r.Number%1000 == 0 {
			t.o.Progress(r.Number, t.Rows)
		}
	}
}

// rest counts the rows behind the end of the table.
func (t *Table) rest(rows reading) error {
	for {
		cells, err := rows.Read()
		if err != nil { // io.EOF, or something that nobody wants to read
			return nil
		}
		if !cells.Empty() {
			t.report(cells)
			t.Passed.Remarks++
		}
	}
}

// shape makes a row as wide as the names of the header. One that is wider or narrower was
// torn: a comma within a number may have moved its cells. In a workbook each cell knows its
// column.
func (t *Table) shape(row *cell.Row) error {
	cells := *row
	if t.sheet || t.Lenient && cells[min(t.named, len(cells)):].Empty() {
		for len(cells) < t.named {
			cells = append(cells, cell.Cell{Line: cells[0].Line, Col: len(cells) + 1})
		}
		*row = cells
		if !t.Unnamed {
			*row = cells[:t.named]
		}
		return nil
	}
	if len(cells) != t.wide && len(cells) != t.named || !cells[min(t.named, len(cells)):].Empty() {
		return fault.New("text.width", "row", strconv.Itoa(len(cells)), "header", strconv.Itoa(t.named))
	}
	if t.Salvages && slices.ContainsFunc(cells, t.holdsRows) {
		return fault.New("text.quote")
	}
	*row = cells[:t.named]
	return nil
}

// heading is what the file calls a column.
func (t *Table) heading(i int) string {
	said, _ := t.Header[i].Said()
	return columns.OneLine(said)
}

// Headings are what the file calls the columns of a field, in order of preference.
func (t *Table) Headings(field string) (all []string) {
	for _, i := range t.match.Index[field] {
		all = append(all, t.heading(i))
	}
	return all
}

// Heading is what the file calls the column of a field, "" where it has none.
func (t *Table) Heading(field string) string {
	if index := t.match.Index[field]; len(index) > 0 {
		return t.heading(index[0])
	}
	return ""
}
