package promise

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// folded are the events that a summary follows from. Without the others, a payout merely seems to be at an
// earlier step of its wait.
var folded = slices.Concat(domain.EffectAny.Types(), eventtypes.Of(
	domain.PayoutRequested{}, domain.PayoutApproved{}, domain.PayoutClaimed{}, domain.PayoutSubmitted{}, domain.TransferRejected{},
	domain.ReturnNoted{}, domain.DeliveryChanged{},
	domain.PayoutReplaced{}, domain.UnpaidClosed{}, domain.PayoutReminded{}, domain.LostOrderNamed{},
	domain.DisputeOpened{}, domain.DisputeJoined{}, domain.DisputeSettled{},
	domain.BreakOpened{}, domain.BreakClosed{},
))

// Concerns reports whether events of a type belong to the history of their payout's promise.
func Concerns(eventType string) bool { return slices.Contains(folded, eventType) }

var debitedType = domain.TypeName(domain.WalletDebited{})

// PayoutOf returns the payout that an event is about, or "". That includes the correction of a recovery.
func PayoutOf(rec *eventstore.Recorded) string {
	if rec.Type != debitedType {
		no, _ := domain.PayoutOf(rec.Data) // many events are about none
		return no
	}
	var debit domain.WalletDebited
	if json.Unmarshal(rec.Data, &debit) != nil {
		return ""
	}
	return debit.Payout
}

// ErrNoPromise reports that the events have no accepted request for a payout.
var ErrNoPromise = errors.New("the events do not include an accepted request for the payout")

// Fold derives the summary of a payout's promise as of the last event. The events are of one merchant and
// in order. They must include those of the promise's payouts, and need no state before them.
func Fold(payout string, events []eventstore.Recorded) (summary domain.PromiseSummary, _ error) {
	missing := ErrNoPromise
	err := replay(events, func(m *domain.Merchant) {
		if p := m.Payouts[payout]; p != nil {
			summary, missing = m.PromiseOf(p).Summary(m.At), nil
		}
	})
	return summary, cmp.Or(err, missing)
}

// replay folds the events that concern promises, and lets read look at the result.
func replay(events []eventstore.Recorded, read func(*domain.Merchant)) (err error) {
	defer func() { // an event that no ledger wrote must not end the program
		if p := recover(); p != nil {
			err = fmt.Errorf("the events of the promise are inconsistent: %v", p)
		}
	}()
	m := NewState()
	for i := range events {
		if err := Apply(m, &events[i]); err != nil {
			return fmt.Errorf("revision %d: %w", events[i].Revision, err)
		}
	}
	read(m)
	return nil
}

// NewState returns a merchant to which the events of promises can be applied without any before them.
func NewState() *domain.Merchant {
	m := domain.NewMerchant("")
	m.Registered = true // or else it ignores breaks
	m.Agents = map[string]*domain.Account{}
	return m
}

// Apply folds an event into a state from NewState, if it concerns a promise.
func Apply(m *domain.Merchant, rec *eventstore.Recorded) error {
	if !Concerns(rec.Type) || PayoutOf(rec) == "" {
		return nil
	}
	meta, _, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return err
	}
	e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	if err != nil {
		return err
	}
	if by := meta.Actor; by.Role == domain.RoleAgent && m.Agents[by.ID] == nil {
		m.Agents[by.ID] = &domain.Account{ID: by.ID}
	}
	if requested, ok := e.(domain.PayoutRequested); ok {
		m.Profile.Currency = requested.Money.Currency
	}
	domain.Apply(m, e, meta, rec.Revision)
	return nil
}
