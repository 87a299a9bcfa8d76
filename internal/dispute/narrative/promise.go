package narrative

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

// upheldCase is a case as its own events have it.
type upheldCase struct {
	payout, kind string
}

func (k upheldCase) isAboutArrival() bool {
	return k.kind == domain.DisputeNotReceived || k.kind == domain.DisputeWrongPayee
}

// upheldCases returns those of all payouts of the promise, in the order of their decisions. It omits the
// findings that a recorded arrival has taken back.
func upheldCases(s *replay.Story) (all []upheldCase) {
	kinds := map[string]string{}
	for _, step := range stepsOfPromise(s) {
		event, _ := domain.Decode(step.Type, step.Version, step.Said) // nil for an event of a later release
		switch e := event.(type) {
		case domain.DisputeOpened:
			kinds[e.Dispute] = e.Kind
		case domain.DisputeJoined:
			kinds[e.Dispute] = domain.GraverDisputeKind(kinds[e.Dispute], e.Kind)
		case domain.DisputeResolved:
			kind, complained := kinds[e.Dispute]
			if complained && e.Outcome == domain.DisputeUpheld {
				all = append(all, upheldCase{cmp.Or(step.payout.No, s.Payout), cmp.Or(kind, domain.DisputeOther)})
			}
		case domain.UnpaidClosed:
			all = slices.DeleteFunc(all, func(k upheldCase) bool { return e.Arrived && k.payout == e.Payout && k.isAboutArrival() })
		}
	}
	return all
}

// arrival gives the ground on which a payout without a case of its own did not reach the customer, or
// on which a payout did after all, or "".
func (c *concluder) arrival() (ground string) {
	for _, s := range c.story.Steps {
		event, _ := domain.Decode(s.Type, s.Version, s.Said) // nil for an event of a later release
		changed, _ := event.(domain.DeliveryChanged)
		closed, _ := event.(domain.UnpaidClosed)
		switch {
		case changed.Delivery == domain.DeliveryMisdirected:
			ground = c.Say("step.DeliveryChanged.misdirected") + " · " + c.time(s.EffectiveAt)
		case closed.Arrived && c.ForCustomer: // the staff and their evidence are internal
			ground = c.Say("step.UnpaidClosed.arrived") + " · " + c.time(s.EffectiveAt)
		case closed.Arrived:
			ground = c.Say("step.UnpaidClosed.arrived") + " · " + c.act(&replay.Act{By: s.By, Via: s.Via, Person: s.Person, At: s.EffectiveAt, Why: closed.Why})
		}
	}
	return ground
}

// promiseStep is a step of any payout of the promise.
type promiseStep struct {
	replay.Step
	payout domain.PromisePayout // zero for the story's own
}

func (e *promiseStep) isOwn() bool { return e.payout.No == "" }

// stepsOfPromise returns the story's steps with the promise's further events, in order.
func stepsOfPromise(s *replay.Story) []promiseStep {
	return stepsOf(s, []replay.Promise{*cmp.Or(s.Promise, &replay.Promise{})})
}

func stepsOf(s *replay.Story, promises []replay.Promise) (all []promiseStep) {
	for _, step := range s.Steps {
		all = append(all, promiseStep{Step: step})
	}
	for _, whole := range promises {
		for _, e := range whole.Events {
			step := promiseStep{Step: replay.Step{
				Revision: e.Revision, Event: e.Event, Type: e.Type, Version: e.Version, By: e.By, Via: e.Via, Person: e.Person,
				EffectiveAt: e.EffectiveAt, RecordedAt: e.RecordedAt, Said: e.Said,
			}}
			for _, p := range whole.Payouts {
				if p.No == e.Payout && p.No != s.Payout {
					step.payout = p
				}
			}
			all = append(all, step)
		}
	}
	slices.SortStableFunc(all, func(a, b promiseStep) int { return cmp.Compare(a.Revision, b.Revision) })
	return all
}

// breaksOfPromise returns the breaks of all its payouts, oldest first.
func breaksOfPromise(s *replay.Story) []replay.Break {
	all := slices.Concat(s.Breaks, cmp.Or(s.Promise, &replay.Promise{}).Breaks)
	slices.SortStableFunc(all, func(a, b replay.Break) int { return a.Opened.At.Compare(b.Opened.At) })
	return all
}
