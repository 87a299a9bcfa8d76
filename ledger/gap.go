package ledger

import (
	"context"
	"fmt"
	"strconv"

	"github.com/amends-ledger/amends/domain"
)

func (l *Ledger) recordGap(ctx context.Context, of Recovery) error {
	return l.tellMerchants(ctx, "record-gap", of, domain.RecordGap{Since: of.Since, RestoredAt: of.StartedAt})
}

// CheckGap records that the payments of a restore's gap were checked. Until then, a request for an order
// from before the restore needs an approval. It can be repeated, and returns ErrRecovering in recovery mode.
func (l *Ledger) CheckGap(ctx context.Context, c domain.CheckGap) error {
	if err := l.checkResumed(ctx); err != nil {
		return err
	}
	merchants, err := l.recovery.merchants.list(ctx, l.o.Store)
	if err != nil {
		return err
	}
	for _, merchant := range merchants {
		if err := l.checkGapOf(ctx, merchant, c); err != nil {
			return fmt.Errorf("check the gap of merchant %s: %w", merchant, err)
		}
	}
	return nil
}

func (l *Ledger) checkGapOf(ctx context.Context, merchant string, c domain.CheckGap) error {
	key := ""
	err := l.View(ctx, merchant, func(m *domain.Merchant) {
		unread, unplaced := m.GapDoubts()
		coversPayouts := c.Manual && unplaced != nil
		if unread || coversPayouts { // a payout that is booked later needs another check, and so another key
			key = "check-gap:" + strconv.FormatInt(m.Rev, 10)
		}
	})
	if err != nil || key == "" {
		return err
	}
	_, err = l.Do(ctx, withPersonOf(ctx, Request{Merchant: merchant, Key: key, Actor: byPlatform, Command: c}))
	return err
}
