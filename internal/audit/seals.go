package audit

import (
	"context"
	"encoding/hex"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Seals compares the Merkle roots that sealed statements name with the tree: what
// the log said of itself while it grew. It keeps one for each root that was
// named, which is one a day for all merchants.
//
// A statement also names the position at which its root was taken. That is only a
// hint, because a copy of the log on another engine has other positions.
type Seals struct {
	named map[string]seal // by root
	found Findings
}

type seal struct {
	at    eventstore.Position
	place eventstore.Recorded // the first statement that names the root, without its bytes
}

// NewSeals has seen none.
func NewSeals() *Seals { return &Seals{named: map[string]seal{}} }

var typeSealed = domain.TypeName(domain.StatementSealed{})

// Consume takes the next events; it is a Consumer.
func (s *Seals) Consume(events []eventstore.Recorded) error {
	for i := range events {
		e := &events[i]
		if e.Type != typeSealed {
			continue
		}
		body, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			continue // Check reports it
		}
		v := body.(domain.StatementSealed)
		if _, ok := s.named[v.Head]; !ok {
			place := *e
			place.Data, place.Meta = nil, nil
			s.named[v.Head] = seal{eventstore.Position(v.Position), place}
		}
	}
	return nil
}

// Finish compares what was named with a tree of all events that were consumed.
// It returns how many roots there were.
func (s *Seals) Finish(ctx context.Context, t *Tree) (Findings, int, error) {
	elsewhere := map[string]seal{}
	for head, x := range s.named {
		size, err := t.sizeAt(ctx, x.at)
		if err != nil {
			return s.found, 0, err
		}
		root, err := t.Root(ctx, size)
		if err != nil {
			return s.found, 0, err
		}
		if size == 0 || x.at >= x.place.Position || head != hex.EncodeToString(root[:]) {
			elsewhere[head] = x
		}
	}
	if len(elsewhere) > 0 {
		if err := t.eachRoot(ctx, func(root string, last eventstore.Position) bool {
			if x, ok := elsewhere[root]; ok && last < x.place.Position {
				delete(elsewhere, root)
			}
			return len(elsewhere) > 0
		}); err != nil {
			return s.found, 0, err
		}
	}
	for head, x := range elsewhere {
		s.fail(&x.place, fmt.Sprintf("the statement has the root %s at position %d, but the log never had this root before the statement", head, x.at))
	}
	return s.found, len(s.named), nil
}

func (s *Seals) fail(e *eventstore.Recorded, what string) {
	s.found.add(Violation{Invariant: I9, Position: e.Position, Stream: e.Stream, Revision: e.Revision, What: what})
}
