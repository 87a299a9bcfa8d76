package webhooks

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// An endpoint for all merchants has the merchant "". It sends nothing itself, but has one lane for
// each merchant: a hook with the ID ENDPOINT/MERCHANT, which stores only a place in that merchant's
// stream. So merchants do not wait for each other, and restores, migrations and other nodes treat a
// lane like any hook. A lane has the merchant "" too, which keeps it from that merchant's owner.

// lanesAtOnce leaves most delivery slots to the merchants' own endpoints.
const lanesAtOnce = atOnce / 4

// endpointID is the ID of the endpoint that a hook sends to.
func endpointID(hookID string) string {
	id, _, _ := strings.Cut(hookID, "/")
	return id
}

func (h *hook) isLane() bool   { return endpointID(h.id) != h.id }
func (h *hook) hasLanes() bool { return h.merchant == "" && !h.isLane() }

// source is the merchant whose events a hook sends.
func (h *hook) source() string {
	if _, merchant, ok := strings.Cut(h.id, "/"); ok {
		return merchant
	}
	return h.merchant
}

// endpoints returns those of a merchant, or with "" those for all merchants. It needs s.mu.
func (s *Sender) endpoints(merchant string) []*hook {
	return slices.DeleteFunc(slices.Clone(s.streams[domain.MerchantStream(merchant)]), (*hook).isLane)
}

func (s *Sender) lanes(endpoint *hook) (all []*hook) {
	if !endpoint.hasLanes() {
		return nil
	}
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, h := range s.hooks {
		if h != endpoint && endpointID(h.id) == endpoint.id {
			all = append(all, h)
		}
	}
	return all
}

// jobOf gives a lane the settings of its endpoint. It reports false if that is stopped or removed.
func (s *Sender) jobOf(h *hook) (job, bool) {
	own := h.now()
	if !h.isLane() {
		return own, true
	}
	endpoint, err := s.find("", endpointID(h.id))
	if err != nil {
		return own, false
	}
	j := endpoint.now()
	active := j.place.Ended == ""
	j.place, j.epoch = own.place, own.epoch
	return j, active
}

// status describes an endpoint, with the worst state of its lanes.
func (s *Sender) status(endpoint *hook) Webhook {
	w, severity := endpoint.tell(), []State{Active, Retrying, Gone, Stopped}
	for _, h := range s.lanes(endpoint) {
		lane := h.tell()
		if w.Aside += lane.Aside; slices.Index(severity, lane.State) > slices.Index(severity, w.State) {
			w.State, w.Why, w.RetryAt = lane.State, "merchant "+h.source()+": "+lane.Why, lane.RetryAt
		}
	}
	return w
}

func (s *Sender) eachMerchant(ctx context.Context, do func(merchant string) error) error {
	for e, err := range s.o.Store.ReadAll(ctx, 0, eventstore.Filter{Types: eventtypes.Of(domain.MerchantRegistered{})}, 0) {
		if err != nil {
			return err
		}
		merchant, _ := domain.MerchantOfStream(e.Stream)
		if err := do(merchant); err != nil {
			return err
		}
	}
	return nil
}

func newLane(endpoint *hook, merchant string) *hook {
	id := endpoint.id + "/" + merchant
	// The tables require a unique address and a secret. Neither is used.
	return &hook{id: id, created: endpoint.created, address: id, secrets: secrets{now: []byte{0}}}
}

// ensureLane gives a merchant that is newer than the endpoint a lane from its first event.
func (s *Sender) ensureLane(ctx context.Context, endpoint *hook, merchant string) error {
	missing := func() bool {
		s.mu.RLock()
		defer s.mu.RUnlock()
		return s.hooks[endpoint.id] != nil && s.hooks[endpoint.id+"/"+merchant] == nil
	}
	if !missing() {
		return nil
	}
	s.turn.Lock()
	defer s.turn.Unlock()
	if !missing() {
		return nil
	}
	return s.store(ctx, newLane(endpoint, merchant))
}

// rouseLanes is the step of an endpoint for all merchants.
func (s *Sender) rouseLanes(ctx context.Context, endpoint *hook) error {
	err := s.eachMerchant(ctx, func(merchant string) error { return s.ensureLane(ctx, endpoint, merchant) })
	for _, h := range s.lanes(endpoint) {
		s.rouse(h)
	}
	return err
}

// resumeLanes lets an endpoint's lanes retry at once, from a position if there is one.
func (s *Sender) resumeLanes(ctx context.Context, w Webhook, from *eventstore.Position) error {
	s.turn.Lock()
	defer s.turn.Unlock()
	for _, h := range s.lanes(&hook{id: w.ID, merchant: w.Merchant}) {
		if lane := h.tell(); from == nil && lane.State == Active && lane.Aside == 0 {
			continue
		}
		resume, err := s.resumption(ctx, h.source(), from)
		if err == nil {
			_, err = s.changeOnce(ctx, h, resume)
		}
		if err != nil {
			return fmt.Errorf("resume webhook %s: %w", h.id, err)
		}
	}
	return nil
}

// dropLanes needs the turn. A lane that a crash leaves behind sends nothing.
func (s *Sender) dropLanes(ctx context.Context, endpoint *hook) {
	for _, h := range s.lanes(endpoint) {
		if err := s.drop(context.WithoutCancel(ctx), h); err != nil && !errors.Is(err, ErrUnknown) {
			s.o.Log.Warn("webhooks: cannot delete the progress of a removed endpoint", "error", err)
			return
		}
	}
}
