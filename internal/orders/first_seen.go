package orders

import (
	"context"
	"fmt"
	"time"
)

func (r *record) undated() bool { return r.PlacedAt.IsZero() && r.CompletedAt.IsZero() }

// noteSeen reports whether it changed the order, which may be nil.
func (r *record) noteSeen(now time.Time) bool {
	if r == nil || !r.undated() || !r.FirstSeen.IsZero() {
		return false
	}
	r.FirstSeen = now.UTC().Truncate(time.Second)
	return true
}

// NoteSeen sets Found.FirstSeen of undated orders that lack it, because an earlier release stored them.
func (f *File) NoteSeen(ctx context.Context, of []Found, now time.Time) error {
	if err := f.kept.rewrite(ctx, of, func(r *record) bool { return r.noteSeen(now) }); err != nil {
		return fmt.Errorf("note when orders were first seen: %w", err)
	}
	return nil
}
