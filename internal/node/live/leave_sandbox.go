package live

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/policy/provisional"
	"github.com/amends-ledger/amends/ledger"
)

// wasLive needs the turn.
func (l *State) wasLive(merchant string) bool {
	return l.recorded.rail(merchant) != "" || l.inferred.rail(merchant) != ""
}

// leaveSandbox prepares the merchants that a real rail is about to pay for, and returns them. It runs before
// the rail is recorded, so a crash repeats it. Up to end, the log has no real payout of theirs. It needs the turn.
func (l *State) leaveSandbox(ctx context.Context, to *ledger.Ledger, end eventstore.Position) ([]string, error) {
	if !slices.ContainsFunc(l.settings.rails, func(r domain.RailWentLive) bool { return !l.wasLive(r.Merchant) }) {
		return nil, nil
	}
	var leaving []string
	err := datadir.EachEvent(ctx, l.store, Everybody, func(merchant string, _ domain.Event, _ domain.Meta) error {
		if l.settings.rail(merchant) != "" && !l.wasLive(merchant) {
			leaving = append(leaving, merchant)
		}
		return nil
	}, domain.MerchantRegistered{})
	if err != nil {
		return nil, err
	}
	for _, merchant := range leaving {
		if _, err := voidTests(ctx, l.store, to, byPlatform(merchant), boundary{position: end + 1, endsSandbox: true}, l.recorded.first); err != nil {
			return nil, err
		}
	}
	return leaving, nil
}

// voidStragglers voids the tests that other nodes accepted while the merchants went live. If it fails,
// GuardSubmit still pays none of them, and a condition reports them. It needs the turn.
func (l *State) voidStragglers(ctx context.Context, to *ledger.Ledger, merchants []string) {
	for _, merchant := range merchants {
		if _, err := voidRemaining(ctx, l.store, to, byPlatform(merchant), &l.recorded); err != nil {
			slog.Warn("going live: tests may be left to void", "merchant", merchant, "error", err)
		}
	}
}

func byPlatform(merchant string) ledger.Request {
	return ledger.Request{Merchant: merchant, Actor: domain.Actor{Role: domain.RolePlatform}}
}

// VoidTests voids the tests that a live merchant still has, and counts them. by names the merchant, and
// who is recorded.
func VoidTests(ctx context.Context, store eventstore.Store, to *ledger.Ledger, by ledger.Request) (int, error) {
	var recorded providers
	if _, err := recorded.readRecorded(ctx, store, 0); err != nil {
		return 0, err
	}
	if recorded.rail(by.Merchant) == "" {
		return 0, &domain.Invalid{Field: "merchant", Why: "has no rail yet: its tests are voided when it gets one"}
	}
	return voidRemaining(ctx, store, to, by, &recorded)
}

func voidRemaining(ctx context.Context, store eventstore.Store, to *ledger.Ledger, by ledger.Request, recorded *providers) (int, error) {
	n, err := voidTests(ctx, store, to, by, recorded.boundaryOf(by.Merchant), recorded.first)
	if err != nil {
		return n, err
	}
	if err := provisional.WithdrawRest(ctx, store, to, by.Merchant); err != nil {
		return n, fmt.Errorf("withdraw the made-up money: %w", err)
	}
	return n, nil
}
