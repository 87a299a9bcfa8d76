package projections

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
)

// Rows reads all rows of a view's tables, in any order, and the position that
// they hold. It keeps them in memory.
func (db *DB) Rows(ctx context.Context, v *View) (map[string][]Row, eventstore.Position, error) {
	out := map[string][]Row{}
	var asOf eventstore.Position
	err := db.Read(ctx, v.Name, func(r *Reader) error {
		asOf = r.AsOf
		return r.rows(v, func(s *Schema) string { return s.Name })(func(s *Schema, values []any) error {
			out[s.Name] = append(out[s.Name], s.row(values))
			return nil
		})
	})
	return out, asOf, err
}

// rows are the rows of the view's tables, under the names that they have in the
// database.
func (r *Reader) rows(v *View, name func(*Schema) string) rowSource {
	return func(each func(s *Schema, values []any) error) error {
		for _, s := range v.Tables {
			fields := func(values *[]any) []any {
				*values = make([]any, len(s.Columns))
				out := make([]any, len(s.Columns))
				for i := range out {
					out[i] = &(*values)[i]
				}
				return out
			}
			for values, err := range Select(r, fields, "SELECT "+strings.Join(s.names(), ", ")+" FROM "+name(s)) {
				if err == nil {
					err = each(s, values)
				}
				if err != nil {
					return fmt.Errorf("read table %s: %w", s.Name, err)
				}
			}
		}
		return nil
	}
}

// Evaluate computes a view's rows with its Evaluator, from all events up to a
// position, and keeps them in memory. It fails for a view without Simple.
func Evaluate(ctx context.Context, store eventstore.Store, v *View, to eventstore.Position) (map[string][]Row, error) {
	if v.Simple == nil {
		return nil, fmt.Errorf("evaluate view %s: it has no Simple evaluator", v.Name)
	}
	events, err := readForEvaluators(ctx, store, []*View{v}, to)
	if err != nil {
		return nil, fmt.Errorf("evaluate view %s: %w", v.Name, err)
	}
	return evaluate(v, events), nil
}

// readForEvaluators reads the views' events up to a position. It reads them again, so that the
// evaluators share nothing with the writers.
func readForEvaluators(ctx context.Context, store eventstore.Store, views []*View, to eventstore.Position) (events []Event, _ error) {
	var types []string
	for _, v := range views {
		types = append(types, v.Types...)
	}
	for stored, err := range store.ReadAll(ctx, 0, eventstore.Filter{Types: types}, 0) {
		if err != nil {
			return nil, err
		}
		if stored.Position > to {
			break
		}
		e, err := Decode(stored)
		if err != nil {
			return nil, err
		}
		events = append(events, e)
	}
	return events, nil
}

// evaluate gives a view's evaluator those events that it reads.
func evaluate(v *View, events []Event) map[string][]Row {
	simple := v.Simple()
	for _, e := range events {
		if slices.Contains(v.Types, e.Type) {
			simple.Add(e)
		}
	}
	return simple.Rows()
}

// evaluatorEvents is how much of a log evaluators are asked about: they keep all rows in
// memory, some 2 KB for each event. What is behind it is compared with a replay.
const evaluatorEvents = 50_000

// evaluated are the rows that the view's evaluator computes from events.
func evaluated(v *View, events []Event) rowSource {
	return func(each func(s *Schema, values []any) error) error {
		rows := evaluate(v, events)
		for _, s := range v.Tables {
			values := make([]any, len(s.Columns))
			for _, row := range rows[s.Name] {
				for i, c := range s.Columns {
					values[i] = row[c.Name]
				}
				if err := each(s, values); err != nil {
					return err
				}
			}
		}
		return nil
	}
}

// Difference is one row that two evaluations of a view do not agree on.
type Difference struct {
	Table     string
	Key       string // "column=value …"
	Got, Want string // columns that differ; "" where there is no such row
}

func (d Difference) String() string {
	switch {
	case d.Got == "":
		return fmt.Sprintf("%s: row %s is missing", d.Table, d.Key)
	case d.Want == "":
		return fmt.Sprintf("%s: row %s is unexpected", d.Table, d.Key)
	}
	return fmt.Sprintf("%s: row %s has %s, expected %s", d.Table, d.Key, d.Got, d.Want)
}

// Compare lists where two evaluations of a view differ, by table and key.
func Compare(v *View, got, want map[string][]Row) []Difference {
	var out []Difference
	for _, s := range v.Tables {
		g, w := s.byKey(got[s.Name]), s.byKey(want[s.Name])
		for _, key := range slices.Sorted(maps.Keys(g)) {
			if w[key] == nil {
				out = append(out, Difference{s.Name, key, s.text(g[key], s.names()), ""})
				continue
			}
			var differ []string
			for _, c := range s.names() {
				if plain(g[key][c]) != plain(w[key][c]) {
					differ = append(differ, c)
				}
			}
			if len(differ) > 0 {
				out = append(out, Difference{s.Name, key, s.text(g[key], differ), s.text(w[key], differ)})
			}
		}
		for _, key := range slices.Sorted(maps.Keys(w)) {
			if g[key] == nil {
				out = append(out, Difference{s.Name, key, "", s.text(w[key], s.names())})
			}
		}
	}
	slices.SortStableFunc(out, func(a, b Difference) int { return cmp.Compare(a.Table, b.Table) })
	return out
}

// plain is a value as a column holds it.
func plain(v any) any {
	if text, ok := v.(string); ok {
		return storable(text)
	}
	return v
}

func (s *Schema) byKey(rows []Row) map[string]Row {
	out := make(map[string]Row, len(rows))
	for _, r := range rows {
		out[s.text(r, s.Key)] = r
	}
	return out
}

func (s *Schema) text(r Row, columns []string) string {
	parts := make([]string, len(columns))
	for i, c := range columns {
		parts[i] = fmt.Sprintf("%s=%#v", c, plain(r[c]))
	}
	return strings.Join(parts, " ")
}
