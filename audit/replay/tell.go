package replay

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Stretch is a part of a merchant's stream without a gap.
type Stretch struct {
	// Opening is the state before the first event; nil: that is the stream's first.
	Opening *Opening
	Events  []eventstore.Recorded
}

// Options of a story. The zero value will do.
type Options struct {
	// Platform has events of the platform's stream, in order. Where the policy of the
	// decision is among them, the merchant's copy must be the same.
	Platform []eventstore.Recorded
	// Zones finds time zones by name; default time.LoadLocation.
	Zones func(name string) (*time.Location, error)
}

// Errors of a story.
var (
	// ErrMissing: the events don't have the payout's request.
	ErrMissing = errors.New("the events do not include the payout's request")
	// ErrEvents: the events are not what a ledger writes, or not in order.
	ErrEvents = errors.New("the events are inconsistent")
	// ErrPolicy: the merchant's copy of a policy is not what the platform published.
	ErrPolicy = errors.New("the policy differs from the published one")
)

// Tell tells the story of a payout from stretches of its merchant's stream, in order.
// Whatever the events are, it ends with a story or an error.
func Tell(payout string, log []Stretch, o Options) (*Story, error) {
	t := NewTeller(payout, o)
	stream, last := "", int64(-1)
	for i := range log {
		m, since, err := log[i].begin()
		if err != nil {
			return nil, err
		}
		for j := range log[i].Events {
			rec := &log[i].Events[j]
			if stream == "" {
				stream = rec.Stream
				if m.ID == "" {
					m.ID, _ = domain.MerchantOfStream(stream)
				}
			}
			if rec.Stream != stream || rec.Revision <= last {
				return nil, fmt.Errorf("%w: %s revision %d follows %s revision %d", ErrEvents, rec.Stream, rec.Revision, stream, last)
			}
			last = rec.Revision
			if err := t.Fold(m, since, rec); err != nil {
				return nil, err
			}
		}
	}
	return t.Story()
}

// begin is the state before the stretch, and the revision that figures follow from.
func (s *Stretch) begin() (*domain.Merchant, int64, error) {
	if s.Opening != nil {
		m, err := s.Opening.merchant()
		return m, s.Opening.Revision + 1, err
	}
	id := ""
	if len(s.Events) > 0 {
		id, _ = domain.MerchantOfStream(s.Events[0].Stream)
	}
	return domain.NewMerchant(id), 0, nil
}

// Teller tells a story while somebody else folds the stream: it is handed the state and
// the next event. It is not safe for concurrent use.
type Teller struct {
	payout  string
	o       Options
	decoder domain.Decoder
	story   Story
	asked   *domain.Payout // as the request described it
	terms   *domain.PayoutTerms
	// awaitsExcess completes the decision of a request whose failures are in the next event. It may be nil.
	awaitsExcess func([]domain.Failure)
}

// NewTeller begins the story of a payout.
func NewTeller(payout string, o Options) *Teller {
	if o.Zones == nil {
		o.Zones = time.LoadLocation
	}
	return &Teller{payout: payout, o: o, story: Story{Form: Form, Payout: payout, Steps: []Step{}}}
}

