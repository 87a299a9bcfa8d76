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

// wouldReject reports whether a rule would end a payout at its submission.
func (l *Ledger) wouldReject(ctx context.Context, r *Request) bool {
	dryRun, _ := l.Check(ctx, *r) // the submission meets the same error
	return slices.ContainsFunc(dryRun.Events, func(e domain.Event) bool {
		_, rejected := e.(domain.PayoutRejected)
		return rejected
	})
}

// allUnsent stands for the numbers of all payouts that are not yet submitted.
const allUnsent = ""

// bookIfPaid books the payment of a payout that is about to end unsent.
func (l *Ledger) bookIfPaid(ctx context.Context, merchant, number string) error {
	state, err := l.Recovery(ctx)
	if err != nil || !l.asksRails(state) {
		return err
	}
	unsent := map[string]domain.Money{}
	err = l.View(ctx, merchant, func(m *domain.Merchant) {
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
		if err := l.bookFoundPayment(ctx, merchant, no, amount); err != nil {
			return err
		}
	}
	return nil
}

func (l *Ledger) bookFoundPayment(ctx context.Context, merchant, number string, unsent domain.Money) error {
	paid, err := l.o.FindPayment(ctx, merchant, number)
	if err != nil && !errors.Is(err, ErrRecovering) { // a rail's outage must keep nobody from stopping a payout
		return ctx.Err()
	}
	sameAmount := cmp.Or(paid.Money, unsent) == unsent // otherwise its statement opens a break
	if err != nil || paid.Rail == "" || !sameAmount {
		return err
	}
	booking := domain.BookLostPayout{Payout: number, Money: unsent, Rail: paid.Rail, RailID: paid.RailID, Evidence: "query of rail " + paid.Rail}
	_, err = l.bookLostPayout(ctx, Request{Merchant: merchant, Actor: byPlatform}, booking)
	return err
}
