package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/server/tune"
)

// Measurement measures one or more rows together, because they share what it takes
// to set them up. To add rows: write one, and a line in Measurements.
type Measurement struct {
	// Name is of the group, such as "http". --only takes it as well as names of rows.
	Name string
	// Rows are the names of all rows that Measure may return, in the order of the
	// table. No two measurements have one in common.
	Rows []string
	// Full rows are measured in full runs only, or when --only names them.
	Full []string
	// Measure returns those of Rows that Env.Wants says, finished by Env.Row. It ends
	// soon after ctx does, with its error, and leaves nothing running. A row that this
	// machine can't measure is left out with Env.Skip.
	Measure func(ctx context.Context, e *Env) ([]Row, error)
}

// Measurements are all that there are, in the order of the table.
func Measurements() []Measurement {
	return []Measurement{
		{Name: "callers", Measure: measureCallers, Rows: []string{"hot_64", "single"}},
		{Name: "http", Measure: measureHTTP, Rows: []string{"http_64", "http_cpu_us"}},
		{Name: "service", Measure: measureService, Rows: serviceRows, Full: []string{"service_grown"}},
	}
}

// Size says how much is measured.
type Size int

const (
	Tiny  Size = iota // for tests: the figures mean nothing
	Quick             // three short rounds of little
	Usual             // five rounds
	Full              // five long rounds of much: minutes
)

func (s Size) String() string { return [...]string{"tiny", "quick", "usual", "full"}[s] }

// Of is the one of four amounts that fits the size.
func (s Size) Of(tiny, quick, usual, full int) int { return [...]int{tiny, quick, usual, full}[s] }

// Rounds is how often each figure is measured; the medians are told.
func (s Size) Rounds() int { return s.Of(1, 3, 5, 5) }

// RoundTime is how long one side of a round runs: once the ceiling, once ours.
func (s Size) RoundTime() time.Duration {
	return time.Duration(s.Of(15, 200, 700, 1500)) * time.Millisecond
}

// Memory is what a round may need, in bytes; never much of what the machine has.
func (s Size) Memory() int64 {
	return min(int64(s.Of(0, 128, 1024, 2048))<<20, tune.Memory()/16)
}

// Env is what a measurement is given.
type Env struct {
	// Dir is an empty folder of its own on the disk that is measured. It is removed
	// when the measurement is over.
	Dir string
	// Size says how much to measure: Size.Of, Size.Rounds, Size.RoundTime.
	Size Size

	only    map[string]bool // nil wants all
	full    []string        // what only a full run has
	lend    func(int64)     // borrow, but in tests that measure nothing
	say     func(string)
	skipped *[]Skipped
}

// Skipped is a row that could not be measured here.
type Skipped struct {
	Name string `json:"name"`
	Why  string `json:"why"`
}

// Wants says whether somebody asked for a row.
func (e *Env) Wants(row string) bool {
	if e.only != nil {
		return e.only[row]
	}
	return e.Size == Full || !slices.Contains(e.full, row)
}

// WantsAny says whether somebody asked for one of some rows.
func (e *Env) WantsAny(rows ...string) bool { return slices.ContainsFunc(rows, e.Wants) }

// Skip says why a row is left out.
func (e *Env) Skip(row, why string) { *e.skipped = append(*e.skipped, Skipped{row, why}) }

// Say tells whoever waits what is going on.
func (e *Env) Say(format string, args ...any) {
	if e.say != nil {
		e.say(fmt.Sprintf(format, args...))
	}
}

// Sub is an empty folder in Dir.
func (e *Env) Sub(name string) (string, error) {
	dir := filepath.Join(e.Dir, name)
	return dir, os.Mkdir(dir, 0o700)
}

// Row measures a row in as many rounds as the size asks for and finishes it: the
// medians, the ratio, and whether the goal is reached. round is given its number from
// 0; every other time it should measure ours first (OursFirst), so that neither side
// always has the disk as the other one left it.
func (e *Env) Row(ctx context.Context, r Row, round func(i int) (Round, error)) (Row, error) {
	rows, err := e.Rows(ctx, []Row{r}, func(i int) ([]Round, error) {
		one, err := round(i)
		return []Round{one}, err
	})
	if err != nil {
		return r, err
	}
	return rows[0], nil
}

