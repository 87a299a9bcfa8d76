package replay

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Under is one request under another policy.
type Under struct {
	At            time.Time
	Before, After string // the first failing rule, or how it was and would be confirmed
	Checks        []domain.Check

	policy  domain.PolicyAdopted
	later   laterSteps
	granted *[]domain.Failure // what approvers would have seen
}

// Follow takes a later event of the payout, and the state before it. If the request is decided as it
// was, Before and After become those of the first claim or approval that is not.
func (u *Under) Follow(m *domain.Merchant, rec *eventstore.Recorded) error {
	e, meta, err := decode(rec)
	if err != nil || u.Before != u.After {
		return err
	}
	under := *m // shallow: deciding only reads
	under.Adopted = u.policy
	if claimed, ok := e.(domain.PayoutClaimed); ok && u.granted != nil {
		p := *m.Payouts[claimed.Payout]
		p.Clearance = &domain.Clearance{Granted: u.granted}
		under.Payouts = withCopy(m, &p)
	}
	turn, err := u.later.decide(&under, e, meta)
	switch {
	case turn == nil:
	case turn.Before != turn.After:
		u.Before, u.After = turn.Before, turn.After
		for _, f := range turn.Failures {
			u.Checks = append(u.Checks, domain.Check{Failure: f})
		}
	case turn.After == approved:
		u.granted = domain.Several(append(domain.Each(u.granted), turn.Failures...))
	}
	return err
}

// DecideUnder decides the request of an event again in the state before it, under another
// policy. m is not changed.
func DecideUnder(m *domain.Merchant, rec *eventstore.Recorded, policy domain.Policy, zones func(string) (*time.Location, error)) (*Under, error) {
	if zones == nil {
		zones = time.LoadLocation
	}
	meta, _, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return nil, fmt.Errorf("%w: revision %d: %w", ErrEvents, rec.Revision, err)
	}
	e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	if err != nil {
		return nil, fmt.Errorf("%w: revision %d: %w", ErrEvents, rec.Revision, err)
	}
	meta.ID, meta.RecordedAt = rec.ID, rec.RecordedAt
	if m.Profile.Zone != "" {
		if meta.Zone, err = zones(m.Profile.Zone); err != nil {
			return nil, fmt.Errorf("calendar of merchant %s: %w", m.ID, err)
		}
	}
	out := &Under{At: meta.EffectiveAt.UTC()}
	var terms domain.PayoutTerms
	switch e := e.(type) {
	case domain.PayoutRequested:
		terms = e.PayoutTerms
		_, out.Before = outcome(e.Confirm, nil)
	case domain.PayoutRefused:
		terms = e.PayoutTerms
		_, out.Before = outcome("", e.Failures)
	default:
		return nil, fmt.Errorf("%w: revision %d is %s, not a request", ErrEvents, rec.Revision, rec.Type)
	}
	under := *m // shallow: deciding only reads
	under.Adopted = domain.PolicyAdopted{Name: "what-if", Version: 1, Policy: policy}
	events, _, err := domain.Decide(&under, domain.RequestPayout{PayoutTerms: terms, Recorded: true}, meta, nil)
	if err != nil {
		return nil, fmt.Errorf("replay the decision at revision %d: %w", rec.Revision, err)
	}
	if len(events) > 0 {
		switch e := events[0].(type) {
		case domain.PayoutRequested:
			_, out.After = outcome(e.Confirm, nil)
		case domain.PayoutRefused:
			_, out.After = outcome("", e.Failures)
		}
	}
	out.policy = under.Adopted
	out.Checks = domain.PayoutChecks(&under, &terms, meta, nil)
	return out, nil
}

// Fold applies an event to the state before it.
func Fold(m *domain.Merchant, rec *eventstore.Recorded) error {
	var t Teller
	return t.fold(m, rec)
}
