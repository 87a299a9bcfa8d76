package ledger

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/domain"
)

// Orders is a trusted source of order facts: nil for an order that it does not have.
type Orders func(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)

// ErrOrderMissing is wrapped by an Orders whose source has dropped an order, so that the facts of the
// request must not stand. A code or an approval gets the error. Other steps are decided as ORDER_MISSING.
var ErrOrderMissing = errors.New("order was deleted at its source")

// LookAgain has a payout's order looked up at its code, approval, claim, rejection or cancellation, and
// before a late submission or a retry: it may have changed since the request. Call it before the first
// command, if at all.
func (l *Ledger) LookAgain(orders Orders) { l.orders.Store(&orders) }

// ordersAtOnce limits concurrent lookups for one code, which can confirm hundreds of remote orders.
const ordersAtOnce = 16

// addCurrentOrders completes a command that evaluates a payout again.
func (l *Ledger) addCurrentOrders(ctx context.Context, r *Request) (err error) {
	source := l.orders.Load()
	if source == nil || *source == nil {
		return nil
	}
	one := func(payout string, states ...domain.PayoutState) (*domain.OrderFacts, error) {
		facts, err := l.ordersOf(ctx, *source, r.Merchant, payout, states...)
		if len(facts) == 0 {
			return nil, err
		}
		return facts[0], err
	}
	// No member of staff sees the error of these steps, so the payout would wait for ever.
	unattended := func(payout string, states ...domain.PayoutState) (_ *domain.OrderFacts, missing bool, _ error) {
		facts, err := one(payout, states...)
		if errors.Is(err, ErrOrderMissing) {
			return nil, true, nil
		}
		return facts, false, err
	}
	switch c := r.Command.(type) {
	case domain.ConfirmSMS:
		var facts []*domain.OrderFacts
		facts, err = l.ordersOf(ctx, *source, r.Merchant, c.Payout, domain.AwaitingSMS)
		c.Orders = domain.Several(facts)
		r.Command = c
	case domain.ApprovePayout:
		c.Order, err = one(c.Payout, domain.AwaitingApproval)
		r.Command = c
	case domain.RejectPayout:
		c.Order = l.orderIfAvailable(ctx, *source, r.Merchant, c.Payout)
		r.Command = c
	case domain.CancelPayout:
		c.Order = l.orderIfAvailable(ctx, *source, r.Merchant, c.Payout)
		r.Command = c
	case domain.ClaimPayout:
		c.Order, c.OrderMissing, err = unattended(c.Payout, domain.Authorized)
		r.Command = c
	case domain.SubmitPayout:
		if c.Late {
			c.Order, c.OrderMissing, err = unattended(c.Payout, domain.Authorized)
			r.Command = c
		}
	case domain.RetryTransfer:
		if c.AfterRefusals {
			c.Order, c.OrderMissing, err = unattended(c.Payout, domain.Submitted, domain.Unknown)
			r.Command = c
		}
	}
	return err
}

// RuleAgainstRetry returns the first rule that a submitted payout fails with its order as it is now, or "".
func (l *Ledger) RuleAgainstRetry(ctx context.Context, merchant, payout string) (rule domain.Rule, _ error) {
	r := Request{Merchant: merchant, Command: domain.RetryTransfer{Payout: payout, AfterRefusals: true}}
	if err := l.addCurrentOrders(ctx, &r); err != nil {
		return "", err
	}
	retry := r.Command.(domain.RetryTransfer)
	err := l.view(ctx, merchant, func(m *domain.Merchant) { rule = m.RuleAgainstRetry(retry, l.o.Clock.Now()) }, retry)
	return rule, err
}

// declineLookupTimeout is short, because a payout may be submitted while its cancellation waits.
const declineLookupTimeout = time.Second

// orderIfAvailable returns the order of an open payout, or nil. No failure of a source may keep a
// person from stopping a payout.
func (l *Ledger) orderIfAvailable(ctx context.Context, source Orders, merchant, payout string) *domain.OrderFacts {
	orderNo := ""
	err := l.view(ctx, merchant, func(m *domain.Merchant) {
		if p := m.Payouts[payout]; p != nil && p.IsOpen() {
			orderNo = p.Order
		}
	})
	if err != nil || orderNo == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, declineLookupTimeout)
	defer cancel()
	facts, err := source(ctx, merchant, orderNo)
	if err != nil {
		return nil
	}
	return facts
}

// ordersOf looks up the orders of a payout and of those that share its code. A payout in another
// state needs none, so a retry gets its stored response while the source is unavailable.
func (l *Ledger) ordersOf(ctx context.Context, source Orders, merchant, payout string, states ...domain.PayoutState) ([]*domain.OrderFacts, error) {
	var orders []string
	if err := l.view(ctx, merchant, func(m *domain.Merchant) {
		p := m.Payouts[payout] // an open payout is always in memory
		if p == nil || !slices.Contains(states, p.State) {
			return
		}
		all, _ := m.Sharing(p)
		for _, q := range all {
			if q.Order != "" && !slices.Contains(orders, q.Order) {
				orders = append(orders, q.Order)
			}
		}
	}); err != nil {
		return nil, err
	}
	facts := make([]*domain.OrderFacts, len(orders))
	lookups, ctx := errgroup.WithContext(ctx)
	lookups.SetLimit(ordersAtOnce)
	for i, no := range orders {
		lookups.Go(func() (err error) {
			if facts[i], err = source(ctx, merchant, no); err != nil {
				return fmt.Errorf("recheck order %s: %w", no, err)
			}
			return nil
		})
	}
	err := lookups.Wait()
	return slices.DeleteFunc(facts, func(o *domain.OrderFacts) bool { return o == nil }), err
}