// Rows is Row for rows whose figures come from the same calls: round returns one
// Round for each of them.
func (e *Env) Rows(ctx context.Context, rows []Row, round func(i int) ([]Round, error)) ([]Row, error) {
	if len(rows) == 0 {
		return nil, nil
	}
	names := make([]string, len(rows))
	for i := range rows {
		names[i] = rows[i].Name
	}
	for i := range e.Size.Rounds() {
		e.Say("%s: round %d of %d", strings.Join(names, ", "), i+1, e.Size.Rounds())
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		e.lend(e.Size.Memory())
		figures, err := round(i)
		if err != nil {
			return nil, err
		}
		if len(figures) != len(rows) {
			panic(fmt.Sprintf("bench: %d figures for %d rows", len(figures), len(rows)))
		}
		for k := range rows {
			rows[k].Rounds = append(rows[k].Rounds, figures[k])
		}
	}
	for i := range rows {
		if err := rows[i].finish(); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// Once finishes a row that was measured once, because it does not vary.
func (e *Env) Once(r Row, one Round) (Row, error) {
	r.Rounds = []Round{one}
	return r, r.finish()
}

// inTurn measures both sides of a round, one after the other, and the other way round in
// the next. What goes wrong with the first side ends it.
func inTurn(round int, ours, ceiling func() error) error {
	first, second := ceiling, ours
	if round%2 == 1 {
		first, second = ours, ceiling
	}
	if err := first(); err != nil {
		return err
	}
	return second()
}

// Options say what a suite measures, and where.
type Options struct {
	// Dir is where a folder is made, and removed again, on the disk to measure.
	Dir  string
	Size Size
	// Only are names of rows or of measurements; none means all.
	Only []string
	// Say is told what is going on, one call at a time; nil is silence.
	Say func(string)

	lend func(int64) // nil is borrow
}

// Report is what a suite found.
type Report struct {
	Machine Machine   `json:"machine"`
	Rows    []Row     `json:"rows"`
	Skipped []Skipped `json:"skipped,omitempty"`
}

// ErrUnknownRow is a name in Options.Only that no row and no measurement has.
var ErrUnknownRow = errors.New("unknown benchmark row")

// Suite runs measurements one after the other. When ctx ends it stops and removes
// what it made.
func Suite(ctx context.Context, all []Measurement, o Options) (rep Report, err error) {
	only, err := choose(all, o.Only)
	if err != nil {
		return rep, err
	}
	if o.lend == nil {
		o.lend = borrow
	}
	dir, err := os.MkdirTemp(o.Dir, "amends-bench-")
	if err != nil {
		return rep, fmt.Errorf("create the benchmark directory: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	rep.Machine = describeMachine(dir, o.Size)
	began := time.Now()
	rep.Rows = []Row{}
	for _, m := range all {
		e := &Env{Size: o.Size, only: only, full: m.Full, lend: o.lend, say: o.Say, skipped: &rep.Skipped}
		if !e.WantsAny(m.Rows...) {
			continue
		}
		rows, err := runOne(ctx, dir, m, e)
		if err != nil {
			return rep, fmt.Errorf("measure %s: %w", m.Name, err)
		}
		rep.Rows = append(rep.Rows, rows...)
	}
	rep.Machine.Seconds = time.Since(began).Seconds()
	return rep, nil
}

// runOne gives a measurement a folder and takes it away.
func runOne(ctx context.Context, dir string, m Measurement, e *Env) (rows []Row, err error) {
	e.Dir = filepath.Join(dir, m.Name)
	if err := os.Mkdir(e.Dir, 0o700); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(e.Dir)) }()
	rows, err = m.Measure(ctx, e)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return slices.Index(m.Rows, a.Name) - slices.Index(m.Rows, b.Name) })
	for _, r := range rows {
		if !e.Wants(r.Name) || !slices.Contains(m.Rows, r.Name) {
			panic("bench: " + m.Name + " returned a row that nobody asked for: " + r.Name)
		}
	}
	return rows, nil
}

// choose makes a set of the names that were asked for, nil for all.
func choose(all []Measurement, only []string) (map[string]bool, error) {
	if len(only) == 0 {
		return nil, nil
	}
	set := map[string]bool{}
	for _, name := range only {
		known := false
		for _, m := range all {
			if m.Name == name {
				known = true
				for _, row := range m.Rows {
					set[row] = true
				}
			} else if slices.Contains(m.Rows, name) {
				known, set[name] = true, true
			}
		}
		if !known {
			return nil, fmt.Errorf("%q: %w", name, ErrUnknownRow)
		}
	}
	return set, nil
}
