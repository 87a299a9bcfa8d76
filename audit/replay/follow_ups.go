package replay

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

// Rest is what an upheld case about a payout still owes.
type Rest struct {
	Payout  string        `json:"payout_no"`
	Missing *domain.Money `json:"missing,omitempty"` // nil if no complaint named an amount
}

// AddFollowUps derives what the cases about the story's promise have led to. Call it after AddPromise, with
// the same events and those of the follow-ups' promises.
func (s *Story) AddFollowUps(events []eventstore.Recorded) error {
	disputed := []string{s.Payout}
	for _, p := range cmp.Or(s.Promise, &Promise{}).Payouts {
		if p.No != s.Payout {
			disputed = append(disputed, p.No)
		}
	}
	followUps, owed, err := promise.FoldCases(disputed, events)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrEvents, err)
	}
	for _, summary := range followUps {
		p := Promise{PromiseSummary: summary}
		for i := range events {
			if err := p.add(&events[i], s.Payout); err != nil {
				return err
			}
		}
		s.FollowUps = append(s.FollowUps, p)
	}
	for _, rest := range owed {
		told := Rest{Payout: rest.Payout}
		if rest.Missing.Minor > 0 {
			told.Missing = &rest.Missing
		}
		s.Rests = append(s.Rests, told)
	}
	if s.FollowUps != nil || s.Rests != nil {
		s.Form = max(s.Form, FormPurchase)
	}
	return nil
}

// States of a Dispute, as the API has them.
const (
	disputeOpen      = "open"
	disputeResolved  = "resolved"
	disputeUnsettled = "unsettled"
)

// noteFollowUps adds their promises, and the state of each case.
func (c *Conclusion) noteFollowUps(s *Story) {
	c.Rests = s.Rests
	known := slices.Clone(s.FollowUps)
	for _, p := range known {
		c.FollowUps = append(c.FollowUps, p.PromiseSummary)
	}
	if s.Promise != nil {
		known = append(known, *s.Promise)
	}
	for i := range c.Disputes {
		d := &c.Disputes[i]
		latest := c.Disputes[len(c.Disputes)-1] // opening it took over an earlier return
		cameBack, isKnown := returnedSince(known, d.FollowUp, max(d.changed, latest.opened))
		switch {
		case d.Resolved == nil:
			d.State = disputeOpen
		case d.restOwed, cameBack:
			d.State = disputeUnsettled
		case d.FollowUp == "" || isKnown:
			d.State = disputeResolved
		}
	}
}

var (
	returnedType = domain.TypeName(domain.PayoutReturned{})
	closedType   = domain.TypeName(domain.UnpaidClosed{})
	reversedType = domain.TypeName(domain.ReturnReversed{})
)

// returnedSince reports whether a payout has come back after a revision and nobody has dealt with that, and
// whether the promises have the payout.
func returnedSince(promises []Promise, no string, revision int64) (cameBack, isKnown bool) {
	for _, p := range promises {
		for _, e := range p.Events {
			if e.Payout != no {
				continue
			}
			isKnown = true
			if slices.Contains([]string{returnedType, reversedType, replacedType, closedType}, e.Type) {
				cameBack = e.Type == returnedType && e.Revision > revision
			}
		}
	}
	return cameBack, isKnown
}
