package backfill

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// maxRows bounds the rows of one file, about 300 bytes of memory each.
const maxRows = 5_000_000

// Open opens an input file by the name that the plan and --data lead to.
type Open func(name string) (io.ReadCloser, error)

// role is what the plan makes of one column.
type role struct {
	name   string // by which the loader asks for it
	source source
	kind   columns.Kind
	may    bool // the file need not have it
}

// table is one data file, with its current row.
type table struct {
	*sheet.Table
	*sheet.Row
	file     string
	line     int
	lang     string
	mistakes *Mistakes
}

// table opens the file that the plan names and finds its columns. What is wrong with it is
// noted, and ok is false. Call done in any case.
func (l *loader) table(file text, roles ...role) (t *table, done func(), ok bool) {
	name := l.pathOf(file.Value)
	t, done = &table{file: name, mistakes: l.mistakes, lang: l.Lang}, func() {}
	f, err := l.Open(name)
	if err != nil {
		l.mistakes.Add(file.Place, "%s", whyNotOpen(name, err))
		return t, done, false
	}
	said := &columns.Layout{Columns: map[string][]string{}}
	o := sheet.Options{Said: said, Encoding: l.Encoding, MaxRows: maxRows}
	o.CodePage = func() (string, error) { return codepage.Of(l.plan.payouts.currency.fixed.Value), nil }
	for _, r := range roles {
		switch heading := r.source.column.Value; {
		case heading == "":
		case r.may:
			o.Fields = append(o.Fields, columns.Field{Name: r.name, Kind: r.kind, Headings: []string{heading}})
		default:
			said.Columns[r.name] = []string{heading}
			o.Fields = append(o.Fields, columns.Field{Name: r.name, Kind: r.kind, Need: true})
		}
	}
	t.Table, err = sheet.Open(f, o)
	done = func() { errors.Join(t.Table.Close(), f.Close()) } // nothing was written
	if err == nil {
		err = t.Survey()
	}
	var faults sheet.Mistakes
	switch {
	case errors.As(err, &faults) && len(t.Lacks) > 0:
		for _, r := range roles {
			if slices.Contains(t.Lacks, r.name) {
				l.mistakes.Add(r.source.column.Place, "%s has no column %q; its columns are %s", name, r.source.column.Value, columns.Headings(t.Header))
			}
		}
	case errors.As(err, &faults):
		for _, m := range faults {
			t.wrong(m)
		}
	case err != nil:
		l.mistakes.Add(Place{File: name, Line: 1, Col: 1}, "%v", err)
	}
	return t, done, err == nil
}

func whyNotOpen(name string, err error) string {
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Sprintf("file %s does not exist", name)
	}
	var path *fs.PathError
	if errors.As(err, &path) {
		err = path.Err
	}
	return fmt.Sprintf("open %s: %v", name, err)
}

// wrong notes a fault of the file.
func (t *table) wrong(m sheet.Mistake) {
	t.mistakes.Add(Place{File: t.file, Line: m.Line, Col: m.Col, Column: m.Column}, "%s", fault.In(t.lang, m.Err))
}

// maxMistakes ends the reading of a table: so many mean a wrong column or a wrong file.
const maxMistakes = 100

var errStopped = errors.New("too many errors")

// each gives the rows one after the other.
func (t *table) each(row func()) {
	goOn := func() error {
		if t.mistakes.Count() >= maxMistakes {
			return errStopped
		}
		return nil
	}
	if err := t.EachUntil(func(r *sheet.Row) error {
		t.Row, t.line = r, r.Line
		row()
		return goOn()
	}, func(m sheet.Mistake) error {
		t.wrong(m)
		return goOn()
	}); err != nil && !errors.Is(err, errStopped) {
		t.mistakes.Add(Place{File: t.file, Line: t.line + 1, Col: 1}, "%v", err)
	}
}

// at is where a role's cell stands; a role that has no column, at the beginning of the row.
func (t *table) at(role string) Place {
	c := t.Cell(role)
	return Place{File: t.file, Line: c.Line, Col: c.Col, Column: t.Heading(role)}
}

// reference is what a role's cell names; a fault is noted.
func (t *table) reference(role string) (string, bool) {
	said, err := t.Reference(role)
	if err != nil {
		t.wrong(t.Wrong(role, err))
	}
	return said, err == nil
}

// money is a role's amount; a fault is noted.
func (t *table) money(role string, c domain.Currency) (m domain.Money, ok bool) {
	scale, _ := c.Scale()
	a, err := t.Amount(role, string(c), scale)
	if err == nil && a.Negative {
		err = fault.New("amount.negative", "text", fmt.Sprintf("%q", t.Text(role)))
	}
	if err != nil {
		t.wrong(t.Wrong(role, err))
		return m, false
	}
	if m, err = domain.ParseMoney(a.Text, c); err != nil {
		t.mistakes.Add(t.at(role), "%s", why(err))
	}
	return m, err == nil
}

// when is a role's time, and the month that the cell itself shows; a fault is noted.
func (t *table) when(role string, zone *time.Location) (at time.Time, month string, ok bool) {
	at, wall, err := t.Time(role, zone)
	if err != nil {
		t.wrong(t.Wrong(role, err))
		return at, "", false
	}
	return at, wall.Format("2006-01"), true
}

// futureMargin allows for a file whose clock is a little ahead.
const futureMargin = 5 * time.Minute

// pastTime is when for what has happened. A later time would move the merchant's clock there for good.
func (t *table) pastTime(role string, zone *time.Location) (at time.Time, month string, ok bool) {
	at, month, ok = t.when(role, zone)
	if ok && time.Until(at) > futureMargin {
		t.mistakes.Add(t.at(role), "%s is in the future; check its year, and the plan's timezone", at.In(zone).Format(time.DateTime))
		return at, "", false
	}
	return at, month, ok
}

// whereRole is the role of a column that the plan's where looks at.
func whereRole(column string) string { return "where " + strings.TrimSpace(column) }
