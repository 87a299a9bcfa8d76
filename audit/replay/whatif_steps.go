package replay

import (
	"github.com/amends-ledger/amends/domain"
)

// Outcomes of claims and approvals in a Turn, besides the rule that refuses one.
const (
	claimAccepted = "claim"
	claimWaits    = "claim_approval"
	approved      = "approved"
)

// laterSteps decides claims and approvals again.
type laterSteps struct {
	claim *Turn // the event after a claim tells how it was decided
}

// decide takes an event and the state before it, under the other policy. It returns the outcome of
// a claim or an approval, whether or not that differs, and nil for other events.
func (l *laterSteps) decide(m *domain.Merchant, e domain.Event, meta domain.Meta) (turn *Turn, err error) {
	if turn, l.claim = l.claim, nil; turn != nil {
		if _, waited := e.(domain.ApprovalRequested); waited {
			turn.Before = claimWaits
		}
		return turn, nil
	}
	switch e := e.(type) {
	case domain.PayoutClaimed:
		p := *m.Payouts[e.Payout]
		_, transfer := domain.ParseReference(e.Reference)
		claim := domain.ClaimPayout{Payout: p.No, Link: p.Claim.Link, Transfer: transfer, Rail: e.Rail, Account: e.Account, Order: e.Order}
		l.claim, err = decideStep(m, &p, claim, meta, claimAccepted)
	case domain.PayoutApproved:
		p, approve := *m.Payouts[e.Payout], domain.ApprovePayout{Payout: e.Payout, Order: e.Order}
		if p.State = domain.AwaitingApproval; e.Self { // that may have come with the code
			approve.Administrator = domain.AdministratorSole
		}
		if turn, err = decideStep(m, &p, approve, meta, approved); err == nil && turn.After != approved {
			turn, err = decideStep(m, &p, approve, meta, approved) // the approver has now seen the other policy's figures
		}
	}
	return turn, err
}

// decideStep decides a command on a copy of a payout, which gets the excess that the decision finds.
func decideStep(m *domain.Merchant, p *domain.Payout, c domain.Command, meta domain.Meta, passed string) (*Turn, error) {
	alone := *m // shallow: deciding only reads
	alone.Payouts = withCopy(m, p)
	events, _, err := domain.Decide(&alone, c, meta, nil)
	turn := &Turn{Payout: p.No, At: p.RequestedAt.UTC(), Amount: p.Money.Amount(), Order: p.Order, Before: passed, After: passed}
	for _, e := range events {
		switch e := e.(type) {
		case domain.ApprovalRequested:
			turn.After, turn.Failures, p.Excess = claimWaits, e.Excess, e.Excess
		case domain.CommandRefused:
			turn.After, turn.Failures = string(e.Failures[0].Rule), e.Failures
		case domain.PayoutApproved:
			turn.Failures = e.Excess
		}
	}
	return turn, err
}

// laterStep applies an event that is no request. A payout is listed once, for the first step that
// differs, and then continues as it did.
func (w *WhatIf) laterStep(e domain.Event, meta domain.Meta) error {
	if err := w.state.Recall(nil, e); err != nil {
		return err
	}
	turn, err := w.later.decide(w.state.Merchant(), e, meta)
	if err != nil {
		return err
	}
	if approval, ok := e.(domain.PayoutApproved); ok && turn.After == approved {
		approval.Excess = turn.Failures
		e = approval
	}
	if turn != nil && turn.Before != turn.After && !w.listed[turn.Payout] {
		w.list(*turn)
	}
	return w.state.Apply(e, meta)
}

func (w *WhatIf) list(turn Turn) {
	w.listed[turn.Payout] = true
	if w.result.Otherwise++; len(w.result.Changes) < MaxChanges {
		w.result.Changes = append(w.result.Changes, turn)
	}
}
