package projections

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
)

// checkBuilds compares generations at the same position with their evaluators, one at a time.
func (r *Runner) checkBuilds(ctx context.Context, group []*track) error {
	events, err := r.readForEvaluators(ctx, group)
	if err != nil {
		return fmt.Errorf("read the events to check: %w", err)
	}
	for _, t := range group {
		if t.view.Simple == nil {
			continue
		}
		if err := r.checkBuild(ctx, t, events); err != nil {
			return err
		}
	}
	return nil
}

// readForEvaluators reads the group's events again, so that the evaluators share nothing with the writers.
func (r *Runner) readForEvaluators(ctx context.Context, group []*track) (events []Event, _ error) {
	var types []string
	for _, t := range group {
		types = append(types, t.view.Types...)
	}
	for stored, err := range r.store.ReadAll(ctx, 0, eventstore.Filter{Types: types}, 0) {
		if err != nil {
			return nil, err
		}
		if stored.Position > group[0].generation.position {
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

func (r *Runner) checkBuild(ctx context.Context, t *track, events []Event) error {
	expected := func(each func(*Schema, []any) error) error {
		simple := t.view.Simple()
		for _, e := range events {
			if slices.Contains(t.view.Types, e.Type) {
				simple.Add(e)
			}
		}
		return evaluatorRows(t.view, simple)(each)
	}
	return r.db.look(ctx, func(rd *Reader) error {
		got := rd.rows(t.view, func(s *Schema) string { return "(" + s.query(t.generation.number, rd.d) + ") AS built" })
		d := newDigester(t.view)
		was, err := d.of(got)
		if err != nil {
			return fmt.Errorf("read the new rows back: %w", err)
		}
		differences, err := d.differ(got, expected, was)
		if err != nil {
			return err
		}
		if len(differences) > 0 {
			return fmt.Errorf("the rebuilt rows failed verification; first difference: %s", differences[0])
		}
		return nil
	})
}
