package ledger

import (
	"context"

	"github.com/amends-ledger/amends/domain"
)

// payable asks whether a payout could be paid at all, of requests for one. It first gives the
// request its kind of claim link, which is no part of the fingerprint.
func (l *Ledger) payable(ctx context.Context, r *Request) error {
	if l.o.Payable == nil && l.o.Claims == nil && r.Veto == nil {
		return nil
	}
	if _, ok := r.Command.(domain.RequestPayout); !ok || r.Merchant == "" {
		return nil
	}
	c := r.Command.(domain.RequestPayout) // declared late, since it escapes to the heap
	err, claims := r.Veto, l.o.Claims != nil
	if err == nil && claims && l.o.ClaimsAt != nil {
		claims, err = l.o.ClaimsAt(ctx, r.Merchant)
	}
	if err == nil && claims {
		c.Claim, err = l.o.Claims(ctx, &c.PayoutTerms)
		r.Command = c
	}
	if err == nil && l.o.Payable != nil {
		err = l.o.Payable(ctx, r.Merchant, &c.PayoutTerms)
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
