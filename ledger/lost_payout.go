package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// BookLostPayout books a payment that the log lost, once, and closes the unassigned breaks about it.
// requester is the account that the payout counts for; an agent that the merchant does not have is
// replaced by the platform. A refusal is returned in the receipt and not recorded. A later
// call can supply the order that the booking lacked.
//
// The caller must make sure that no other merchant's stream has a request with this number.
func (l *Ledger) BookLostPayout(ctx context.Context, merchant string, requester domain.Actor, c domain.BookLostPayout) (Receipt, error) {
	by := withPersonOf(ctx, Request{Merchant: merchant, Actor: requester})
	booked, err := l.bookLostPayout(ctx, by, c)
	if err != nil || !booked.Repeated {
		return booked, err
	}
	receipt, err := l.nameLostOrder(ctx, by, c)
	switch order := namedOrder(receipt); {
	case err != nil:
		return Receipt{}, err
	case order == "":
		return booked, nil
	case order != c.OrderNo:
		return Receipt{}, &domain.Invalid{Field: "order_no", Why: "differs from order " + order + " of payout " + c.Payout}
	}
	return receipt, nil
}

// nameLostOrder gives a booked payout the command's order, if it awaits one.
func (l *Ledger) nameLostOrder(ctx context.Context, by Request, c domain.BookLostPayout) (Receipt, error) {
	if c.OrderNo == "" {
		return Receipt{}, nil
	}
	r := Request{Merchant: by.Merchant, Key: "lost-order:" + c.Payout, Actor: byPlatform, Via: by.Via, Person: by.Person, Credential: by.Credential, Command: c}
	stream := domain.MerchantStream(by.Merchant)
	receipt, err := l.Lookup(ctx, stream, r.Key)
	if err != nil || receipt.Repeated {
		return receipt, err
	}
	if receipt, err = l.Check(ctx, r); err != nil || namedOrder(receipt) == "" {
		return Receipt{}, err
	}
	if receipt, err = l.Do(ctx, r); errors.Is(err, ErrKeyReused) { // a concurrent call was first
		return l.Lookup(ctx, stream, r.Key)
	}
	return receipt, err
}

func namedOrder(r Receipt) string {
	for _, e := range r.Events {
		if named, ok := e.(domain.LostOrderNamed); ok {
			return named.OrderNo
		}
	}
	return ""
}

func (l *Ledger) bookLostPayout(ctx context.Context, by Request, c domain.BookLostPayout) (Receipt, error) {
	merchant := by.Merchant
	r := Request{Merchant: merchant, Key: "lost-payout:" + c.Payout, Actor: by.Actor, Via: by.Via, Person: by.Person, Credential: by.Credential, Command: c}
	stream := domain.MerchantStream(merchant)
	receipt, err := l.Lookup(ctx, stream, r.Key)
	if err != nil {
		return receipt, err
	}
	if !receipt.Repeated {
		if receipt, err = l.Check(ctx, r); err == nil && receipt.Refusal() != nil {
			r.Actor = byPlatform
			receipt, err = l.Check(ctx, r)
		}
		if err != nil || receipt.Refusal() != nil {
			return receipt, err
		}
		if err := l.assign(ctx, merchant, c); err != nil {
			return Receipt{}, err
		}
		if receipt, err = l.Do(ctx, r); errors.Is(err, ErrKeyReused) { // a concurrent booking was first
			receipt, err = l.Lookup(ctx, stream, r.Key)
		}
		if err != nil {
			return receipt, err
		}
	}
	_, breaks := l.recovery.about(domain.TransferReference(c.Payout, c.Transfer))
	for _, b := range breaks {
		if b.Outcome != domain.LinePaid || b.Rail != c.Rail || b.Theirs != c.Money && b.Theirs != (domain.Money{}) {
			continue
		}
		closed := domain.CloseUnassignedBreak{Break: b.Break, Resolution: domain.ResolvedOurError, Note: "booked as a lost payout of " + merchant}
		if _, err := l.CloseUnassignedBreak(ctx, closed); err != nil {
			return receipt, err
		}
	}
	return receipt, nil
}

