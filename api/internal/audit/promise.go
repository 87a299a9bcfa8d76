package audit

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/promise"
	"github.com/amends-ledger/amends/projections/records"
)

// promiseRevisions lists the events of all payouts of a record's promise, ascending. It returns nil for a
// refused request.
func (s *Handlers) promiseRevisions(ctx context.Context, record *records.Story) (revisions []int64, err error) {
	if record.Status == string(domain.Refused) {
		return nil, nil
	}
	var payouts []domain.PromisePayout
	err = s.Ledger.ViewPayouts(ctx, record.Merchant, []string{record.Payout}, func(m *domain.Merchant) {
		if p := m.Payouts[record.Payout]; p != nil {
			payouts = m.PromiseOf(p).Summary(m.At).Payouts
		}
	})
	if err != nil {
		return nil, err
	}
	if len(payouts) > 1 { // the ledger may be ahead of the view
		if err := s.WaitForTail(ctx, records.Name); err != nil {
			return nil, err
		}
	}
	for _, p := range payouts {
		member, err := s.Story(ctx, record.Merchant, p.No)
		if err != nil {
			return nil, err
		}
		own, err := s.revisionsOf(ctx, &member)
		if err != nil {
			return nil, err
		}
		revisions = append(revisions, own...)
	}
	slices.Sort(revisions)
	return revisions, nil
}

// followUpRevisions lists the events of the promises that the cases about a record's promise have led to.
// own are the events of that promise, or of the refused request.
func (s *Handlers) followUpRevisions(ctx context.Context, stream string, record *records.Story, own []eventstore.Recorded) (revisions []int64, err error) {
	if !slices.ContainsFunc(own, func(e eventstore.Recorded) bool { return e.Type == disputeOpened }) {
		return nil, nil
	}
	var disputed []string
	for i := range own {
		disputed = append(disputed, promise.PayoutOf(&own[i]))
	}
	requests, err := s.requestsOnOrder(ctx, stream, record)
	if err != nil {
		return nil, err
	}
	for _, no := range promise.FollowUps(disputed, merged(own, requests)) {
		followUp, err := s.Story(ctx, record.Merchant, no)
		if err != nil {
			return nil, err
		}
		more, err := s.promiseRevisions(ctx, &followUp)
		if err != nil {
			return nil, err
		}
		revisions = append(revisions, more...)
	}
	slices.Sort(revisions)
	return slices.Compact(revisions), nil
}

var disputeOpened = domain.TypeName(domain.DisputeOpened{})

// requestsOnOrder reads the accepted requests on a record's order.
func (s *Handlers) requestsOnOrder(ctx context.Context, stream string, record *records.Story) ([]eventstore.Recorded, error) {
	if record.OrderNo == "" {
		return nil, nil
	}
	var accepted []string
	_, err := records.EachBrief(ctx, s.Views, records.Filter{Merchant: record.Merchant, Order: record.OrderNo}, func(r records.Record) error {
		if r.Status != string(domain.Refused) {
			accepted = append(accepted, r.Payout)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	var revisions []int64
	for _, no := range accepted {
		other, err := s.Story(ctx, record.Merchant, no)
		if err != nil {
			return nil, err
		}
		revisions = append(revisions, other.Steps[0].Revision)
	}
	return s.eventsAt(ctx, stream, revisions)
}

// related is what a story needs beside the payout's own events.
type related struct {
	promise, followUps []int64 // revisions
	events             []eventstore.Recorded
}

// relatedTo takes the revisions of the record's own events.
func (s *Handlers) relatedTo(ctx context.Context, stream string, record *records.Story, own []int64) (r related, err error) {
	if r.promise, err = s.promiseRevisions(ctx, record); err != nil {
		return r, err
	}
	if r.promise != nil {
		own = r.promise
	}
	if r.events, err = s.eventsAt(ctx, stream, own); err != nil {
		return r, err
	}
	if r.followUps, err = s.followUpRevisions(ctx, stream, record, r.events); err != nil {
		return r, err
	}
	more, err := s.eventsAt(ctx, stream, r.followUps)
	r.events = merged(r.events, more)
	return r, err
}

func (s *Handlers) eventsAt(ctx context.Context, stream string, revisions []int64) (all []eventstore.Recorded, err error) {
	for _, revision := range revisions {
		for e, err := range s.Store.ReadStream(ctx, stream, revision, eventstore.ReadOptions{Limit: 1}) {
			if err != nil {
				return nil, err
			}
			e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
			all = append(all, e)
		}
	}
	return all, nil
}

// merged has each event once, in order.
func merged(a, b []eventstore.Recorded) []eventstore.Recorded {
	all := slices.Concat(a, b)
	slices.SortFunc(all, func(a, b eventstore.Recorded) int { return cmp.Compare(a.Revision, b.Revision) })
	return slices.CompactFunc(all, func(a, b eventstore.Recorded) bool { return a.Revision == b.Revision })
}
