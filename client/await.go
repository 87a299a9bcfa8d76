package client

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// endStatuses are those in which a payout waits for nothing.
var endStatuses = []string{"PAID", "FAILED", "CANCELLED", "EXPIRED", "REJECTED", "RETURNED", "REFUSED"}

// Most payouts end within moments, and the others can wait for a person for days.
const firstPoll, maxPoll = 10 * time.Millisecond, 2 * time.Second

// AwaitPayout polls until a payout is PAID, FAILED, CANCELLED, EXPIRED, REJECTED, RETURNED or
// REFUSED, and returns its record. Check its Status: a payout that was not paid is no error. The
// payout continues if ctx ends first. To follow many payouts, use Events.
func (m Merchant) AwaitPayout(ctx context.Context, payoutNo string, opts ...Option) (types.Payout, error) {
	for wait := firstPoll; ; wait = min(2*wait, maxPoll) {
		p, err := m.Payout(ctx, payoutNo, opts...)
		if err != nil || slices.Contains(endStatuses, p.Status) {
			return p, err
		}
		if err := m.c.sleep(ctx, wait); err != nil {
			return p, fmt.Errorf("await payout %s, which is %s: %w", payoutNo, p.Status, err)
		}
	}
}