// assign reserves a payout number for a merchant, unless another merchant has it.
func (l *Ledger) assign(ctx context.Context, merchant string, c domain.BookLostPayout) error {
	state, err := l.Recovery(ctx)
	if state.Complete && !state.Active { // this payment proves that there was a gap after all
		err = l.recordGap(ctx, state)
	}
	if err != nil {
		return err
	}
	assign := domain.AssignLostPayout{Number: c.Payout, Merchant: merchant, Money: c.Money, Rail: c.Rail, RailID: c.RailID}
	if _, err := l.doOnce(ctx, "assign:"+c.Payout, byPlatform, assign); err != nil {
		return err
	}
	if first, _ := l.recovery.about(c.Payout); first.Merchant != merchant {
		return &domain.Invalid{Field: "payout_no", Why: "was booked for merchant " + first.Merchant}
	}
	return nil
}

// about returns the assignment of a payout number, which is zero if it has none, and its open breaks.
func (s *recoveryState) about(number string) (domain.AssignLostPayout, []domain.BreakOpened) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.assigned[number], slices.Clone(s.breaks[number])
}

// payment returns what a rail is known to have paid under a number, and for whom if that is known.
func (s *recoveryState) payment(number string) (p domain.AssignLostPayout, found bool) {
	p, breaks := s.about(number)
	if p.Merchant != "" {
		return p, true
	}
	for _, b := range breaks {
		if b.Outcome == domain.LinePaid && b.Theirs != (domain.Money{}) {
			return domain.AssignLostPayout{Number: number, Money: b.Theirs, Rail: b.Rail, RailID: b.RailID}, true
		}
	}
	return p, false
}

// admit checks a payout request against the recovery state. A payout number follows from the merchant
// and the idempotency key, so a retry of a lost request identifies its payment: that is booked if it
// was not yet, and answer is its booking. Any other new request is rejected in recovery mode.
func (l *Ledger) admit(ctx context.Context, r *Request) (answer *Receipt, err error) {
	s := &l.recovery
	if !s.matters.Load() && !s.stale.Load() {
		return nil, nil
	}
	switch c := r.Command.(type) {
	case domain.ExpirePayout:
		if err := l.checkResumed(ctx); err != nil { // its provider may be paying it
			return nil, err
		}
		return nil, l.bookIfPaid(ctx, r, c.Payout)
	case domain.CancelPayout:
		if c.Others != nil {
			return nil, l.bookIfPaid(ctx, r, allUnsent)
		}
		return nil, l.bookIfPaid(ctx, r, c.Payout)
	case domain.RequestPayout:
		if c.Because != "" { // it may end the payout that it replaces
			if err := l.bookIfPaid(ctx, r, c.Replaces); err != nil {
				return nil, err
			}
		}
	case domain.RejectPayout:
		return nil, l.bookIfPaid(ctx, r, c.Payout)
	case domain.SubmitPayout:
		if c.Late {
			return nil, l.bookIfPaid(ctx, r, c.Payout)
		}
	case domain.CloseService:
		return nil, l.bookIfPaid(ctx, r, allUnsent)
	}
	c, ok := r.Command.(domain.RequestPayout)
	if !ok {
		return nil, nil
	}
	state, err := l.Recovery(ctx)
	if err != nil {
		return nil, err
	}
	paid, lost := s.payment(PayoutOfKey(r.Merchant, r.Key))
	if !lost && !state.Active {
		paid, err = l.unlistedPayment(ctx, r, state)
		lost = paid.Rail != ""
		if err != nil || !lost {
			return nil, err
		}
		paid.Money = cmp.Or(paid.Money, c.Money)
	}
	switch before, err := l.Recall(ctx, *r); {
	case err != nil:
		return nil, err
	case before.Repeated:
		return &before, nil
	case !lost:
		return nil, ErrRecovering
	case paid.Money != c.Money || paid.Merchant != "" && paid.Merchant != r.Merchant:
		return nil, fmt.Errorf("key %q: %w", r.Key, ErrKeyReused)
	}
	booking := domain.BookLostPayout{
		Payout: paid.Number, Money: paid.Money, Rail: paid.Rail, RailID: paid.RailID, Evidence: "the rail's record, and a retry of the request",
		Reason: c.Reason, OrderNo: c.OrderNo, Order: c.Order, Customer: c.Customer, Replaces: c.Replaces, AdditionalTo: c.AdditionalTo,
	}
	booked, err := l.bookLostPayout(ctx, *r, booking)
	if err == nil && booked.Repeated {
		_, err = l.nameLostOrder(ctx, *r, booking)
	}
	switch {
	case err != nil:
		return nil, err
	case booked.Refusal() != nil: // the merchant's registration was lost too
		return nil, ErrRecovering
	}
	booked.Repeated = true
	return &booked, nil
}
