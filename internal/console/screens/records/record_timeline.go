package records

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// storyStep is something that happened.
type storyStep struct {
	Folded   []shell.RuleBox // see ProblemBox
	At       *shell.Moment
	Recorded *shell.Moment // when it was written down, where that was much later
	By       string
	What     string
	Original string // What, with the provider's own name, code and words
	Rules    []shell.RuleBox
	Position int64
	Tone     string
	Payout   string // if it is about another payout of the promise

	routine bool // it says nothing once the payout has gone on
	smsSent bool // the sender's report, which can be recorded after the code was entered
}

// payoutsInTimeline limits the queries of one page. Older payouts of a promise are only linked.
const payoutsInTimeline = 4

// addTimeline tells the promise's history: the payout's steps, and those of the others that the person may see.
func (r *recordView) addTimeline(v *shell.Visit) error {
	r.Timeline = slices.Clone(r.Steps)
	var others []types.PromisePayout
	if r.Promise != nil {
		others = slices.DeleteFunc(slices.Clone(r.Promise.Payouts), func(p types.PromisePayout) bool { return p.PayoutNo == r.PayoutNo })
	}
	for _, other := range others[max(0, len(others)-payoutsInTimeline):] {
		steps, err := stepsOfOther(v, &types.Payout{PayoutNo: other.PayoutNo, OrderNo: r.OrderNo})
		if err != nil {
			return err
		}
		r.Timeline = append(r.Timeline, steps...)
	}
	slices.SortStableFunc(r.Timeline, func(a, b storyStep) int { return cmp.Compare(a.Position, b.Position) })
	r.Timeline = slices.CompactFunc(r.Timeline, func(a, b storyStep) bool { return a.Position == b.Position })
	var latest int64
	for _, step := range r.Steps {
		if !step.smsSent || r.Status == string(domain.AwaitingSMS) {
			latest = step.Position
		}
	}
	r.Timeline = slices.DeleteFunc(r.Timeline, func(s storyStep) bool { return s.routine && s.Position != latest })
	return nil
}

func stepsOfOther(v *shell.Visit, p *types.Payout) (steps []storyStep, err error) {
	happened, err := v.Merchant.PayoutEvents(v.Context(), p.PayoutNo)
	if status := shell.StatusOf(err); status == http.StatusForbidden || status == http.StatusNotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	for i := range happened.Events {
		step, event, err := newStep(v, &happened.Events[i], p)
		if err != nil {
			return nil, err
		}
		step.Payout, step.Rules, step.Folded = p.PayoutNo, nil, nil
		if !repeatsRefusal(event) {
			steps = append(steps, step)
		}
	}
	return steps, nil
}

func isRoutine(event domain.Event) bool {
	switch event.(type) {
	case domain.SMSChallengeIssued, domain.SMSSent, domain.SMSAttempted, domain.SMSConfirmed, domain.SMSCoverOpened,
		domain.PayoutAuthorized, domain.PayoutSubmitted, domain.PayoutReplaced:
		return true
	}
	return false
}

func isSMSFailure(event domain.Event) bool {
	switch event.(type) {
	case domain.SMSSendFailed, domain.SMSNotDelivered:
		return true
	}
	return false
}

