package ledger

import (
	"cmp"
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
)

// After a gap, any request may repeat one that was paid and is in no statement yet. If it is sent, it has
// its old number, which a rail pays once. If it is refused or ends unsent, the customer would be paid
// under a new number. So the rails are asked first.

func (l *Ledger) asksRails(state Recovery) bool {
	recentGap := state.hasGap() && l.o.Clock.Now().Sub(state.StartedAt) < gapSettles
	return recentGap && !state.Active && l.o.FindPayment != nil
}

// unlistedPayment finds the payment of a request that would be turned down.
func (l *Ledger) unlistedPayment(ctx context.Context, r *Request, state Recovery) (none domain.AssignLostPayout, _ error) {
	if !l.asksRails(state) {
		return none, nil
	}
	dryRun, err := l.Check(ctx, *r)
	turnedDown := err != nil || dryRun.Refusal() != nil
	answered := dryRun.Repeated || errors.Is(err, ErrKeyReused)
	if !turnedDown || answered {
		return none, nil
	}
	return l.o.FindPayment(ctx, r.Merchant, PayoutOfKey(r.Merchant, r.Key))
}

// bookIfPaid books the payment of a payout that is about to end unsent.
func (l *Ledger) bookIfPaid(ctx context.Context, merchant, number string) error {
	state, err := l.Recovery(ctx)
	if err != nil || !l.asksRails(state) {
		return err
	}
	var unsent domain.Money
	err = l.View(ctx, merchant, func(m *domain.Merchant) {
		if p := m.Payouts[number]; p != nil && p.IsOpen() && p.Rail == "" {
			unsent = p.Money
		}
	})
	if err != nil || unsent.Minor == 0 {
		return err
	}
	paid, err := l.o.FindPayment(ctx, merchant, number)
	sameAmount := cmp.Or(paid.Money, unsent) == unsent // otherwise its statement opens a break
	if err != nil || paid.Rail == "" || !sameAmount {
		return err
	}
	booking := domain.BookLostPayout{Payout: number, Money: unsent, Rail: paid.Rail, RailID: paid.RailID, Evidence: "query of rail " + paid.Rail}
	_, err = l.bookLostPayout(ctx, Request{Merchant: merchant, Actor: byPlatform}, booking)
	return err
}
