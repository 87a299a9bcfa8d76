package sheet

import (
	"errors"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// habits are how a file writes what single cells leave open.
type habits struct {
	numbers cell.Habits             // of all amounts
	times   cell.Habits             // of all times
	names   map[string]*cell.Habits // of each column of numbers that name something
}

// statedHabits are what is known before any cell is seen.
func (t *Table) statedHabits() habits {
	h := habits{names: map[string]*cell.Habits{}}
	h.numbers.Sides = t.o.Sides
	for _, l := range []*columns.Layout{t.Layout, t.o.Said} { // the user's mapping overrides the layout
		if l == nil {
			continue
		}
		switch l.Decimal {
		case columns.Point:
			h.numbers.Decimal = '.'
		case columns.Comma:
			h.numbers.Decimal = ','
		}
		switch l.Dates {
		case columns.DayFirst:
			h.times.Dates = cell.DayFirst
		case columns.MonthFirst:
			h.times.Dates = cell.MonthFirst
		case columns.YearFirst:
			h.times.Dates = cell.YearFirst
		}
	}
	for _, f := range t.o.Fields {
		if f.Kind == columns.Reference {
			h.names[f.Name] = &cell.Habits{}
		}
	}
	return h
}

// see learns from a row.
func (h *habits) see(r *Row) {
	for i := range r.Table.o.Fields {
		f := &r.Table.o.Fields[i]
		if f.Kind == columns.Text || len(r.Table.match.Index[f.Name]) == 0 {
			continue
		}
		switch c := r.Cell(f.Name); f.Kind {
		case columns.Amount:
			h.numbers.SeeAmount(c)
		case columns.Time:
			h.times.SeeTime(c)
		case columns.Reference:
			h.names[f.Name].SeeReference(c)
		}
	}
}

func (h *habits) readsLike(all *habits) bool {
	for field, names := range h.names {
		if !names.ReadsLike(all.names[field]) {
			return false
		}
	}
	return h.numbers.ReadsLike(&all.numbers) && h.times.ReadsLike(&all.times)
}

// Survey reads all rows once, to learn how the file writes what single cells leave open, and
// how many rows there are. Faults of rows come with Each.
func (t *Table) Survey() error {
	t.Rows = 0
	return t.Each(func(r *Row) error {
		t.habits.see(r)
		t.Rows = r.Number
		return nil
	}, func(Mistake) {})
}

// sampled is how many rows SurveyEach learns from before it starts.
const sampled = 1_000

// ErrReadAgain reports that later rows have changed how earlier ones are read. The survey is
// complete then: discard what the rows gave, and read them with Each.
var ErrReadAgain = errors.New("the rows must be read again")

// SurveyEach is Survey and EachUntil in one pass. It reads the rows as the first ones are
// written, and returns ErrReadAgain if the whole file shows otherwise. A callback's error ends
// the pass at once, unless the rest of the file may yet explain a cell that was rejected.
func (t *Table) SurveyEach(row func(*Row) error, wrong func(Mistake) error) error {
	if err := t.sample(); err != nil {
		return err
	}
	all, rows := t.statedHabits(), 0
	var ended error
	end := func(err error) error {
		if ended = err; t.doubted {
			return nil
		}
		return err
	}
	err := t.EachUntil(func(r *Row) error {
		all.see(r)
		if rows = r.Number; ended != nil {
			return nil
		}
		return end(row(r))
	}, func(m Mistake) error {
		if ended != nil {
			return nil
		}
		return end(wrong(m))
	})
	if err != nil {
		return err
	}
	if !t.habits.readsLike(&all) {
		ended = ErrReadAgain
	}
	t.habits, t.Rows = all, rows
	return ended
}

// sample learns from the first rows.
func (t *Table) sample() error {
	enough, read := errors.New("enough rows"), 0
	count := func() error {
		if read++; read == sampled {
			return enough
		}
		return nil
	}
	err := t.EachUntil(func(r *Row) error { t.habits.see(r); return count() }, func(Mistake) error { return count() })
	if errors.Is(err, enough) {
		return nil
	}
	return err
}

// noteDoubt returns err, and notes whether it depends on the habits.
func (t *Table) noteDoubt(err error) error {
	if err != nil && cell.Doubtful(err) {
		t.doubted = true
	}
	return err
}
