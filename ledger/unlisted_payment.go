package ledger

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// After a gap, any request may repeat one that was paid and is in no statement yet. If it is sent, it has
// its old number, which a rail pays once. If it is refused or ends unsent, the customer would be paid
// under a new number. So the rails are asked first.

func (l *Ledger) asksRails(state Recovery) bool {
	recentGap := state.hasGap() && l.o.Clock.Now().Sub(state.StartedAt) < gapSettles
	return recentGap && !state.Active && l.o.FindPayment != nil
}

// unlistedPayment finds the payment of a request that would be turned down, or wait for an approval.
func (l *Ledger) unlistedPayment(ctx context.Context, r *Request, state Recovery) (none domain.AssignLostPayout, _ error) {
	if !l.asksRails(state) {
		return none, nil
	}
	dryRun, err := l.Check(ctx, *r)
	turnedDown := err != nil || dryRun.Refusal() != nil
	answered := dryRun.Repeated || errors.Is(err, ErrKeyReused)
	stopped := turnedDown || slices.ContainsFunc(dryRun.Events, needsApproval)
	if !stopped || answered {
		return none, nil
	}
	paid, err := l.o.FindPayment(ctx, r.Merchant, PayoutOfKey(r.Merchant, r.Key))
	if err != nil && !turnedDown { // it keeps its number, and the rails are asked again before it ends unsent
		return none, ctx.Err()
	}
	return paid, err
}

func needsApproval(e domain.Event) bool {
	requested, ok := e.(domain.PayoutRequested)
	return ok && requested.Confirm == domain.ConfirmByApproval
}

// mayEndPayout reports whether a request would end a payout unsent, or that cannot be known.
func (l *Ledger) mayEndPayout(ctx context.Context, r *Request) bool {
	dryRun, err := l.Check(ctx, *r)
	return err != nil || slices.ContainsFunc(dryRun.Events, func(e domain.Event) bool {
		return domain.EffectOf(e).Is(domain.EffectStop)
	})
}

// allUnsent stands for the numbers of all payouts that are not yet submitted.
const allUnsent = ""

// bookIfPaid books the payment of a payout that a request is about to end unsent.
func (l *Ledger) bookIfPaid(ctx context.Context, r *Request, number string) error {
	state, err := l.Recovery(ctx)
	if err != nil || !l.asksRails(state) {
		return err
	}
	if !l.mayEndPayout(ctx, r) {
		return nil
	}
	unsent := map[string]domain.Money{}
	err = l.View(ctx, r.Merchant, func(m *domain.Merchant) {
		payouts := m.Payouts
		if number != allUnsent {
			payouts = map[string]*domain.Payout{number: m.Payouts[number]}
		}
		for no, p := range payouts {
			if p != nil && p.IsOpen() && p.Rail == "" {
				unsent[no] = p.Money
			}
		}
	})
	if err != nil {
		return err
	}
	for no, amount := range unsent {
		if err := l.bookFoundPayment(ctx, r, no, amount); err != nil {
			return err
		}
	}
	return nil
}

func (l *Ledger) bookFoundPayment(ctx context.Context, r *Request, number string, unsent domain.Money) error {
	paid, err := l.o.FindPayment(ctx, r.Merchant, number)
	unanswered := err != nil && !errors.Is(err, ErrRecovering)
	canWait := r.Actor.Role == domain.RoleClock || r.Actor.Role == domain.RoleProcessor
	switch {
	case unanswered && canWait:
		return errors.Join(err, ErrRecovering)
	case unanswered: // a rail's outage must keep no person from stopping a payout
		return ctx.Err()
	}
	sameAmount := cmp.Or(paid.Money, unsent) == unsent // otherwise its statement opens a break
	if err != nil || paid.Rail == "" || !sameAmount {
		return err
	}
	booking := domain.BookLostPayout{Payout: number, Money: unsent, Rail: paid.Rail, RailID: paid.RailID, Evidence: "query of rail " + paid.Rail}
	_, err = l.bookLostPayout(ctx, Request{Merchant: r.Merchant, Actor: byPlatform}, booking)
	return err
}
