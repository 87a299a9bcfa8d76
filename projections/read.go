package projections

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/readfloor"
)

// ErrNoView says that a view was never built in this database.
var ErrNoView = errors.New("view is not built yet")

// Reader is one consistent look at the views: all its queries see the same rows.
type Reader struct {
	ctx     context.Context
	s       session
	d       dialect
	version int64 // of the view
	// AsOf is the position of the view's last event in these rows.
	AsOf eventstore.Position
	// Stopped tells why the view applies no more events; empty if it does.
	Stopped string
}

// Read calls fn with a look at one view. It ends with fn; a long one (an export)
// does not hold up writers.
func (db *DB) Read(ctx context.Context, view string, fn func(r *Reader) error) error {
	err := db.readAny(ctx, func(db *DB, r *Reader) error { return db.readView(*r, view, fn) })
	if err != nil {
		return fmt.Errorf("read view %s: %w", view, err)
	}
	return nil
}

// readAny calls fn with a look at the database that serves reads now.
func (db *DB) readAny(ctx context.Context, fn func(*DB, *Reader) error) error {
	if b := db.enterBridge(); b != nil {
		defer b.leave()
		return b.db.readAny(ctx, fn)
	}
	return db.look(ctx, func(r *Reader) error { return fn(db, r) })
}

// readView calls fn with a copy of a look, turned to a view.
func (db *DB) readView(r Reader, view string, fn func(r *Reader) error) error {
	if err := r.open(view); err != nil {
		return err
	}
	if floor := readfloor.Of(r.ctx); r.AsOf < floor {
		return r.lag(view, floor)
	}
	want, known := db.versions.Load(view)
	if known && want != r.version {
		r.s = outdated{r.s}
	}
	return fn(&r)
}

// lag is the error for rows that lack events which the request has waited for.
func (r *Reader) lag(view string, wanted eventstore.Position) error {
	cause := ErrNoView
	if r.Stopped != "" {
		cause = fmt.Errorf("%w: %s", ErrStopped, r.Stopped)
	}
	return &Lag{View: view, Position: r.AsOf, Wanted: wanted, Cause: cause}
}

// look is Read of no view in particular.
func (db *DB) look(ctx context.Context, fn func(r *Reader) error) error {
	s, err := db.read.look(ctx)
	if err != nil {
		return err
	}
	defer s.end()
	if db.queried != nil {
		s = heard{s, db.queried}
	}
	return fn(&Reader{ctx: ctx, s: s, d: db.dialect})
}

// heard is a session that tells of its queries.
type heard struct {
	session
	tell func(sql string, args []any)
}

func (h heard) rows(ctx context.Context, query string, args, fields []any, next func() bool) error {
	h.tell(query, args)
	return h.session.rows(ctx, query, args, fields, next)
}

// outdated is a session on a view of another release, which may lack what a query reads.
type outdated struct{ session }

func (o outdated) rows(ctx context.Context, query string, args, fields []any, next func() bool) error {
	err := o.session.rows(ctx, query, args, fields, next)
	if err != nil && ctx.Err() == nil {
		return fmt.Errorf("%w in this release's version (%s)", ErrNoView, err.Error())
	}
	return err
}

func (r *Reader) open(view string) error {
	// SQLite scans its whole schema for hasState, so it tries without. In PostgreSQL a failed query
	// would abort the transaction.
	if !r.d.shared && r.readState(view) == nil {
		return nil
	}
	if there, err := r.hasState(); !there {
		return cmp.Or(err, ErrNoView)
	}
	// A query of a missing table starts no snapshot, so a runner may have created the table since.
	return r.readState(view)
}

// readState reads the position and version of a view's current generation.
func (r *Reader) readState(view string) error {
	position := int64(-1)
	err := r.s.rows(r.ctx, "SELECT position, stopped, version FROM projection_generations WHERE view_name = ? AND is_current = 1",
		[]any{view}, []any{&position, &r.Stopped, &r.version}, func() bool { return false })
	if err == nil && position < 0 {
		return ErrNoView
	}
	r.AsOf = eventstore.Position(position)
	return err
}

// Count is the number of rows of a table.
func (r *Reader) Count(table string) (rows int64, err error) {
	err = r.s.rows(r.ctx, "SELECT count(*) FROM "+table, nil, []any{&rows}, func() bool { return false })
	return rows, err
}

