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
	onlyImported := isImported(c.story) && (c.Promise == nil || len(c.Promise.Payouts) == 1)
	if c.Promise != nil && !onlyImported { // that sentence says when the payment was recorded
		sentence = promise.Sentence(promise.Wire(*c.Promise), promise.Wording{
			Lang: string(c.Lang), Zone: c.Zone, ToCustomer: c.ForCustomer, Shop: c.Options.Merchant, Order: c.Order,
		})
	} else {
		sentence = c.Say("replay.summary", "money", string(c.Currency)+" "+c.Amount, "order", c.Order, "state", c.label(explain.State, string(c.State)))
	}
	if isImported(c.story) {
		sentence = c.Say("replay.summary.imported", "sentence", sentence, "at", c.importedAt())
	}
	for _, k := range upheldCases(c.story) {
		kind := c.label(explain.DisputeKind, k.kind)
		switch {
		case k.restPaid != nil:
			sentence = c.Say("replay.summary.rest", "sentence", sentence, "kind", kind, "money", k.restPaid.String(), "no", k.followUp)
		case k.restOwed || c.promiseOmits(k):
			sentence = c.Say("replay.summary.upheld", "sentence", sentence, "kind", kind, "no", k.followUp)
		}
		if k.restOwed {
			sentence = c.Say("replay.summary.rest.owed", "sentence", sentence)
		}
	}
	if slices.ContainsFunc(c.Breaks, c.contradicts) {
		return c.Say("replay.summary.contradicted", "sentence", sentence)
	}
	return sentence
}

// contradicts reports whether a break shows the reader that the provider still disagrees with the ledger.
func (c *concluder) contradicts(b replay.Break) bool {
	if b.Closed != nil || !c.tells(&b) || isSecondPayment(&b) {
		return false
	}
	aboutState := b.Kind == domain.BreakPaidAfterFailed || b.Kind == domain.BreakStateDiffers
	hadEnded := b.State == domain.Failed || b.State == domain.Cancelled || b.State == domain.Expired
	booked := c.State == domain.Paid || c.State == domain.Returned
	agreesNow := aboutState && hadEnded && booked && b.Outcome == domain.LinePaid
	return !agreesNow
}

// upheldCase names its follow-up without an outcome: the story lacks the events of another promise.
type upheldCase struct {
	id, payout, kind, followUp string
	restPaid                   *domain.Money
	restOwed                   bool
}

// upheldCases returns those of all payouts of the promise, in the order of their decisions.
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
				all = append(all, upheldCase{e.Dispute, cmp.Or(step.payout.No, s.Payout), cmp.Or(kind, domain.DisputeOther), e.FollowUp, e.RestPaid, e.RestOwed})
			}
		case domain.DisputeSettled:
			if i := slices.IndexFunc(all, func(k upheldCase) bool { return k.id == e.Dispute }); i >= 0 {
				k := &all[i]
				k.followUp, k.restPaid, k.restOwed = e.FollowUp, cmp.Or(e.RestPaid, k.restPaid), false
			}
		}
	}
	return all
}

// promiseOmits reports whether the promise does not show that a case was upheld: its follow-up is a
// promise of its own, or it has none and the payout still counts as received.
func (c *concluder) promiseOmits(k upheldCase) bool {
	if c.Promise == nil {
		return false
	}
	if k.followUp != "" {
		return !slices.ContainsFunc(c.Promise.Payouts, func(p domain.PromisePayout) bool { return p.No == k.followUp })
	}
	stillReceived := func(p domain.PromisePayout) bool { return p.No == k.payout && p.Result == domain.ResultReceived }
	return k.kind != domain.DisputeOther && slices.ContainsFunc(c.Promise.Payouts, stillReceived)
}

// misdirection gives the ground on which a payout without a case of its own did not reach the customer, or "".
func (c *concluder) misdirection() string {
	for _, s := range c.story.Steps {
		e, _ := domain.Decode(s.Type, s.Version, s.Said) // nil for an event of a later release
		changed, _ := e.(domain.DeliveryChanged)
		if changed.Delivery == domain.DeliveryMisdirected {
			return c.Say("step.DeliveryChanged.misdirected") + " · " + c.time(s.EffectiveAt)
		}
	}
	return ""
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
