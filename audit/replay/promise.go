package replay

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

// Promise is the compensation that a payout belongs to.
type Promise struct {
	domain.PromiseSummary
	// Events are what the story's steps lack: those of the other payouts, and corrections of recoveries.
	Events []PromiseEvent `json:"events,omitempty"`
	Breaks []Break        `json:"breaks,omitempty"` // of the other payouts
}

// PromiseEvent is a Step without figures.
type PromiseEvent struct {
	Payout      string          `json:"payout_no"`
	Revision    int64           `json:"revision"`
	Event       string          `json:"event_id"`
	Type        string          `json:"type"`
	Version     int             `json:"version"`
	By          string          `json:"by"`
	Via         string          `json:"via,omitempty"`
	Person      string          `json:"person,omitempty"`
	EffectiveAt time.Time       `json:"effective_at"`
	RecordedAt  time.Time       `json:"recorded_at"`
	Said        json.RawMessage `json:"said"`
}

var (
	settledType  = domain.TypeName(domain.DisputeSettled{})
	replacedType = domain.TypeName(domain.PayoutReplaced{})
)

func callsMistake(rec eventstore.Recorded) bool {
	var e domain.PayoutReplaced
	return rec.Type == replacedType && json.Unmarshal(rec.Data, &e) == nil && e.Mistake
}

func recordsArrival(rec eventstore.Recorded) bool {
	var e domain.UnpaidClosed
	return rec.Type == closedType && json.Unmarshal(rec.Data, &e) == nil && e.Arrived
}

// AddPromise derives the story's promise from the events of all its payouts, in order. They need no
// opening state, and may have gaps. A refused request has no promise.
func (s *Story) AddPromise(events []eventstore.Recorded) error {
	summary, err := promise.Fold(s.Payout, events)
	if errors.Is(err, promise.ErrNoPromise) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrEvents, err)
	}
	s.Promise, s.Form = &Promise{PromiseSummary: summary}, max(s.Form, FormPromise)
	settles := func(rec eventstore.Recorded) bool { return rec.Type == settledType }
	if summary.Due.Minor > 0 || slices.ContainsFunc(events, settles) {
		s.Form = max(s.Form, FormCorrection)
	}
	if slices.ContainsFunc(events, callsMistake) || slices.ContainsFunc(events, recordsArrival) {
		s.Form = max(s.Form, FormPurchase)
	}
	for i := range events {
		if err := s.Promise.add(&events[i], s.Payout); err != nil {
			return err
		}
	}
	for _, p := range summary.Payouts {
		if p.No != s.Payout && p.Result == domain.ResultReceived && p.Repaid != p.Money {
			s.PaidBy = p.No
		}
	}
	return nil
}

func (p *Promise) add(rec *eventstore.Recorded, own string) error {
	no := promise.PayoutOf(rec)
	isMember := slices.ContainsFunc(p.Payouts, func(member domain.PromisePayout) bool { return member.No == no })
	if !isMember || !promise.Concerns(rec.Type) || names(rec, own) {
		return nil
	}
	e, meta, err := decode(rec)
	if err != nil {
		return err
	}
	if isBreak(rec) {
		p.Breaks = withBreak(p.Breaks, e, meta)
		return nil
	}
	p.Events = append(p.Events, PromiseEvent{
		Payout: no, Revision: rec.Revision, Event: rec.ID.String(), Type: rec.Type, Version: rec.Version,
		By: meta.Actor.String(), Via: meta.Via, Person: meta.Person,
		EffectiveAt: meta.EffectiveAt.UTC(), RecordedAt: rec.RecordedAt.UTC(), Said: slices.Clone(rec.Data),
	})
	return nil
}

// notePromise adds what the promise's further events say about the payout. p may be nil.
func (c *Conclusion) notePromise(p *Promise) {
	if p == nil {
		return
	}
	c.Promise = &p.PromiseSummary
	for _, e := range p.Events {
		event, _ := domain.Decode(e.Type, e.Version, e.Said) // nil for an event of a later release
		debit, isDebit := event.(domain.WalletDebited)
		i := slices.IndexFunc(c.Disputes, func(d Dispute) bool { return d.ID == debit.Reference })
		if isDebit && i >= 0 {
			c.Disputes[i].Corrected = &debit.Money
		}
	}
}