// Select runs a query, with ? for arguments, and yields its rows: fields gives
// pointers to a row's fields in the order of the query's columns. The iteration
// ends after the first error.
func Select[R any](r *Reader, fields func(*R) []any, query string, args ...any) iter.Seq2[R, error] {
	return func(yield func(R, error) bool) {
		var v R // every row sets all fields, so it and the pointers serve for all
		over := false
		err := r.s.rows(r.ctx, query, args, fields(&v), func() bool {
			over = !yield(v, nil)
			return !over
		})
		if err != nil && !over {
			var none R
			yield(none, err)
		}
	}
}

// Collect gathers what Select yields.
func Collect[R any](seq iter.Seq2[R, error]) ([]R, error) {
	var out []R
	for v, err := range seq {
		if err != nil {
			return nil, err
		}
		out = append(out, v)
	}
	return out, nil
}

// Where is the condition of a query, made of terms that must all hold.
type Where struct {
	terms  []string
	Args   []any
	sought []sought // what Is, In and Either ask for

	indexed       *Where     // the terms before Sift; nil without it
	shortcuts     []shortcut // of Among
	ranges        []interval // of Between
	everyMerchant bool
	keys          *string // of Only
}

// And adds a term with its arguments.
func (w *Where) And(term string, args ...any) {
	w.terms = append(w.terms, term)
	w.Args = append(w.Args, args...)
}

// bound puts a limit of the list's order before all other terms: of two limits on the same
// side, SQLite gives the first to the index.
func (w *Where) bound(term string, args ...any) {
	w.terms, w.Args = append([]string{term}, w.terms...), slices.Concat(args, w.Args)
	if w.indexed != nil {
		indexed := *w.indexed
		indexed.bound(term, args...)
		w.indexed = &indexed
	}
}

// Is adds "column = value" unless the value is empty.
func (w *Where) Is(column, value string) {
	if value != "" {
		w.And(column+" = ?", value)
		w.sought = append(w.sought, sought{[]string{column}, []string{value}})
	}
}

// Either adds "one of the columns has the value" unless it is empty. Terms say so of each
// column, with one ? for the value; none is "column = ?".
func (w *Where) Either(columns []string, value string, terms ...string) {
	if value == "" {
		return
	}
	either, args := make([]string, len(columns)), make([]any, len(columns))
	for i, c := range columns {
		either[i], args[i] = c+" = ?", value
		if i < len(terms) && terms[i] != "" {
			either[i] = terms[i]
		}
	}
	w.And("("+strings.Join(either, " OR ")+")", args...)
	w.sought = append(w.sought, sought{columns, []string{value}})
}

// Any adds "one of the alternatives holds". Each has one Is or In and may have further terms;
// one without terms is left out.
func (w *Where) Any(alternatives ...Where) {
	var terms []string
	var args []any
	var all sought // every value in every column: a superset of the rows, which the terms narrow
	for _, a := range alternatives {
		if len(a.terms) == 0 {
			continue
		}
		terms, args = append(terms, "("+strings.Join(a.terms, " AND ")+")"), append(args, a.Args...)
		all.columns, all.values = append(all.columns, a.sought[0].columns...), append(all.values, a.sought[0].values...)
	}
	slices.Sort(all.values)
	all.values = slices.Compact(all.values)
	w.And("("+strings.Join(terms, " OR ")+")", args...)
	w.sought = append(w.sought, all)
}

// Besides is Is for a column by whose index the rows must not be looked up: another term
// leaves fewer of them.
func (w *Where) Besides(column, value string) {
	if value != "" {
		w.And(column+" || '' = ?", value)
	}
}

// In adds "column is one of values" unless there are none.
func (w *Where) In(column string, values []string) {
	if len(values) == 0 {
		return
	}
	args := make([]any, len(values))
	for i, v := range values {
		args[i] = v
	}
	w.And(column+" IN (?"+strings.Repeat(", ?", len(values)-1)+")", args...)
	w.sought = append(w.sought, sought{[]string{column}, values})
}

// During adds "from ≤ column < to"; a zero time is no bound.
func (w *Where) During(column string, from, to time.Time) {
	if !from.IsZero() {
		w.And(column+" >= ?", int64(InstantOf(from)))
	}
	if !to.IsZero() {
		w.And(column+" < ?", int64(InstantOf(to)))
	}
}

// String is the clause: " WHERE …", or nothing.
func (w *Where) String() string {
	if len(w.terms) == 0 {
		return ""
	}
	return " WHERE " + strings.Join(w.terms, " AND ")
}