// newStep puts an event into words.
func newStep(v *shell.Visit, e *types.Event, about *types.Payout) (storyStep, domain.Event, error) {
	step := storyStep{At: v.At(e.EffectiveAt), By: parts.Who(v, e.Actor), Position: e.Position}
	if e.EffectiveAt != nil && e.RecordedAt != nil && e.RecordedAt.Sub(*e.EffectiveAt) > lateRecord {
		step.Recorded = v.At(e.RecordedAt)
	}
	event, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return step, nil, fmt.Errorf("read event %d: %w", e.Position, err)
	}
	step.routine = isRoutine(event)
	_, step.smsSent = event.(domain.SMSSent)
	actor := domain.ParseActor(e.Actor)
	facts := explain.FactsOf(event, actor)
	if actor.Role == domain.RoleOwner && v.About.FormerOwners != nil && v.WithOwnerID(e.Actor) != "owner/"+v.About.Owner {
		facts.Actor.Role = explain.FormerOwner
	}
	step.Original = display.Amounts(explain.Step(v.Lang, facts, v.Zone))
	if v.Lang != explain.English && isSMSFailure(event) { // the administrator needs the provider's own words
		step.Original += " · " + facts.Why
	}
	if parts.IsOwnerAsAdministrator(v, e.Actor) {
		facts.Actor.Role = domain.RoleOwner
	} else if e.Actor == parts.FirstAdministrator {
		facts.Actor.Role = "administrator" // selects the message actor.administrator
	}
	step.What = v.Local(explain.Step(v.Lang, withoutCodes(v, facts, event, actor), v.Zone))
	if requested, ok := event.(domain.PayoutRequested); ok && requested.Confirm != domain.ConfirmRecovered {
		step.What = requestedWords(v, &requested)
	}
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
	describe := func(failures []domain.Failure) (rules []shell.RuleBox) {
		for _, f := range failures {
			words := explain.Failure(v.Lang, f, explain.Context{Merchant: v.ShopName(), Payout: about.PayoutNo, Order: about.OrderNo, Agent: actor.ID, Zone: v.Zone})
			rules = append(rules, shell.RuleBox{Title: explain.Title(v.Lang, f.Rule), What: display.Capital(v.Lang, v.Local(words.What)), Why: display.Amounts(words.Why)})
		}
		return rules
	}
	step.Rules, step.Folded = describe(failed), describe(folded)
	return step, event, nil
}

// requestedWords leaves the wallet's and the quota's bookkeeping to storyStep.Original.
func requestedWords(v *shell.Visit, e *domain.PayoutRequested) string {
	if e.Replaces != "" {
		return v.Say("record.step.replacement", "money", display.Amounts(e.Money.String()))
	}
	return v.Say("record.step.requested", "money", display.Amounts(e.Money.String()))
}

// withoutCodes leaves references, digests and a provider's own words to storyStep.Original.
func withoutCodes(v *shell.Visit, facts explain.Facts, event domain.Event, actor domain.Actor) explain.Facts {
	lang := string(v.Lang)
	switch event.(type) {
	case domain.FileAttached, domain.PayoutAuthorized, domain.PayoutSubmitted:
		facts.Reference = ""
	}
	needsNoQuote := facts.Code == "" || railtext.Meaning(lang, facts.Code) != ""
	if facts.Rail != "" && actor.Role == domain.RoleProcessor && needsNoQuote {
		facts.Why, facts.Link = "", ""
	}
	if v.Lang != explain.English && actor.Role == domain.RoleProcessor && facts.Why != "" {
		facts.Why = withoutEnglishAdvice(lang, event, facts.Why)
	}
	facts.Code = railtext.Code(lang, facts.Code)
	facts.Provider = railtext.SMSProvider(lang, facts.Provider)
	facts.RailID = ""
	return facts
}

// withoutEnglishAdvice is a rail's reason for a Chinese page: the provider's own sentence if that is
// Chinese, or else the cause.
func withoutEnglishAdvice(lang string, event domain.Event, why string) string {
	var cause domain.Cause
	switch e := event.(type) {
	case domain.PayoutFailed:
		cause = e.Cause
	case domain.TransferRejected:
		cause = e.Cause
	case domain.TransferRefused:
		cause = e.Cause
	default:
		return why
	}
	switch sentence := railtext.Sentence(why); {
	case display.StartsInChinese(why):
		return why
	case display.StartsInChinese(sentence):
		return sentence
	case cause != "":
		return railtext.Cause(lang, cause)
	}
	return why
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

// decidingFirst splits the failures of a stored refusal. rule is the deciding rule of a refused request,
// for one that has no remedy.
func decidingFirst(r domain.Refusal, rule string) (deciding, rest []domain.Failure) {
	i := r.Deciding()
	if r.Remedy == nil {
		i = slices.IndexFunc(r.Failures, func(f domain.Failure) bool { return string(f.Rule) == rule })
	}
	if i < 0 {
		return r.Failures, nil
	}
	return r.Failures[i : i+1], slices.Concat(r.Failures[:i], r.Failures[i+1:])
}
