package promise

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// FollowUps returns the payouts that the cases about some payouts have led to, oldest first: those that an
// outcome names, and those that were requested on top of one while its case was open or its rest was owed.
// The events are in order, and must include the cases and the requests.
func FollowUps(disputed []string, events []eventstore.Recorded) (all []string) {
	pending := map[string]bool{}
	add := func(no string) {
		if no != "" && !slices.Contains(disputed, no) && !slices.Contains(all, no) {
			all = append(all, no)
		}
	}
	for i := range events {
		rec := &events[i]
		ofDisputed := slices.Contains(disputed, PayoutOf(rec))
		if !ofDisputed && rec.Type != requestedType {
			continue
		}
		event, _ := domain.Decode(rec.Type, rec.Version, rec.Data) // Fold reports what cannot be read
		switch e := event.(type) {
		case domain.DisputeOpened:
			pending[e.Payout] = true
		case domain.DisputeResolved:
			pending[e.Payout] = e.RestOwed
			add(e.FollowUp)
		case domain.DisputeSettled:
			pending[e.Payout] = false
			add(e.FollowUp)
		case domain.PayoutRequested:
			if pending[e.Earlier] || slices.ContainsFunc(domain.Each(e.AdditionalTo), func(no string) bool { return pending[no] }) {
				add(e.Payout)
			}
		}
	}
	return all
}

var requestedType = domain.TypeName(domain.PayoutRequested{})

// Rest is what an upheld case about a payout still owes. Missing is zero if no complaint named an amount.
type Rest struct {
	Payout  string
	Missing domain.Money
}

// FoldCases derives the promises of the follow-ups of some payouts, and the rests that are still owed. The
// events are as for Fold. A follow-up that they lack is left out.
func FoldCases(disputed []string, events []eventstore.Recorded) (followUps []domain.PromiseSummary, owed []Rest, err error) {
	err = replay(events, func(m *domain.Merchant) {
		for _, no := range FollowUps(disputed, events) {
			p := m.Payouts[no]
			if p == nil {
				continue
			}
			summary := m.PromiseOf(p).Summary(m.At)
			if !slices.ContainsFunc(followUps, func(known domain.PromiseSummary) bool { return known.No == summary.No }) {
				followUps = append(followUps, summary)
			}
		}
		for _, no := range disputed {
			if missing, is := m.RestOwed(no); is {
				owed = append(owed, Rest{no, missing})
			}
		}
	})
	return followUps, owed, err
}
