package webhooks

import (
	"context"
	"fmt"
	"math"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Replay sends a merchant's events again from a position of the log on, in their order. Without
// one it goes on where the webhook is, at once, also where it has ended.
func (s *Sender) Replay(ctx context.Context, merchant, id string, from *eventstore.Position) (Webhook, error) {
	resume, err := s.resumption(ctx, merchant, from)
	if err != nil {
		return Webhook{}, fmt.Errorf("replay webhook %s: %w", id, err)
	}
	w, err := s.change(ctx, merchant, id, resume)
	if err != nil {
		return Webhook{}, err
	}
	return w, s.resumeLanes(ctx, w, from)
}

// resumption is the change that makes a hook send at once, from a position if there is one.
func (s *Sender) resumption(ctx context.Context, merchant string, from *eventstore.Position) (_ func(*hook), err error) {
	revision := int64(math.MaxInt64)
	if from != nil && merchant != "" {
		revision, err = s.revisionAt(ctx, domain.MerchantStream(merchant), *from)
	}
	return func(h *hook) {
		h.place.from(min(revision, h.place.Next)) // what was not sent yet is not left out
		h.place.now(s.o.Clock.Now())
		h.epoch++
	}, err
}

// revisionAt is the revision of a stream's first event that is at a position or behind it.
func (s *Sender) revisionAt(ctx context.Context, stream string, position eventstore.Position) (int64, error) {
	head, err := s.o.Store.Head(ctx, stream)
	if err != nil {
		return 0, err
	}
	low, high := int64(0), head+1
	for low < high { // positions grow with revisions
		middle := low + (high-low)/2
		var at eventstore.Position
		for e, err := range s.o.Store.ReadStream(ctx, stream, middle, eventstore.ReadOptions{Limit: 1}) {
			if err != nil {
				return 0, err
			}
			at = e.Position
		}
		if at < position {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low, nil
}
