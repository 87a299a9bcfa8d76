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
		if err = l.askRail(ctx, r.Merchant, &c.PayoutTerms); c.Claim != r.Command.(domain.RequestPayout).Claim {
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

// askRail sets the kind of claim that terms need, and returns why their rail cannot pay them.
func (l *Ledger) askRail(ctx context.Context, merchant string, terms *domain.PayoutTerms) (err error) {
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
