package live

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/workflow/imported"
	"github.com/amends-ledger/amends/ledger"
)

const whyCancelled = "requested in the sandbox; the ledger went live"

// leaveSandbox prepares the merchants that a real rail is about to pay for. It runs before the rail is
// recorded, so a crash repeats it. It needs the turn.
func (l *State) leaveSandbox(ctx context.Context, to *ledger.Ledger) error {
	wasLive := func(merchant string) bool { return l.recorded.rail(merchant) != "" || l.inferred.rail(merchant) != "" }
	if !slices.ContainsFunc(l.settings.rails, func(r domain.RailWentLive) bool { return !wasLive(r.Merchant) }) {
		return nil
	}
	var leaving []string
	err := datadir.EachEvent(ctx, l.store, Everybody, func(merchant string, _ domain.Event, _ domain.Meta) error {
		if l.settings.rail(merchant) != "" && !wasLive(merchant) {
			leaving = append(leaving, merchant)
		}
		return nil
	}, domain.MerchantRegistered{})
	if err != nil {
		return err
	}
	for _, merchant := range leaving {
		madeUp, err := imported.FindSetUp(ctx, l.store, merchant)
		if err != nil {
			return err
		}
		if err := l.cancelSandboxPayouts(ctx, to, merchant, madeUp != nil); err != nil {
			return err
		}
		if madeUp == nil {
			continue
		}
		if err := madeUp.Remove(ctx, to); err != nil {
			return err
		}
	}
	return nil
}

// cancelSandboxPayouts cancels a merchant's unsubmitted payouts. Their codes and links were handed out as
// harmless, and must not move real money. Those since this node had its rails stay, unless an import's
// set-up may have decided them.
func (l *State) cancelSandboxPayouts(ctx context.Context, to *ledger.Ledger, merchant string, wasImported bool) error {
	payouts, err := unsubmittedPayouts(ctx, to, merchant)
	if err == nil && !wasImported {
		payouts, err = l.requestedInSandbox(ctx, merchant, payouts)
	}
	if err != nil {
		return err
	}
	for _, no := range payouts { // a refusal means that the payout has ended, or reached the sandbox
		if _, err := to.Do(ctx, ledger.Request{
			Merchant: merchant, Key: "go-live:" + no, Actor: domain.Actor{Role: domain.RoleOwner}, Via: string(domain.RolePlatform),
			Command: domain.CancelPayout{Payout: no, Why: whyCancelled},
		}); err != nil {
			return err
		}
	}
	return nil
}

func unsubmittedPayouts(ctx context.Context, of *ledger.Ledger, merchant string) (payouts []string, err error) {
	err = of.View(ctx, merchant, func(m *domain.Merchant) {
		for no, p := range m.Payouts {
			if p.IsOpen() && p.State != domain.Submitted && p.State != domain.Unknown {
				payouts = append(payouts, no)
			}
		}
	})
	slices.Sort(payouts)
	return payouts, err
}

// requestedInSandbox keeps the payouts from before this node had its rails.
func (l *State) requestedInSandbox(ctx context.Context, merchant string, payouts []string) ([]string, error) {
	since := map[string]bool{}
	for e, err := range l.store.ReadStream(ctx, domain.MerchantStream(merchant), -1, eventstore.ReadOptions{Backwards: true}) {
		if err != nil {
			return nil, err
		}
		if e.Position <= l.opened {
			break
		}
		if e.Type == domain.TypeName(domain.PayoutRequested{}) {
			no, err := domain.PayoutOf(e.Data)
			if err != nil {
				return nil, err
			}
			since[no] = true
		}
	}
	return slices.DeleteFunc(payouts, func(no string) bool { return since[no] }), nil
}
