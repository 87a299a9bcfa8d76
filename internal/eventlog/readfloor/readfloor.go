// Package readfloor carries the position that a request has waited for to its queries. The wait
// alone proves nothing about their rows: a view can be emptied for a rebuild right after it, a node
// on standby learns of that late, and a handler may read a view that it did not wait for.
package readfloor

import (
	"context"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
)

type key struct{}

type floor struct {
	mu       sync.Mutex
	position eventstore.Position
}

// With gives a request a floor of 0.
func With(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, new(floor)) }

// Raise makes the request's later queries require a position. Without With, it does nothing.
func Raise(ctx context.Context, position eventstore.Position) {
	f, ok := ctx.Value(key{}).(*floor)
	if !ok {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.position = max(f.position, position)
}

// Of is the position that every view must include for the request to read it.
func Of(ctx context.Context) eventstore.Position {
	f, ok := ctx.Value(key{}).(*floor)
	if !ok {
		return 0
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.position
}
