package webhooks

import (
	"bytes"
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
)

const (
	// batchEvents and batchBytes bound what is read for a webhook at a time: with atOnce they
	// bound the memory of all.
	batchEvents, batchBytes = 16, 128 << 10
	// lookedAt is how many events are passed over at a time that nobody wants.
	lookedAt = 1_000
	// longestBatch is when a slow receiver gives its place to the next.
	longestBatch = 2 * time.Second
	// faultFirst and faultMax bound the pause after a fault of the log or the file.
	faultFirst, faultMax = time.Second, time.Minute
	// faultPause is that of one webhook, whose merchant's events can't be read.
	faultPause = 10 * time.Second
)

// Run sends until ctx ends or the log closes. No fault of a receiver, or of the file of
// webhooks, ends it.
func (s *Sender) Run(ctx context.Context) error {
	if err := s.awaitFirst(ctx); err != nil {
		return err
	}
	life, end := context.WithCancel(ctx)
	s.mu.Lock()
	s.life = life
	s.mu.Unlock()
	s.work.Go(func() { s.watch(life) })
	s.work.Go(func() { s.watchCreators(life) })
	defer func() {
		end()
		s.mu.Lock()
		s.life = nil
		s.mu.Unlock()
		s.work.Wait()
	}()
	return consumer.Runner{
		Name: "webhooks", First: faultFirst, Max: faultMax, ResetAfter: faultMax,
		Failed: func(err error) {
			s.o.Log.Warn("webhooks: delivery interrupted; will resume from the log", "error", err)
		},
	}.Run(ctx, s.follow)
}

// follow rouses webhooks when something happens to their merchants.
func (s *Sender) follow(ctx context.Context) error {
	tail, err := s.o.Store.Tail(ctx)
	if err != nil {
		return err
	}
	s.mu.RLock()
	var all []*hook
	for _, h := range s.hooks {
		all = append(all, h)
	}
	s.mu.RUnlock()
	for _, h := range all { // what came before the tail; what comes behind it is told below
		if err := s.within(ctx, h); err != nil {
			return err
		}
	}
	for _, h := range all {
		s.rouse(h)
	}
	return s.o.Store.Subscribe(ctx, tail, eventstore.Filter{StreamPrefix: domain.MerchantStream("")}, func(_ context.Context, n eventstore.Notice) error {
		if n.Kind != eventstore.EventNotice {
			return nil
		}
		merchant, _ := domain.MerchantOfStream(n.Event.Stream)
		s.mu.RLock()
		forAll := s.endpoints("")
		s.mu.RUnlock()
		for _, endpoint := range forAll {
			if err := s.ensureLane(ctx, endpoint, merchant); err != nil {
				return err
			}
		}
		s.mu.RLock()
		hooks := s.streams[n.Event.Stream]
		s.mu.RUnlock()
		for _, h := range hooks {
			if j, _ := s.jobOf(h); j.wants(n.Event.Type) || !h.passes(&n.Event) {
				s.rouse(h)
			}
		}
		return nil
	})
}

// within takes a webhook back that is behind the end of its stream: the ledger was restored
// from a backup, and what happens now has revisions that were there before.
func (s *Sender) within(ctx context.Context, h *hook) error {
	if h.hasLanes() {
		return nil
	}
	head, err := s.o.Store.Head(ctx, h.stream)
	if err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.place.Next > head+1 {
		h.place.from(head + 1)
		h.epoch++
	}
	return nil
}

// passes moves an idle webhook on behind an event that it does not want.
func (h *hook) passes(e *eventstore.Recorded) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.working || h.place.Next != e.Revision || h.place.Tries > 0 || h.place.Ended != "" || e.Revision-h.saved >= lookedAt {
		return false
	}
	h.place.Next++
	return true
}

// rouse sees to it that somebody looks whether a webhook has something to send.
func (s *Sender) rouse(h *hook) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.life == nil || s.life.Err() != nil {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.working {
		h.news = true
		return
	}
	if _, ready, wait := h.place.turn(s.o.Clock.Now()); h.removed || !ready {
		s.wake(h, wait)
		return
	}
	h.working, h.news = true, false
	life := s.life
	s.work.Go(func() { s.serve(life, h) })
}

// wake rouses a webhook after a while. It needs its lock.
func (s *Sender) wake(h *hook, wait time.Duration) {
	if h.alarm != nil {
		h.alarm.Stop()
	}
	if wait > 0 && !h.removed {
		h.alarm = time.AfterFunc(clock.Recheck(s.o.Clock, wait), func() { s.rouse(h) })
	}
}

// serve sends what a webhook has to send now.
func (s *Sender) serve(ctx context.Context, h *hook) {
	for {
		more, err := s.step(ctx, h)
		h.mu.Lock()
		switch {
		case ctx.Err() != nil || h.removed:
			h.working = false
			h.mu.Unlock()
			return
		case err != nil:
			s.o.Log.Warn("webhooks: cannot read events; retrying", "webhook", h.id, "error", err)
			h.working = false
			s.wake(h, faultPause)
			h.mu.Unlock()
			return
		case !more && !h.news:
			h.working = false
			_, _, wait := h.place.turn(s.o.Clock.Now())
			s.wake(h, wait)
			h.mu.Unlock()
			return
		}
		h.news = false
		h.mu.Unlock()
	}
}

