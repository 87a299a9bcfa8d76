package replaycheck

import (
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

// compare takes the events that the ledger lists for the payout.
func (s *shop) compare(t *telling, events []types.Event, report Report) {
	differs := func(what string, said, known any) {
		if said != known {
			report(t.source+" differs in "+what, fmt.Sprintf("it says %v, and the ledger %v: %s", said, known, t.lines[0]))
		}
	}
	p := s.payouts[t.story.Payout]
	differs("the status", string(t.conclusion.State), p.Status)
	differs("the requester", t.conclusion.Requested.By, p.RequestedBy)
	differs("having a promise", t.conclusion.Promise != nil, p.Promise != nil)
	promises := slices.Clone(t.conclusion.FollowUps)
	if t.conclusion.Promise != nil {
		promises = append(promises, *t.conclusion.Promise)
	}
	for _, said := range promises {
		known := s.payouts[said.No].Promise
		differs("the standing", string(said.Standing), known.Standing)
		differs("the amount received", wire(said.Received), known.Received)
	}
	for _, rest := range t.conclusion.Rests {
		if listed := s.rests[rest.Payout]; listed != nil && rest.Missing != nil {
			differs("the rest that is owed", wire(*rest.Missing), *listed)
		}
	}
	differs("the number of cases", len(t.conclusion.Disputes), len(s.cases[p.PayoutNo]))
	for _, known := range s.cases[p.PayoutNo] {
		for _, said := range t.conclusion.Disputes {
			if said.ID == known.Dispute {
				differs("a case's state", said.State, known.State)
				differs("a case's outcome", said.Outcome, known.Outcome)
			}
		}
	}
	for _, step := range t.story.Steps {
		for _, e := range events {
			if e.Revision == step.Revision {
				differs("who acted", [3]string{step.By, step.Via, step.Person}, [3]string{e.Actor, e.Via, e.Person})
			}
		}
	}
	differs("the approver", approverIn(&t.conclusion), approverOf(events))
}

func approverIn(c *replay.Conclusion) (by string) {
	for _, d := range c.Decisions {
		if d.Outcome == "approved" {
			by = d.By
		}
	}
	return by
}

func approverOf(events []types.Event) (by string) {
	for _, e := range events {
		if e.Type == domain.TypeName(domain.PayoutApproved{}) {
			by = e.Actor
		}
	}
	return by
}
