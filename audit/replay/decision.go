package replay

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// decide tells how a request was answered in state m; other events have no decision.
func (t *Teller) decide(m *domain.Merchant, rec *eventstore.Recorded, e domain.Event, meta domain.Meta) error {
	var terms *domain.PayoutTerms
	outcome := OutcomeRefused
	switch e := e.(type) {
	case domain.PayoutRequested:
		terms, outcome = &e.PayoutTerms, e.Confirm
	case domain.PayoutRefused:
		terms = &e.PayoutTerms
	case domain.ApprovalRequested:
		if t.awaitsExcess != nil {
			t.awaitsExcess(e.Excess)
		}
		t.awaitsExcess = nil
		return nil
	default:
		return nil
	}
	recovered := outcome == domain.ConfirmRecovered
	if t.asked != nil && !recovered { // a retry of a lost payout may have been refused before its booking
		return fmt.Errorf("%w: payout %s was requested twice", ErrEvents, t.payout)
	}
	if m.Profile.Zone != "" {
		zone, err := t.o.Zones(m.Profile.Zone)
		if err != nil {
			return fmt.Errorf("calendar of merchant %s: %w", m.ID, err)
		}
		meta.Zone = zone
	}
	t.terms, t.asked = terms, &domain.Payout{No: t.payout, By: meta.Actor, Order: orderOf(terms)}
	if terms.Customer != nil {
		t.asked.Customer = *terms.Customer
	}
	adopted := m.Adopted
	t.story.Merchant, t.story.Zone = m.ID, m.Profile.Zone
	t.story.Currency, t.story.Amount = terms.Money.Currency, terms.Money.Amount()
	if origin := terms.PayeeOrigin(); origin != "" {
		t.story.Payee = &Payee{Pseudonym: terms.PaidTo(), Origin: origin}
	}
	if p := &adopted.Policy; t.story.Payee != nil || p.PayeeNotOnOrder != "" || p.PayeeCustomersMax+p.PayeeCustomersDays > 0 {
		t.story.Form = FormPayee
	}
	if p := &adopted.Policy; terms.Claim != "" || p.ClaimLinksToStaff || p.ExpireClaimHours > 0 {
		t.story.Form = FormClaim
	}
	if p := &adopted.Policy; p.SMSCoverMax != nil || p.SMSCoverMinutesMax > 0 || p.CodeBeforeApproval || p.OwnerSelfApproval != "" || p.PayeeReviewMax != nil {
		t.story.Form = FormProvenance
	}
	if o := m.Orders[orderOf(terms)]; o != nil && (o.Amount > 0 || o.Declined) {
		t.story.Form = FormOrderHistory
	}
	if dependsOnChain(terms, m.Orders[orderOf(terms)]) {
		t.story.Form = FormChain
	}
	if adopted.Policy.AllowanceAmount != nil || m.MarkedCustomers != nil {
		t.story.Form = FormChain
	}
	if terms.Uncounted != nil || adopted.Policy.NameUnsettled || adopted.Policy.ClosedWalletStops {
		t.story.Form = FormPromise
	}
	if m.ExemptsTyped {
		t.story.Form = FormCorrection
	}
	if terms.Mode != "" || adopted.Policy.TypedOrders || adopted.Policy.SupervisorApprovalMax != nil || slices.ContainsFunc(domain.Each(terms.AdditionalTo), domain.IsElsewhereNo) {
		t.story.Form = FormPurchase
	}
	if terms.Upheld != "" {
		t.story.Form = FormStated
	}
	t.story.Decision = Decision{
		At: meta.EffectiveAt.UTC(), By: meta.Actor.String(), Entry: terms.Entry, Outcome: outcome,
		Policy: Policy{Name: adopted.Name, Version: adopted.Version, Limits: adopted.Policy},
	}
	if err := t.decideAgain(m, rec, e, meta); err != nil {
		return err
	}
	if a := accountOf(m, meta.Actor); a != nil && !a.Removed {
		t.story.Decision.Account = &Account{a.ID, a == &m.Owner, a.Permissions, a.Quota}
	}
	return t.published(&t.story.Decision.Policy)
}

// orderOf is the number of a request's order; "" if it has none.
func orderOf(t *domain.PayoutTerms) string {
	if t.OrderNo == "" && t.Order != nil {
		return t.Order.ID
	}
	return t.OrderNo
}

