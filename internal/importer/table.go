package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// Form describes a kind of table.
type Form struct {
	About  string // as in columns.Layout.For
	Fields []columns.Field
	Most   int // rows
	Among  int // rows of a file that may be about other things too; 0: there are none
	// surveysLate leaves the survey to the validation pass, which spares a long file one reading.
	surveysLate bool
	key         string // see sheet.Options.Key
	Hint        string // the fault that is added if no header row is recognized
}

// IsHandKept reports whether the table is read as a Sheet.
func (f Form) IsHandKept() bool { return f.About == columns.Payouts || f.About == columns.Elsewhere }

// WithOptional returns a form in which a field needs no column.
func (f Form) WithOptional(name string) Form {
	f.Fields = slices.Clone(f.Fields)
	f.Fields[slices.IndexFunc(f.Fields, func(field columns.Field) bool { return field.Name == name })].Need = false
	return f
}

// Names lists the fields, those that are needed first.
func (f Form) Names() string {
	var need, may []string
	for _, field := range f.Fields {
		if field.Need {
			need = append(need, field.Name)
		} else {
			may = append(may, field.Name)
		}
	}
	return strings.Join(need, ", ") + "\n  optional: " + strings.Join(may, ", ")
}

// Field is one thing that a table may say. keys are what the product calls it in its own
// listings and exports: their headings, in each language, say the field too.
func Field(name string, kind columns.Kind, need bool, keys ...string) columns.Field {
	f := columns.Field{Name: name, Kind: kind, Need: need}
	add := func(heading, key string) {
		if heading != "" && (heading != key || key != name) && !slices.Contains(f.Headings, heading) {
			f.Headings = append(f.Headings, heading)
		}
	}
	for _, key := range append([]string{name}, keys...) {
		add(key, key)
		for _, l := range explain.Langs() {
			listing, column, found := strings.Cut(key, ".") // "lines.outcome" is a heading of one listing
			if !found {
				listing, column = "", key
			}
			add(explain.Column(l, listing, column), column)
			add(export.Headers(string(l))(column), column)
		}
	}
	return f
}

// Options say how a file is read.
type Options struct {
	Name      string                 // of the file, for messages
	Mapping   *columns.Layout        // given by the user, or nil
	Saved     []*columns.Layout      // tried before the built-in layouts
	Encoding  string                 // of a text that is not Unicode; "" asks CodePage
	CodePage  func() (string, error) // see CodePageOf; may be nil
	OnlySheet string                 // of a workbook; "" reads the one that has the table
	Context   context.Context        // reading ends with it; may be nil
	Lang      explain.Lang
	// Say returns a message of the catalog. A caller may substitute its own wording.
	Say      func(name string, pairs ...any) string
	Progress func(rows, of int) // optional; may be replaced between passes over an open table

	// The rows of a hand-kept table to take despite their remarks, and to leave out.
	PayLines, SkipLines []Span

	// These limits are optional, and apply in addition to the form's.
	MaxBytes int64 // after decompression
	MaxRows  int
}

// maxMistakes ends validation: so many errors mean a wrong column or a wrong file, and
// counting the rest would only keep the user waiting.
const maxMistakes = 100

// Table is an open file with the validation errors found so far.
type Table struct {
	*sheet.Table
	Options
	Form     Form
	Mistakes yamlnode.Mistakes

	source     io.Reader
	recognized bool
	held       int64  // bytes that Hold has kept, with those of earlier sheets
	label      string // name of the sheet, if several are read
}

