package projections

import (
	"context"
	"fmt"
)

// checkBuilds compares generations at the same position with their evaluators, one at a time.
func (r *Runner) checkBuilds(ctx context.Context, group []*track) error {
	var views []*View
	for _, t := range group {
		views = append(views, t.view)
	}
	events, err := readForEvaluators(ctx, r.store, views, group[0].generation.position)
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

func (r *Runner) checkBuild(ctx context.Context, t *track, events []Event) error {
	return r.db.look(ctx, func(rd *Reader) error {
		got := rd.rows(t.view, func(s *Schema) string { return "(" + s.query(t.generation.number, rd.d) + ") AS built" })
		d := newDigester(t.view)
		was, err := d.of(got)
		if err != nil {
			return fmt.Errorf("read the new rows back: %w", err)
		}
		differences, err := d.differ(got, evaluated(t.view, events), was)
		if err != nil {
			return err
		}
		if len(differences) > 0 {
			return fmt.Errorf("the rebuilt rows failed verification; first difference: %s", differences[0])
		}
		return nil
	})
}
