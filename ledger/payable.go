package ledger

import (
	"context"

	"github.com/amends-ledger/amends/domain"
)

// payable asks whether a payout could be paid at all, of requests for one. It first gives the
// request its kind of claim link, which is no part of the fingerprint.
func (l *Ledger) payable(ctx context.Context, r *Request) error {
	if l.o.Payable == nil && l.o.Claims == nil && l.o.ClaimFor == nil && r.Veto == nil {
		return nil
	}
	if _, ok := r.Command.(domain.RequestPayout); !ok || r.Merchant == "" {
		return nil
	}
	c := r.Command.(domain.RequestPayout) // declared late, since it escapes to the heap
	err := r.Veto
	if err == nil {
		err = l.Route(ctx, r.Merchant, &c.PayoutTerms)
		if c.Claim != r.Command.(domain.RequestPayout).Claim {
			r.Command = c
		}
	}
	if err == nil {
		return nil
	}
	// What was answered is answered the same for ever, whatever pays today.
	before, unasked := l.Recall(ctx, *r)
	if unasked != nil && r.Veto != nil {
		return unasked
	}
	if unasked != nil || before.Repeated {
		return nil
	}
	return err
}

// Route sets the kind of claim that terms need, and returns why their rail cannot pay them. It
// records nothing.
func (l *Ledger) Route(ctx context.Context, merchant string, terms *domain.PayoutTerms) (err error) {
	claims := l.o.Claims != nil && l.o.ClaimFor == nil
	if l.o.ClaimFor != nil {
		terms.Claim, err = l.o.ClaimFor(ctx, merchant, terms)
	}
	if claims && l.o.ClaimsAt != nil {
		claims, err = l.o.ClaimsAt(ctx, merchant)
	}
	if err == nil && claims {
		terms.Claim, err = l.o.Claims(ctx, terms)
	}
	if err == nil && l.o.Payable != nil {
		err = l.o.Payable(ctx, merchant, terms)
	}
	return err
}

// AccountRefused is domain.Order.Refused on a merchant's current state. Most requests ask it, so like
// ViewIf it waits for commands that are being stored only if the answer would be yes.
func (l *Ledger) AccountRefused(ctx context.Context, merchant, order, account string) (refused bool, err error) {
	isRefused := func(m *domain.Merchant) bool { return m.Orders[order].Refused(account) }
	t := l.newTask()
	t.merchant, t.stream = merchant, domain.MerchantStream(merchant)
	t.reads = []domain.Command{domain.ObserveRefund{OrderNo: order}}
	t.look = func(m *domain.Merchant) { refused = isRefused(m) }
	if !l.o.Store.Caps().Shared {
		t.needed = isRefused
	}
	if err := l.carryOut(ctx, t).Err; err != nil {
		return false, err
	}
	return refused, nil
}
