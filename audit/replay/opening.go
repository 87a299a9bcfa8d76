package replay

import (
	"encoding/json"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Opening is the state of a merchant behind the event at Revision, as far as one payout's
// steps read it.
type Opening struct {
	Revision     int64           `json:"revision"`
	StateVersion int             `json:"state_version"` // a release reads its own
	State        json.RawMessage `json:"state"`
}

// ErrOpening says that an opening is of another release, or is not what Open wrote.
var ErrOpening = errors.New("cannot read the opening state")

// Open makes the opening of a stretch that goes on behind m with the events next: it has
// the records that they read and change, which may name other payouts and customers (see OpenAlone).
// m must hold the records that the events are about (domain.Merchant.AppendAffected,
// domain.Needs), and is not changed.
func Open(m *domain.Merchant, next []eventstore.Recorded) (*Opening, error) {
	few, err := subset(m, next)
	if err != nil {
		return nil, err
	}
	return openingOf(few)
}

// subset is m with only the records that the events read and change. It shares them with m.
func subset(m *domain.Merchant, next []eventstore.Recorded) (*domain.Merchant, error) {
	few := *m
	few.Payouts, few.Orders, few.Customers = map[string]*domain.Payout{}, map[string]*domain.Order{}, map[string]*domain.Customer{}
	few.Statements, few.Bookings, few.Breaks, few.Findings = nil, nil, nil, nil
	few.Disputes = map[string]*domain.PayoutDisputes{}
	few.PhoneFailures.Tries, few.PhoneSends, few.Strangers, few.TypedNumbers = nil, nil, nil, nil
	accounts, all := map[string]*domain.Account{}, false
	for i := range next {
		e, err := domain.Decode(next[i].Type, next[i].Version, next[i].Data)
		if err != nil {
			return nil, fmt.Errorf("%w: revision %d: %w", ErrEvents, next[i].Revision, err)
		}
		meta, _, err := domain.DecodeMeta(next[i].Meta)
		if err != nil {
			return nil, fmt.Errorf("%w: revision %d: %w", ErrEvents, next[i].Revision, err)
		}
		keys := m.AppendAffected(nil, e)
		all = all || len(keys) == 0
		switch e := e.(type) {
		case domain.PayoutRequested:
			keys = append(keys, domain.Needs(domain.RequestPayout{PayoutTerms: e.PayoutTerms})...)
		case domain.PayoutRefused:
			keys, all = append(keys, domain.Needs(domain.RequestPayout{PayoutTerms: e.PayoutTerms})...), false
		case domain.SMSChallengeIssued:
			keys = append(keys, domain.ColdKey{Kind: domain.ColdPayout, ID: e.First})
		}
		if a := m.Agents[meta.Actor.ID]; a != nil && meta.Actor.Role == domain.RoleAgent {
			accounts[a.ID] = a
		}
		own, _ := domain.PayoutOf(next[i].Data) // it was just decoded
		for _, k := range keys {
			take(&few, m, k)
			p := m.Payouts[k.ID]
			if k.Kind != domain.ColdPayout || p == nil || own != "" && p.No != own {
				continue
			}
			if a := m.Agents[p.By.ID]; a != nil { // the payout is counted for it
				accounts[a.ID] = a
			}
		}
	}
	if !all {
		few.Agents = accounts
	}
	return &few, nil
}

func openingOf(m *domain.Merchant) (*Opening, error) {
	state, err := m.MarshalState()
	if err != nil {
		return nil, err
	}
	return &Opening{m.Rev, domain.StateVersion, state}, nil
}

// take copies a record.
func take(few, m *domain.Merchant, k domain.ColdKey) {
	switch {
	case k.ID == "" || !m.Holds(k):
	case k.Kind == domain.ColdPayout:
		few.Payouts[k.ID] = m.Payouts[k.ID]
	case k.Kind == domain.ColdOrder:
		few.Orders[k.ID] = m.Orders[k.ID]
	case k.Kind == domain.ColdCustomer:
		few.Customers[k.ID] = m.Customers[k.ID]
	case k.Kind == domain.ColdDisputes:
		few.Disputes[k.ID] = m.Disputes[k.ID]
	}
}

func (o *Opening) merchant() (*domain.Merchant, error) {
	if o.StateVersion != domain.StateVersion {
		return nil, fmt.Errorf("%w: state version %d, but this release uses %d", ErrOpening, o.StateVersion, domain.StateVersion)
	}
	m, err := domain.UnmarshalState(o.State)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrOpening, err)
	}
	if m.Rev != o.Revision {
		return nil, fmt.Errorf("%w: the state is at revision %d, but is labelled %d", ErrOpening, m.Rev, o.Revision)
	}
	return m, nil
}