// step sends the next few events of a webhook, and tells whether there may be more to do at
// once.
func (s *Sender) step(ctx context.Context, h *hook) (more bool, err error) {
	if h.hasLanes() {
		return false, s.rouseLanes(ctx, h)
	}
	if h.isLane() {
		s.laneSlots <- struct{}{} // its holders return when ctx ends
		defer func() { <-s.laneSlots }()
	}
	j, active := s.jobOf(h)
	which, ready, _ := j.place.turn(s.o.Clock.Now())
	if !ready || !active {
		return false, nil
	}
	select {
	case s.slots <- struct{}{}:
		defer func() { <-s.slots }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	events, next, err := s.read(ctx, h.stream, &j, which)
	if err != nil {
		return false, err
	}
	if len(events) > 0 { // after reading, so that no event from after a revocation passes
		if stopped, err := s.stopIfAbandoned(ctx, h.merchant, endpointID(h.id)); stopped || err != nil {
			return false, err
		}
	}
	began, ended := time.Now(), false
	var made []Delivery
	for i := 0; i < len(events) && !ended; i++ {
		e := &events[i]
		d := s.deliver(ctx, h, &j, which, e)
		if d.Error != "" && ctx.Err() != nil {
			break // we ended it, and nobody knows what became of it: it is sent again
		}
		made = append(made, d)
		ended = d.Error != "" || which >= 0 || time.Since(began) > longestBatch
	}
	if which < 0 && !ended && ctx.Err() == nil {
		more = next > j.place.Next || len(events) > 0
		j.place.Next = max(j.place.Next, next)
	}
	s.settle(context.WithoutCancel(ctx), h, &j, made)
	return more || ended, nil
}

// read reads the events whose turn it is, and tells the revision behind all that it looked at.
func (s *Sender) read(ctx context.Context, stream string, j *job, which int) (events []eventstore.Recorded, next int64, err error) {
	from, limit := j.place.Next, lookedAt
	if which >= 0 {
		from, limit = j.place.Aside[which].Revision, 1
	}
	next = from
	size := 0
	for e, err := range s.o.Store.ReadStream(ctx, stream, from, eventstore.ReadOptions{Limit: limit}) {
		if err != nil {
			return nil, 0, fmt.Errorf("read %s: %w", stream, err)
		}
		if which >= 0 || j.wants(e.Type) {
			if len(events) == batchEvents || size > batchBytes {
				break
			}
			size += len(e.Data) + len(e.Meta)
			e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
			events = append(events, e)
		}
		next = e.Revision + 1
	}
	return events, next, nil
}

// deliver sends an event once, and moves the job's place.
func (s *Sender) deliver(ctx context.Context, h *hook, j *job, which int, e *eventstore.Recorded) Delivery {
	d := Delivery{Event: e.ID.String(), Type: e.Type, Position: e.Position, Revision: e.Revision, At: s.o.Clock.Now().UTC(), Try: j.place.Tries + 1}
	if which >= 0 {
		d.Try = j.place.Aside[which].Tries + 1
	}
	var r result
	body, err := s.encode(ctx, j.address, h.source(), e)
	if err != nil {
		r = result{status: 500, err: err.Error()} // others go on
	} else {
		r, d.Took = s.post(ctx, *j, d.Event, e.Position, body)
	}
	d.Status, d.Error = r.status, r.err
	if r.err == "" {
		j.place.took(which, e.Revision, s.o.Clock.Now())
		return d
	}
	if ctx.Err() != nil {
		return d
	}
	j.place.failed(h.id, which, e.Revision, &r, s.o.Clock.Now())
	if j.place.Ended != "" {
		s.o.Log.Warn("webhooks: endpoint disabled", "webhook", h.id, "merchant", h.source(), "state", j.place.Ended, "error", r.err)
	}
	return d
}

// settle keeps what became of deliveries. A place that somebody has set meanwhile stays. Where
// the file can't be written the process goes on by what it knows: only its end would send
// something again.
func (s *Sender) settle(ctx context.Context, h *hook, j *job, made []Delivery) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.removed {
		return
	}
	at := &j.place
	at.Creator, at.Renewals = h.place.Creator, h.place.Renewals // they change without a new epoch
	if h.epoch == j.epoch {
		h.place = *at
	} else {
		at = nil
	}
	if len(made) == 0 && (at == nil || at.Next-h.saved < lookedAt) { // what was passed over is soon passed over again
		return
	}
	if err := s.table.note(ctx, h.id, h.version, at, made); err != nil {
		s.o.Log.Warn("webhooks: cannot save delivery progress; events may be redelivered after a restart", "webhook", h.id, "error", err)
	} else if at != nil {
		h.saved = at.Next
	}
}