// Fold applies the next event to m, and notes it as a step if it is one of the payout's.
// since is the revision of the first event that m's figures follow from. After an error
// m is of no use.
func (t *Teller) Fold(m *domain.Merchant, since int64, rec *eventstore.Recorded) (err error) {
	defer func() { // an event that no ledger wrote must not end the program
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: revision %d (%s): %v", ErrEvents, rec.Revision, rec.Type, p)
		}
	}()
	if rec.Revision != m.Rev+1 {
		return fmt.Errorf("%w: revision %d follows %d", ErrEvents, rec.Revision, m.Rev)
	}
	if !IsStep(rec, t.payout) {
		if err := t.noteBreak(rec); err != nil {
			return err
		}
		return t.fold(m, rec)
	}
	e, meta, err := decode(rec)
	if err != nil {
		return err
	}
	if err := t.decide(m, rec, e, meta); err != nil {
		return err
	}
	if _, refused := e.(domain.CommandRefused); refused && t.asked == nil { // it named a payout that a restore had lost
		return t.fold(m, rec)
	}
	if t.asked == nil {
		return fmt.Errorf("%w: revision %d (%s) precedes the request", ErrMissing, rec.Revision, rec.Type)
	}
	counted := t.countedIn(e)
	step := Step{
		Revision: rec.Revision, Event: rec.ID.String(), Type: rec.Type, Version: rec.Version, By: meta.Actor.String(), Via: meta.Via,
		Person: meta.Person, Credential: meta.Credential,
		EffectiveAt: meta.EffectiveAt.UTC(), RecordedAt: rec.RecordedAt.UTC(), Said: slices.Clone(rec.Data),
		Before: standing(m, t.payout, counted), Quota: quotaChanges(e, accountOf(m, t.asked.By)), Since: since,
	}
	if was, now := &t.story.Decision.Policy, &m.Adopted; now.Name != was.Name || now.Version != was.Version {
		step.Policy = fmt.Sprint(now.Name, " ", now.Version)
		t.story.Form = max(t.story.Form, FormOrderHistory)
	}
	domain.Apply(m, e, meta, rec.Revision)
	t.followClaim(e)
	step.After = standing(m, t.payout, counted)
	if step.After.State == "" && t.story.Decision.Outcome == OutcomeRefused { // the state has no record of a refused request
		step.After.State = domain.Refused
	}
	t.story.State = step.After.State
	t.story.Steps = append(t.story.Steps, step)
	return nil
}

// countedIn names the account, order and customer whose totals a step shows. The case and the
// attachments of a refused request have none, since the state has no record that leads to them.
func (t *Teller) countedIn(e domain.Event) *domain.Payout {
	switch e.(type) {
	case domain.PayoutRefused, domain.CommandRefused: // earlier releases showed totals for both
	default:
		if t.story.Decision.Outcome == OutcomeRefused {
			return &domain.Payout{}
		}
	}
	return t.asked
}

// followClaim keeps the story's payee at the account that the customer supplied last, or at an
// earlier one that turned out to be paid.
func (t *Teller) followClaim(e domain.Event) {
	switch e := e.(type) {
	case domain.PayoutClaimed:
		if t.story.Payee = nil; e.Account != nil {
			t.story.Payee = &Payee{Pseudonym: e.Account.Pseudonym, Origin: e.Account.Origin}
		}
	case domain.PayoutPaid:
		if e.Payee != "" && t.story.Payee != nil {
			t.story.Payee.Pseudonym = e.Payee
		}
	}
}

// fold applies an event that is no step.
func (t *Teller) fold(m *domain.Merchant, rec *eventstore.Recorded) error {
	meta, err := t.decoder.FoldMeta(rec.Meta)
	if err == nil {
		meta.ID, meta.RecordedAt = rec.ID, rec.RecordedAt
		err = t.decoder.Fold(m, rec.Type, rec.Version, rec.Data, meta, rec.Revision)
	}
	if err != nil {
		return fmt.Errorf("%w: revision %d: %w", ErrEvents, rec.Revision, err)
	}
	return nil
}

// IsStep tells whether an event is a step of a payout's story.
func IsStep(rec *eventstore.Recorded, payout string) bool {
	return !isBreak(rec) && names(rec, payout)
}

// Story is what was told so far.
func (t *Teller) Story() (*Story, error) {
	if t.asked == nil {
		return nil, fmt.Errorf("payout %s: %w", t.payout, ErrMissing)
	}
	if t.story.hasProvenance() {
		t.story.Form = max(t.story.Form, FormProvenance)
	}
	if t.story.hasChainEvents() {
		t.story.Form = max(t.story.Form, FormChain)
	}
	if t.story.hasStep(domain.TypeName(domain.DeliveryChanged{})) {
		t.story.Form = max(t.story.Form, FormPromise)
	}
	corrects := t.terms != nil && (t.terms.Because != "" || t.terms.Unproven != "")
	if corrects || t.story.hasStep(settledType) {
		t.story.Form = max(t.story.Form, FormCorrection)
	}
	if t.story.hasStep(domain.TypeName(domain.PayoutVoided{})) {
		t.story.Form = max(t.story.Form, FormPurchase)
	}
	return &t.story, nil
}
