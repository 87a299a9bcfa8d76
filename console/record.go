package console

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
)

// recordPage is the story of one payout or refused request: what it is, each thing that
// happened to it, and what can be done about it now.
var recordPage = page{
	name: "record", path: "/records/{payout}", needs: []string{"get-payout", "list-payout-events"},
	does:    map[string]string{"payouts show": "/records/{1}"},
	actions: []string{"dispute", "attach", "receipt", "paid", "failed", "returned", "reveal"},
	get:     showRecord,
	post:    func(v *visit) (any, error) { return v.orShow(showRecord)(v.actOnRecord(v.PathValue("payout"))) },
}

type recordView struct {
	types.Payout
	Form          *form
	Asked, PaidAt *moment
	By            string
	RailID        string // the provider's reference
	Ended         string // why no money went out
	Warnings      *warnings
	Steps         []storyStep
	Dispute       string  // the open one
	Due           *moment // to answer it
	ClaimUntil    *moment // it waits for the customer's account
	Cases         []caseRow
	Opening       *caseOpening // nil unless the person can open a case now
	Files         *attachmentsView
	Tell          bool   // somebody may tell what became of it
	Evidence      bool   // the person can download its evidence
	Go, Again     string // where it goes on, and where another one can be asked for
	Replay        bool   // the person can see how it was decided
	Orders        bool   // the person can look at what the order had
	CanReveal     bool   // the person can see the customer's whole account
	Revealed      string // that account, only in the response that recorded the access

	pseudonym string // of the customer
}

// storyStep is something that happened.
type storyStep struct {
	At       *moment
	Recorded *moment // when it was written down, where that was much later
	By       string
	What     string
	Rules    []ruleBox
	Position int64
	Tone     string
}

func (r *recordView) title(v *visit) string { return v.say("record.title", "no", r.PayoutNo) }

func (r *recordView) number() string { return r.PayoutNo }

func showRecord(v *visit) (any, error) {
	view, err := v.recordView(v.PathValue("payout"))
	if view == nil {
		return nil, err
	}
	return view, err
}

func (v *visit) recordView(no string) (*recordView, error) {
	p, err := v.merchant.Payout(v.Context(), no)
	if err != nil {
		return nil, err
	}
	happened, err := v.merchant.PayoutEvents(v.Context(), no)
	if err != nil {
		return nil, err
	}
	view := &recordView{
		Payout: p, Form: v.newForm(), Asked: v.at(p.RequestedAt), PaidAt: v.at(p.PaidAt), By: v.requester(&p),
	}
	for i := range happened.Events {
		step, event, err := v.step(&happened.Events[i], &p)
		if err != nil {
			return nil, err
		}
		view.Steps = append(view.Steps, step)
		switch e := event.(type) {
		case domain.PayoutRequested:
			view.offerReveal(v, e.Customer)
		case domain.PayoutRefused:
			view.offerReveal(v, e.Customer)
		case domain.DisputeOpened:
			view.Dispute, view.Due = e.Dispute, nil
			if !e.AnswerBy.IsZero() {
				view.Due = v.at(&e.AnswerBy)
			}
		case domain.DisputeJoined:
			view.Due = cmp.Or(v.at(&e.AnswerBy), view.Due)
		case domain.PayoutPaid:
			view.RailID = e.RailID
		case domain.DisputeResolved:
			view.Dispute = ""
		}
	}
	view.ClaimUntil, view.Warnings = v.claimDeadline(&p), v.warnings(&p)
	view.next(v)
	if err := view.addCases(v); err != nil {
		return nil, err
	}
	if v.can("list-attachments") && (v.caller.Role != string(domain.RoleAgent) || v.isCaller(p.RequestedBy)) {
		if view.Files, err = v.attachments(p.PayoutNo, "", true); err == nil && view.Status == string(domain.Refused) {
			view.Files.Fetch = false // no provider has heard of it
		}
	}
	return view, err
}

func (r *recordView) offerReveal(v *visit, customer *domain.Subject) {
	if customer != nil && customer.Pseudonym != "" {
		r.pseudonym, r.CanReveal = customer.Pseudonym, v.can("reveal-personal-data")
	}
}

// addCases lists the payout's cases, and offers a new one once the payout has ended.
func (r *recordView) addCases(v *visit) (err error) {
	if r.Dispute == "" && v.can("open-dispute") && !slices.Contains(openStates(), r.Status) {
		if r.Opening, err = v.caseOpening(); err != nil {
			return err
		}
	}
	if !v.open(&casePage) {
		return nil
	}
	found, err := v.merchant.DisputesPage(v.Context(), client.DisputeFilter{Payout: r.PayoutNo}, client.Page{Limit: casesShown})
	for _, d := range found.Disputes {
		r.Cases = append(r.Cases, v.caseRow(d))
	}
	return err
}

// next says what the person can do about it.
func (r *recordView) next(v *visit) {
	own := v.isCaller(r.RequestedBy)
	mine := own || v.isApprover(r.Waiting) || v.caller.Role == string(domain.RoleOwner)
	switch domain.PayoutState(r.Status) {
	case domain.AwaitingSMS:
		if mine && v.can("confirm-payout") {
			r.Go = v.say("record.confirm")
		}
	case domain.AwaitingApproval:
		if (!own || v.administrator != nil) && !v.waitsForAnother(r.Waiting) && v.can("approve-payout") {
			r.Go = v.say("record.decide")
		} else if mine && v.can("cancel-payout") {
			r.Go = v.say("record.cancel")
		}
	case domain.Authorized:
		if mine && v.can("cancel-payout") {
			r.Go = v.say("record.cancel")
		}
		r.Tell = r.ClaimUntil == nil && v.can("resolve-payout")
	case domain.Submitted, domain.Unknown:
		r.Tell = v.can("resolve-payout")
	case domain.Paid:
		r.Tell = v.can("resolve-payout")
	default:
		if r.OrderNo != "" && v.can("request-payout") {
			r.Again = Root + payPage.path + "?order=" + escape(r.OrderNo)
		}
	}
	r.Orders, r.Replay, r.Evidence = v.can("request-payout"), v.can("replay-payout"), v.open(&evidencePage)
	if r.FailureCode != "" {
		r.Ended = explain.Title(v.lang, domain.Rule(r.FailureCode))
	}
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
	step.What = amounts(explain.Step(v.lang, explain.FactsOf(event, actor), v.zone))
	var failed []domain.Failure
	switch event := event.(type) {
	case domain.PayoutRefused:
		failed, step.Tone = event.Failures, "bad"
	case domain.CommandRefused:
		failed, step.Tone = event.Failures, "bad"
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
	case domain.PayeeAsked, domain.ClaimOpened:
		step.Tone = "wait"
	case domain.PayoutPaid:
		step.Tone = "good"
	case domain.PayoutFailed, domain.TransferRejected, domain.PayoutOutcomeUnknown, domain.SMSSendFailed, domain.SMSNotDelivered, domain.SMSChallengeLocked, domain.DisputeOpened:
		step.Tone = "bad"
	}
	for _, f := range failed {
		words := explain.Failure(v.lang, f, explain.Context{Merchant: about.Merchant, Payout: about.PayoutNo, Order: about.OrderNo, Agent: actor.ID, Zone: v.zone})
		step.Rules = append(step.Rules, ruleBox{Title: explain.Title(v.lang, f.Rule), What: amounts(words.What), Why: amounts(words.Why)})
	}
	return step, event, nil
}

// lateRecord is from when on the two times of an event are both worth telling.
const lateRecord = 60e9