// decideAgain completes the decision with its table of checks, and with whether the same state gives the
// stored answer once more. The failures that wait for an approver may be in the next event only.
func (t *Teller) decideAgain(m *domain.Merchant, rec *eventstore.Recorded, stored domain.Event, meta domain.Meta) error {
	decision, terms := &t.story.Decision, t.terms
	replay := func(failures []domain.Failure) {
		var answer domain.Event
		answer, decision.Checks = domain.ReplayRequest(m, terms, failures, meta)
		decision.Again = sameDecision(stored, answer)
		if slices.ContainsFunc(failures, isOfPromise) {
			t.story.Form = max(t.story.Form, FormPromise)
		}
		if slices.ContainsFunc(failures, func(f domain.Failure) bool { return domain.IsElsewhereNo(f.Earlier) }) {
			t.story.Form = max(t.story.Form, FormPurchase)
		}
	}
	switch e := stored.(type) {
	case domain.PayoutRefused:
		if !m.Registered { // in the stream of those that name nobody
			m = domain.NewMerchant(e.Merchant)
		}
		replay(e.Failures)
	case domain.PayoutRequested:
		if e.Confirm == domain.ConfirmRecovered {
			decision.Checks, decision.Again = []domain.Check{}, bookedAgain(m, e, meta) // no rule applied
			return nil
		}
		replay(domain.Each(e.Excess))
		if e.Confirm == domain.ConfirmByApproval && e.Excess == nil {
			before, err := copyFor(m, rec)
			m, t.awaitsExcess = before, replay
			return err
		}
	}
	return nil
}

// copyFor returns a state with what a request reads, which later events do not change.
func copyFor(m *domain.Merchant, request *eventstore.Recorded) (*domain.Merchant, error) {
	opening, err := Open(m, []eventstore.Recorded{*request})
	if err != nil {
		return nil, err
	}
	return opening.merchant()
}

// bookedAgain decides the booking of a lost payout once more.
func bookedAgain(m *domain.Merchant, e domain.PayoutRequested, meta domain.Meta) bool {
	events, _, err := domain.Decide(m, domain.BookLostPayout{ // the rail and the evidence are not part of the event that is compared
		Payout: e.Payout, Money: e.Money, Reason: e.Reason, OrderNo: e.OrderNo, Order: e.Order, Customer: e.Customer, Rail: "any", Evidence: "any",
	}, meta, nil)
	return err == nil && len(events) > 0 && sameDecision(e, events[0])
}

// sameDecision compares a stored answer with a new one, which may be nil.
func sameDecision(stored, answer domain.Event) bool {
	if answer == nil {
		return false
	}
	want, err := domain.AppendData(nil, decisionOf(stored))
	if err != nil {
		return false
	}
	got, err := domain.AppendData(nil, decisionOf(answer))
	return err == nil && bytes.Equal(want, got)
}

// decisionOf drops what only informs and is no part of a decision. Earlier releases stored none of it.
func decisionOf(e domain.Event) domain.Event {
	switch e := e.(type) {
	case domain.PayoutRefused:
		e.Remedy = nil
		return e
	case domain.PayoutRequested:
		e.Outstanding, e.SameAmountAs, e.SameExternalAs = 0, "", ""
		return e
	}
	return e
}

// published finds the event with which the platform published a policy.
func (t *Teller) published(p *Policy) error {
	for i := range t.o.Platform {
		rec := &t.o.Platform[i]
		if rec.Stream != domain.PlatformStream || rec.Type != domain.TypeName(domain.PolicyPublished{}) {
			continue
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return fmt.Errorf("%w: platform revision %d: %w", ErrEvents, rec.Revision, err)
		}
		of, ok := e.(domain.PolicyPublished)
		if !ok || of.Name != p.Name || of.Version != p.Version {
			continue
		}
		if !reflect.DeepEqual(of.Policy, p.Limits) {
			return fmt.Errorf("%w: %s version %d", ErrPolicy, p.Name, p.Version)
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return fmt.Errorf("%w: platform revision %d: %w", ErrEvents, rec.Revision, err)
		}
		p.Published = &Published{rec.Revision, meta.Actor.String(), rec.RecordedAt.UTC()}
	}
	return nil
}
