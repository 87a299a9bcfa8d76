package audit

import (
	"bytes"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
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

// promiseEvents reads those events.
func (s *Handlers) promiseEvents(ctx context.Context, stream string, record *records.Story) (all []eventstore.Recorded, err error) {
	revisions, err := s.promiseRevisions(ctx, record)
	if err != nil {
		return nil, err
	}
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
