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
	sentence = c.withCases(sentence)
	if slices.ContainsFunc(c.Breaks, c.contradicts) {
		return c.Say("replay.summary.contradicted", "sentence", sentence)
	}
	return sentence
}

// withCases adds to the summary what complaints have led to.
func (c *concluder) withCases(sentence string) string {
	cases := upheldCases(c.story)
	for _, k := range cases {
		kind, followUp := c.label(explain.DisputeKind, k.kind), k.followUp
		isOwn := c.Promise != nil && includes(followUp)(*c.Promise)
		if isOwn || slices.ContainsFunc(c.FollowUps, includes(followUp)) { // else the sentence says that it is not covered
			followUp = ""
		}
		if k.restPaid != nil || k.restOwed || c.promiseOmits(k) {
			sentence = c.Say("replay.summary.upheld", "sentence", sentence, "kind", kind, "no", followUp)
		}
	}
	for _, p := range c.FollowUps {
		about := promise.Sentence(promise.Wire(p), promise.Wording{Lang: string(c.Lang), Zone: c.Zone, ToCustomer: c.ForCustomer})
		sentence = c.Say("replay.summary.follow_up", "sentence", sentence, "no", p.No, "about", about)
	}
	for _, k := range cases {
		if k.restOwed {
			sentence = c.Say("replay.summary.rest.owed", "sentence", sentence, "money", c.missing(k.payout))
		}
	}
	return sentence
}

func includes(no string) func(domain.PromiseSummary) bool {
	return func(s domain.PromiseSummary) bool {
		return slices.ContainsFunc(s.Payouts, func(p domain.PromisePayout) bool { return p.No == no })
	}
}

// missing is the amount of a payout's rest, or "" if the story does not have it.
func (c *concluder) missing(payout string) string {
	for _, rest := range c.Rests {
		if rest.Payout == payout && rest.Missing != nil {
			return rest.Missing.String()
		}
	}
	return ""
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

// upheldCase is a case as its own events have it.
type upheldCase struct {
	id, payout, kind, followUp string
	restPaid                   *domain.Money
	restOwed                   bool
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
				all = append(all, upheldCase{e.Dispute, cmp.Or(step.payout.No, s.Payout), cmp.Or(kind, domain.DisputeOther), e.FollowUp, e.RestPaid, e.RestOwed})
			}
		case domain.UnpaidClosed:
			all = slices.DeleteFunc(all, func(k upheldCase) bool { return e.Arrived && k.payout == e.Payout && k.isAboutArrival() })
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
		return !includes(k.followUp)(*c.Promise)
	}
	stillReceived := func(p domain.PromisePayout) bool { return p.No == k.payout && p.Result == domain.ResultReceived }
	return k.kind != domain.DisputeOther && slices.ContainsFunc(c.Promise.Payouts, stillReceived)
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

// payouts lists the payouts of the promise and its follow-ups, if there are several.
func (c *concluder) payouts() (all facts) {
	if c.Promise == nil {
		all.add(c.of("replaces"), c.Replaces)
		all.add(c.of("replaced_by"), c.ReplacedBy)
		return all
	}
	payouts := slices.Clone(c.Promise.Payouts)
	for _, followUp := range c.FollowUps {
		payouts = append(payouts, followUp.Payouts...)
	}
	if len(payouts) == 1 {
		return nil
	}
	for _, p := range payouts {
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
