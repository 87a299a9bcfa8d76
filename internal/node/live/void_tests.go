package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

const (
	// voidBatch is how many commands share a write.
	voidBatch = 200
	// voidAttempts limits how often the sandbox or another node may change a test between its reading and its voiding.
	voidAttempts = 5
)

// voidTests voids the tests that a merchant requested before a boundary, closes the sandbox's breaks, and
// counts the tests. From liveSince on, the ledger was live for others, so a test may have been meant.
// by names the merchant, and who is recorded.
func voidTests(ctx context.Context, store eventstore.Store, to *ledger.Ledger, by ledger.Request, before boundary, liveSince eventstore.Position) (voided int, err error) {
	merchant := by.Merchant
	for attempt := range voidAttempts {
		found := newSandboxPast(merchant, before)
		if err := found.read(ctx, store); err != nil {
			return voided, fmt.Errorf("find the tests of merchant %s: %w", merchant, err)
		}
		if attempt == 0 && len(found.differences) > 0 {
			if err := reverse(ctx, to, by, found.differences); err != nil {
				return 0, err
			}
			continue // that has reopened their breaks
		}
		var n int
		n, err = issue(ctx, to, found.requests(by, liveSince))
		voided += n
		_, stale := errors.AsType[*domain.Invalid](err)
		_, overtaken := errors.AsType[*workflow.Refused](err)
		if !stale && !overtaken {
			break
		}
	}
	if err != nil {
		return voided, fmt.Errorf("void the tests of merchant %s: %w", merchant, err)
	}
	return voided, nil
}

// reverse takes back the differences that were booked for the sandbox's breaks. One that is refused must not
// keep the merchant from going live: the bank reconciliation shows it.
func reverse(ctx context.Context, to *ledger.Ledger, by ledger.Request, differences []domain.ReverseAdjustment) error {
	for _, c := range slices.Backward(differences) {
		by.Key, by.Command = workflow.KeyOrNew(""), c
		_, err := workflow.Do(ctx, to, by)
		_, refused := errors.AsType[*workflow.Refused](err)
		_, invalid := errors.AsType[*domain.Invalid](err)
		if refused || invalid {
			slog.Warn("going live: a difference of the sandbox stays booked", "merchant", by.Merchant, "break", c.Reference, "error", err)
		} else if err != nil {
			return fmt.Errorf("reverse the difference of break %s: %w", c.Reference, err)
		}
	}
	return nil
}

// issue counts the payouts that it has voided.
func issue(ctx context.Context, to *ledger.Ledger, all []ledger.Request) (voided int, err error) {
	isVoid := func(e domain.Event) bool { _, is := e.(domain.PayoutVoided); return is }
	for some := range slices.Chunk(all, voidBatch) {
		for i, r := range to.DoBatch(ctx, some) {
			switch {
			case r.Err != nil:
				err = cmp.Or(err, r.Err)
			case r.Receipt.Refusal() != nil:
				err = cmp.Or[error](err, &workflow.Refused{Request: some[i], Receipt: r.Receipt})
			case slices.ContainsFunc(r.Receipt.Events, isVoid):
				voided++
			}
		}
		if err != nil {
			break
		}
	}
	return voided, err
}