// Open finds the table in r. Validation errors are collected, not returned: see
// Err. Close the table even after an error; that closes r if it is an io.Closer.
func Open(r io.Reader, form Form, o Options) (*Table, error) {
	in := &Table{Options: o, Form: form, source: r}
	var err error
	in.Table, err = sheet.Open(r, sheet.Options{
		Fields: form.Fields, Said: o.Mapping, Layouts: LayoutsFor(form.About, o.Saved), Encoding: o.Encoding, Sheet: o.OnlySheet,
		MaxBytes: least(o.MaxBytes, heldForms[form.About].file), MaxRows: cmp.Or(o.MaxRows, max(form.Most, form.Among)), EverySheet: form.About == columns.Elsewhere,
		Key: form.key, JudgesMarks: form.About == columns.Payouts, Sides: form.About == columns.Statement, CodePage: o.CodePage, Context: o.Context,
		Progress: func(rows, of int) {
			if in.Progress != nil {
				in.Progress(rows, of)
			}
		},
	})
	if in.recognized = err == nil; in.recognized && !form.surveysLate {
		err = in.Survey()
	}
	if in.recognized && form.About == columns.Orders {
		in.askAboutUnread()
	}
	faults, invalid := errors.AsType[sheet.Mistakes](err)
	if !invalid {
		return in, err
	}
	for _, m := range faults {
		in.AddMistake(m)
		if f, ok := errors.AsType[*fault.Fault](m.Err); ok && form.Hint != "" && f.Code == "column.header" {
			m.Err = fault.New(form.Hint)
			in.AddMistake(m)
		}
	}
	return in, nil
}

// Recognized reports whether a header with the required columns was found.
func (in *Table) Recognized() bool { return in.recognized }

// DetectedMapping returns a mapping, for the caller to change, that reads the file as it was
// detected. It is empty if the header was not recognized.
func (in *Table) DetectedMapping() *columns.Layout {
	l := columns.Layout{}
	if in.Layout != nil {
		l = *in.Layout
	}
	fixed := l.Fixed
	l.Columns, l.Fixed = map[string][]string{}, map[string]string{}
	if !in.recognized {
		return &l
	}
	maps.Copy(l.Fixed, fixed)
	for _, field := range in.Named() {
		l.Columns[field] = in.Headings(field)
	}
	if l.Marks == nil { // with marks, a field that the mapping omits is not looked for
		for _, field := range in.Named() {
			l.Marks = append(l.Marks, in.Heading(field))
		}
	}
	return &l
}

// LayoutsFor are the layouts of one kind of table, people's own before those built in.
func LayoutsFor(about string, kept []*columns.Layout) []*columns.Layout {
	return slices.DeleteFunc(append(slices.Clone(kept), columns.BuiltIn()...), func(l *columns.Layout) bool { return l.For != about })
}

// Close releases the file. The table may be nil.
func (in *Table) Close() error {
	if in == nil {
		return nil
	}
	err := in.Table.Close()
	if file, ok := in.source.(io.Closer); ok {
		err = errors.Join(err, file.Close())
	}
	return err
}

// AddMistake records a validation error.
func (in *Table) AddMistake(m sheet.Mistake) { addMistakes(&in.Mistakes, in.describe(m)) }

func addMistakes(to *yamlnode.Mistakes, all ...yamlnode.Mistake) {
	for _, m := range all {
		to.Add(m.Place, "%s", m.What)
	}
}

// describe puts a fault in the language of the import.
func (in *Table) describe(m sheet.Mistake) yamlnode.Mistake {
	what := m.Err.Error()
	if f, ok := errors.AsType[*fault.Fault](m.Err); ok {
		what = in.Say("fault."+f.Code, f.Values()...)
	}
	file := in.Name
	if in.label != "" {
		file += "[" + in.label + "]"
	}
	return yamlnode.Mistake{Place: yamlnode.Place{File: file, Line: m.Line, Col: m.Col, Column: m.Column}, What: what}
}

// at notes a mistake at a line.
func (in *Table) at(line int, format string, args ...any) {
	in.Mistakes.Add(yamlnode.Place{File: in.Name, Line: line, Col: 1}, format, args...)
}

// FileError reports that a file failed validation.
type FileError struct {
	Message  string
	Mistakes []yamlnode.Mistake // the first few, by line
	More     int                // found, but not listed
	Stopped  bool               // at maxMistakes, so the file may have more
}

func (e *FileError) Error() string { return e.Message }

