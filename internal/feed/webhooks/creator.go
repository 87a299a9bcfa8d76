package webhooks

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

// creatorsEvery is how soon a webhook without events shows that it is stopped. Each batch of deliveries checks for itself.
const creatorsEvery = 2 * time.Second

const whyAbandoned = "whoever chose its address has no access left: replay the endpoint if it is still wanted"

// abandoned reports whether an endpoint's creator has no access left. The operator has chosen the address for claim links.
func (s *Sender) abandoned(ctx context.Context, merchant string, j *job) (bool, error) {
	if s.o.AccessEnded == nil || j.place.Creator == "" || s.DeliversLinks(j.address) {
		return false, nil
	}
	ended, err := s.o.AccessEnded(ctx, j.place.Creator, merchant)
	if err != nil {
		return false, fmt.Errorf("check the creator of webhook %s: %w", j.id, err)
	}
	return ended, nil
}

// stopIfAbandoned keeps the endpoint and its place, so that a replay loses no event. It reports whether nothing may be sent.
func (s *Sender) stopIfAbandoned(ctx context.Context, merchant, id string) (bool, error) {
	h, err := s.find(merchant, id)
	if errors.Is(err, ErrUnknown) {
		return true, nil
	}
	j := h.now()
	if j.place.Ended != "" {
		return true, nil
	}
	if abandoned, err := s.abandoned(ctx, merchant, &j); !abandoned {
		return false, err
	}
	s.o.Log.Warn("webhooks: endpoint stopped, because its creator has no access left", "webhook", id, "merchant", merchant)
	_, err = s.change(ctx, merchant, id, func(h *hook) {
		if h.place.Creator == j.place.Creator { // unless somebody has just adopted it
			h.place.Ended, h.place.Why = Stopped, whyAbandoned
			h.epoch++
		}
	})
	return true, err
}

func (s *Sender) watchCreators(ctx context.Context) {
	if s.o.AccessEnded == nil {
		return
	}
	for range clock.Ticks(ctx, creatorsEvery) {
		s.mu.RLock()
		endpoints := s.allEndpoints()
		s.mu.RUnlock()
		for _, h := range endpoints {
			if _, err := s.stopIfAbandoned(ctx, h.merchant, h.id); err != nil {
				break // it holds deliveries too, which log it
			}
		}
	}
}

// Adopt gives a webhook a new Wanted.Creator if its own has no access left. Call it before Replay, or the webhook
// stops again.
func (s *Sender) Adopt(ctx context.Context, merchant, id, creator string) error {
	s.look(merchant)
	h, err := s.find(merchant, id)
	if err != nil {
		return err
	}
	if abandoned, err := s.abandoned(ctx, merchant, new(h.now())); !abandoned {
		return err
	}
	_, err = s.change(ctx, merchant, id, func(h *hook) {
		h.place.Creator = creator
		h.epoch++
	})
	return err
}

// NameCreators gives a Wanted.Creator to each webhook that has none, as those of releases before 0.12.0 do.
// creatorOf returns "" for one that depends on nobody.
func (s *Sender) NameCreators(ctx context.Context, creatorOf func(ctx context.Context, merchant, id string) (string, error)) error {
	s.mu.RLock()
	endpoints := s.allEndpoints()
	s.mu.RUnlock()
	for _, h := range endpoints {
		if h.now().place.Creator != "" {
			continue
		}
		creator, err := creatorOf(ctx, h.merchant, h.id)
		if err == nil && creator != "" {
			_, err = s.change(ctx, h.merchant, h.id, func(h *hook) { h.place.Creator = cmp.Or(h.place.Creator, creator) })
		}
		if err != nil && !errors.Is(err, ErrUnknown) {
			return fmt.Errorf("find the creator of webhook %s: %w", h.id, err)
		}
	}
	return nil
}
