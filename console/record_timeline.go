package console

import (
	"cmp"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/railtext"
)

// storyStep is something that happened.
type storyStep struct {
	Folded   []ruleBox // see problemBox
	At       *moment
	Recorded *moment // when it was written down, where that was much later
	By       string
	What     string
	Original string // What, with the provider's own name, code and words
	Rules    []ruleBox
	Position int64
	Tone     string
}

// step puts an event into words.
func (v *visit) step(e *types.Event, about *types.Payout) (storyStep, domain.Event, error) {
	step := storyStep{At: v.at(e.EffectiveAt), By: v.who(e.Actor), Position: e.Position}
	if e.EffectiveAt != nil && e.RecordedAt != nil && e.RecordedAt.Sub(*e.EffectiveAt) > lateRecord {
		step.Recorded = v.at(e.RecordedAt)
	}
	event, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return step, nil, fmt.Errorf("read event %d: %w", e.Position, err)
	}
	actor := domain.ParseActor(e.Actor)
	facts := explain.FactsOf(event, actor)
	step.Original = amounts(explain.Step(v.lang, facts, v.zone))
	step.What = amounts(explain.Step(v.lang, v.withoutCodes(facts, event, actor), v.zone))
	var failed, folded []domain.Failure
	switch event := event.(type) {
	case domain.PayoutRefused:
		failed, folded = decidingFirst(domain.Refusal{Failures: event.Failures, Remedy: event.Remedy}, about.DecidingRule)
		step.Tone = "bad"
	case domain.CommandRefused:
		failed, folded = decidingFirst(domain.Refusal{Failures: event.Failures, Remedy: event.Remedy}, "")
		step.Tone = "bad"
	case domain.ApprovalRequested:
		failed, step.Tone = event.Excess, "wait"
	case domain.PayoutApproved:
		if event.Self { // no request for approval has listed them
			failed = event.Excess
		}
	case domain.PayoutRejected:
		failed = domain.Each(event.Failures)
	case domain.PayoutHeldBack:
		failed, step.Tone = event.Failures, "wait"
	case domain.PayeeAsked, domain.ClaimOpened, domain.TransferRefused:
		step.Tone = "wait"
	case domain.PayoutPaid, domain.ReturnReversed:
		step.Tone = "good"
	case domain.PayoutFailed, domain.PayoutReturned, domain.TransferRejected, domain.PayoutOutcomeUnknown, domain.SMSSendFailed, domain.SMSNotDelivered, domain.SMSChallengeLocked, domain.DisputeOpened:
		step.Tone = "bad"
	}
	describe := func(failures []domain.Failure) (rules []ruleBox) {
		for _, f := range failures {
			words := explain.Failure(v.lang, f, explain.Context{Merchant: v.shopName(), Payout: about.PayoutNo, Order: about.OrderNo, Agent: actor.ID, Zone: v.zone})
			rules = append(rules, ruleBox{Title: explain.Title(v.lang, f.Rule), What: amounts(words.What), Why: amounts(words.Why)})
		}
		return rules
	}
	step.Rules, step.Folded = describe(failed), describe(folded)
	return step, event, nil
}

// withoutCodes leaves references, digests and a provider's own words to storyStep.Original.
func (v *visit) withoutCodes(facts explain.Facts, event domain.Event, actor domain.Actor) explain.Facts {
	lang := string(v.lang)
	switch event.(type) {
	case domain.FileAttached, domain.PayoutAuthorized, domain.PayoutSubmitted:
		facts.Reference = ""
	}
	meaning := railtext.Meaning(lang, facts.Code)
	needsNoQuote := facts.Code == "" || meaning != ""
	if facts.Rail != "" && actor.Role == domain.RoleProcessor && needsNoQuote {
		facts.Why, facts.Link = "", ""
	}
	facts.Code = cmp.Or(meaning, railtext.Code(lang, facts.Code))
	facts.Provider = railtext.SMSProvider(lang, facts.Provider)
	facts.Rail, facts.RailID = railtext.Name(lang, facts.Rail), ""
	return facts
}

// repeatsRefusal reports whether an event belongs to a retry without news. There can be a hundred.
func repeatsRefusal(event domain.Event) bool {
	switch e := event.(type) {
	case domain.TransferRefused:
		return e.Again
	case domain.TransferRetried:
		return !e.InDoubt
	}
	return false
}

// lateRecord is from when on the two times of an event are both worth telling.
const lateRecord = 60e9