// Err returns the validation errors as a *FileError, or nil if there are none.
func (in *Table) Err(message string) error {
	if in.Mistakes.Count() == 0 {
		return nil
	}
	slices.SortStableFunc(in.Mistakes.First, func(x, y yamlnode.Mistake) int { return cmp.Compare(x.Line, y.Line) })
	return &FileError{Message: message, Mistakes: in.Mistakes.First, More: in.Mistakes.More, Stopped: in.stopped()}
}

func (in *Table) stopped() bool { return in.Mistakes.Count() >= maxMistakes }

var errStopped = errors.New("too many validation errors")

// pass is a way to read all rows: sheet.Table's EachUntil or SurveyEach.
type pass func(row func(*sheet.Row) error, wrong func(sheet.Mistake) error) error

// each reads the rows and records their errors, up to maxMistakes.
func (in *Table) each(read pass, row func(*sheet.Row) error) error {
	err := read(func(r *sheet.Row) error {
		if in.stopped() {
			return errStopped
		}
		return row(r)
	}, func(m sheet.Mistake) error {
		if in.stopped() {
			return errStopped
		}
		in.AddMistake(m)
		return nil
	})
	if errors.Is(err, errStopped) {
		return nil
	}
	return err
}

var errTooMany = errors.New("too many rows") // which is noted where they end

// Hold reads all rows, or those that about wants, for imports that take few. That there are none at
// all is a mistake, unless none may be.
func (in *Table) Hold(none bool, about func(Row) bool) (rows []Row, err error) {
	if in.Mistakes.Count() > 0 {
		return nil, nil
	}
	err = in.each(in.EachUntil, func(r *sheet.Row) error {
		if about != nil && !about(in.RowOf(r)) {
			return nil
		}
		if len(rows) == in.Form.Most {
			in.AddMistake(sheet.Mistake{Line: r.Line, Col: 1, Err: fault.New("file.rows", "most", strconv.Itoa(in.Form.Most))})
			return errTooMany
		}
		if !in.reserve(r.Cells) {
			return errTooMany
		}
		held := *r
		held.Cells = slices.Clone(r.Cells)
		if held.Stored = held.Cells; &r.Stored[0] != &r.Cells[0] {
			held.Stored = slices.Clone(r.Stored)
		}
		rows = append(rows, in.RowOf(&held))
		return nil
	})
	if errors.Is(err, errTooMany) || in.isFull() {
		return nil, nil
	}
	if in.Rows == 0 && !none && in.Mistakes.Count() == 0 && err == nil {
		in.AddMistake(sheet.Mistake{Line: 1, Col: 1, Err: fault.New("file.norows")})
	}
	return rows, err
}

// Notes describes the detected layout and the parts of the file that were skipped. A hand-kept table has Sheet.Notes.
func (in *Table) Notes() (notes []string) {
	say, p := in.Say, in.Passed
	var all []string
	add := func(key string, n int, more ...any) {
		if n > 0 {
			all = append(all, say(key, append([]any{"n", n}, more...)...))
		}
	}
	add("passed.titles", p.Titles)
	add("passed.totals", p.Totals)
	add("passed.remarks", p.Remarks)
	const named = 8 // more than these nobody reads
	names := strings.Join(p.Unused[:min(len(p.Unused), named)], ", ")
	if len(p.Unused) > named {
		names += ", …"
	}
	add("passed.columns", len(p.Unused), "names", names)
	if len(p.Sheets) > 0 {
		notes = append(notes, say("passed.sheets", "names", texts.In(string(in.Lang)).Join("clauses", p.Sheets)))
	}
	if in.Layout != nil && in.Layout.Title != "" {
		title := in.Layout.Title
		if in.Lang != explain.English && in.Lang != "" { // a Chinese title has its translation in parentheses
			title, _, _ = strings.Cut(title, " (")
		}
		notes = append(notes, say("passed.layout", "title", title))
	}
	if p.Hidden > 0 {
		notes = append(notes, say("passed.hidden", "n", fmt.Sprint(p.Hidden)))
	}
	if len(all) > 0 {
		notes = append(notes, say("passed", "what", texts.In(string(in.Lang)).Join("clauses", all)))
	}
	return notes
}
