package live

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// VoidSimulated lists the customers whom an earlier release told that they were paid, although the ledger was live
// and their merchant had no rail. It voids that merchant's tests now, as its first rail would. Nothing pays them
// again by itself.
func (l *State) VoidSimulated(ctx context.Context, to *ledger.Ledger) error {
	release, err := l.take(ctx)
	if err != nil {
		return err
	}
	defer release()
	end, err := l.store.Tail(ctx) // first, as in Record
	if err != nil {
		return err
	}
	if err := l.read(ctx); err != nil {
		return err
	}
	liveSince := l.recorded.first
	if liveSince == 0 || l.wasLive(Everybody) {
		return nil
	}
	var withoutRail []string
	err = datadir.EachEvent(ctx, l.store, Everybody, func(merchant string, _ domain.Event, _ domain.Meta) error {
		if !l.wasLive(merchant) {
			withoutRail = append(withoutRail, merchant)
		}
		return nil
	}, domain.MerchantRegistered{})
	if err != nil {
		return err
	}
	for _, merchant := range withoutRail {
		found, err := hasSimulatedSince(ctx, l.store, merchant, liveSince)
		if err == nil && found {
			_, err = voidTests(ctx, l.store, to, byPlatform(merchant), boundary{position: end + 1}, liveSince)
		}
		if err != nil {
			return fmt.Errorf("list the simulated payouts of merchant %s: %w", merchant, err)
		}
	}
	return nil
}

// hasSimulatedSince reports whether the sandbox has had a payout that was requested after a position, and is not
// voided. It reads backwards, so that a long history from before costs nothing at each start.
func hasSimulatedSince(ctx context.Context, store eventstore.Store, merchant string, since eventstore.Position) (bool, error) {
	stream := domain.MerchantStream(merchant)
	head, err := store.Head(ctx, stream)
	if err != nil {
		return false, err
	}
	simulated, voided := map[string]bool{}, map[string]bool{}
	for rec, err := range store.ReadStream(ctx, stream, head, eventstore.ReadOptions{Backwards: true}) {
		if err != nil || rec.Position < since {
			return false, err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return false, err
		}
		switch e := e.(type) {
		case domain.PayoutVoided:
			voided[e.Payout] = true
		case domain.PayoutSubmitted:
			simulated[e.Payout] = e.Rail == sandbox.Name
		case domain.PayoutRequested:
			if simulated[e.Payout] && !voided[e.Payout] && !domain.ImportedAfter(e, false) {
				return true, nil
			}
		}
	}
	return false, nil
}
