package report

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/workflow/promise"
)

// summary is the sentence about the customer. Without a promise, only the payout's status is known.
func (c *concluder) summary() string {
	var sentence string
	if c.Promise != nil {
		sentence = promise.Sentence(promise.Wire(*c.Promise), promise.Wording{
			Lang: string(c.Lang), Zone: c.Zone, ToCustomer: c.ForCustomer, Shop: c.Options.Merchant, Order: c.Order,
		})
	} else {
		sentence = c.Say("replay.summary", "money", string(c.Currency)+" "+c.Amount, "order", c.Order, "state", c.label(explain.State, string(c.State)))
	}
	for _, d := range c.Disputes {
		if upheld := c.upheldBeside(d); upheld != "" {
			sentence = c.Say("replay.summary.upheld", "sentence", sentence, "kind", upheld, "no", d.FollowUp)
		}
	}
	contradicted := slices.ContainsFunc(c.Breaks, func(b replay.Break) bool { return b.Closed == nil && c.tells(&b) && !isSecondPayment(&b) })
	if contradicted {
		return c.Say("replay.summary.contradicted", "sentence", sentence)
	}
	return sentence
}

// upheldBeside names a complaint that was upheld although the promise does not show it: the payout still
// counts as received, or its follow-up is a promise of its own. Otherwise it returns "".
func (c *concluder) upheldBeside(d replay.Dispute) string {
	if c.Promise == nil || d.Outcome != domain.DisputeUpheld || d.Complaints == nil {
		return ""
	}
	kind := cmp.Or(d.Complaints[0].Kind, domain.DisputeOther)
	stillReceived := func(p domain.PromisePayout) bool { return p.No == c.story.Payout && p.Result == domain.ResultReceived }
	isFollowUp := func(p domain.PromisePayout) bool { return p.No == d.FollowUp }
	separate := d.FollowUp != "" && !slices.ContainsFunc(c.Promise.Payouts, isFollowUp)
	unanswered := d.FollowUp == "" && kind != domain.DisputeOther && slices.ContainsFunc(c.Promise.Payouts, stillReceived)
	if !separate && !unanswered {
		return ""
	}
	return c.label(explain.DisputeKind, kind)
}

// payouts lists the payouts of the promise, if there are several.
func (c *concluder) payouts() (all facts) {
	if c.Promise == nil {
		all.add(c.of("replaces"), c.Replaces)
		all.add(c.of("replaced_by"), c.ReplacedBy)
		return all
	}
	if len(c.Promise.Payouts) == 1 {
		return nil
	}
	for _, p := range c.Promise.Payouts {
		name := c.Say("replay.payout.other", "no", p.No)
		if p.No == c.story.Payout {
			name = c.Say("replay.payout.this", "no", p.No)
		}
		all.add(name, p.Money.String()+" · "+c.of("result."+string(p.Result)))
	}
	return all
}

// closings say who decided not to pay the promise, even if an approver has lifted that since.
func (c *concluder) closings() (all facts) {
	for _, s := range stepsOfPromise(c.story) {
		e, _ := domain.Decode(s.Type, s.Version, s.Said) // nil for an event of a later release
		closed, isClosing := e.(domain.UnpaidClosed)
		switch {
		case !isClosing || closed.Instead != "" || closed.Kept:
		case c.ForCustomer: // the staff and their reason are internal
			all.add(c.of("closed"), c.time(s.EffectiveAt))
		default:
			all.add(c.of("closed"), c.act(&replay.Act{By: s.By, Via: s.Via, Person: s.Person, At: s.EffectiveAt, Why: closed.Why}))
		}
	}
	return all
}

// promiseStep is a step of any payout of the promise.
type promiseStep struct {
	replay.Step
	payout domain.PromisePayout // zero for the story's own
}

// stepsOfPromise returns the story's steps with the promise's further events, in order.
func stepsOfPromise(s *replay.Story) (all []promiseStep) {
	for _, step := range s.Steps {
		all = append(all, promiseStep{Step: step})
	}
	whole := cmp.Or(s.Promise, &replay.Promise{})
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
	slices.SortStableFunc(all, func(a, b promiseStep) int { return cmp.Compare(a.Revision, b.Revision) })
	return all
}

// breaksOfPromise returns the breaks of all its payouts, oldest first.
func breaksOfPromise(s *replay.Story) []replay.Break {
	all := slices.Concat(s.Breaks, cmp.Or(s.Promise, &replay.Promise{}).Breaks)
	slices.SortStableFunc(all, func(a, b replay.Break) int { return a.Opened.At.Compare(b.Opened.At) })
	return all
}
