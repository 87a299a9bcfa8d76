package purchase

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/orders"
)

// KeepCopy stores the facts that a request is decided on, if they overrule its stored purchase, which may be nil,
// or are of another sale. See package ordercopy.
func (s *Registry) KeepCopy(ctx context.Context, merchant, key string, st Statement, facts, known *domain.OrderFacts) error {
	store := ordercopy.StoreOf(s.Orders)
	if store == nil || known == nil {
		return nil
	}
	same, err := s.isSameOrder(ctx, merchant, st.AsWhole(known), known)
	if err != nil {
		return err
	}
	overrules, err := s.overrules(ctx, merchant, facts, known)
	if err != nil || same && !overrules || checkPayable(st.Facts) != nil || s.isRetry(ctx, merchant, key) {
		return err
	}
	payouts, err := s.waitingPayouts(ctx, merchant, numbersOf(known.ID, known))
	if err != nil {
		return err
	}
	p, err := s.waitingPurchase(ctx, merchant, known, payouts)
	if err == nil && !same {
		err = s.addOwnSale(ctx, p, known.ID)
	}
	if err != nil {
		return err
	}
	p.Now = s.Clock.Now()
	stated := st.Facts
	if stated.ID != known.ID { // a part's date is not the whole's
		stated = &domain.OrderFacts{ID: stated.ID, Total: stated.Total}
	}
	return store.Add(ctx, p, ledger.PayoutOfKey(merchant, key), facts, stated)
}

func (f Finder) overrules(ctx context.Context, merchant string, facts, stored *domain.OrderFacts) (bool, error) {
	switch {
	case facts.Refunded.Minor < stored.Refunded.Minor, facts.Total.Minor != stored.Total.Minor:
		return true, nil
	case facts.State == stored.State:
		return false, nil
	}
	return f.stopsPayouts(ctx, merchant, stored.State)
}

// reportToWaiting passes a request's statement on to the payouts that wait on its purchase, which may be nil.
func (s *Registry) reportToWaiting(ctx context.Context, merchant, key string, st Statement, known *domain.OrderFacts) error {
	store := ordercopy.StoreOf(s.Orders)
	if store == nil || known == nil || st.Facts.Total.Currency != known.Total.Currency {
		return nil
	}
	// The ledger does not know a request that is still undecided, such as a batch's earlier row. So only the usual
	// copy, which has no refund or stop, relies on it to save a read.
	if st.Facts.Refunded.Minor == 0 && isPayable(domain.OrderState(st.Facts.State)) {
		payouts, err := s.waitingPayouts(ctx, merchant, numbersOf(known.ID, known))
		if payouts == nil {
			return err
		}
	}
	policy, err := s.policy(ctx, merchant)
	if err != nil || checkPayable(st.Facts) != nil || s.isRetry(ctx, merchant, key) {
		return err
	}
	stated := st.given()
	if stated.ID != known.ID {
		part, err := s.partOf(ctx, merchant, st, known)
		if err != nil {
			return err
		}
		stated.Refunded = orders.RefundOf(stated, policy)
		if part.ownAmounts { // that refund will be stored
			stated.Refunded = domain.Money{}
		}
	}
	return store.Report(ctx, &ordercopy.Purchase{Merchant: merchant, Facts: known, Policy: policy, Now: s.Clock.Now()}, stated)
}

// onlyReported is the first line of Supersedes in the stored facts of a later step, if they are no order.
const onlyReported = "reported\n"

// noteLimits gives a stored purchase the limits of the payouts that have their own. Their format is in
// domain/order_limits.go.
func noteLimits(stored *domain.OrderFacts, limits map[string]ordercopy.Limits) {
	var lines []string
	for _, payout := range slices.Sorted(maps.Keys(limits)) {
		l := limits[payout]
		lines = append(lines, fmt.Sprintf("%s %d %d %q", payout, l.Total, l.Refunded, l.State))
	}
	stored.Supersedes += strings.Join(lines, "\n")
}

// withLimitsOfWaiting returns the stored purchase under a number, or nil, and the limits of the payouts that have
// their own.
func (f Finder) withLimitsOfWaiting(ctx context.Context, merchant, number string) (_ *domain.OrderFacts, limits map[string]ordercopy.Limits, _ error) {
	facts, err := f.storedUnder(ctx, merchant, number)
	if facts != nil {
		limits, err = f.limitsOfWaiting(ctx, merchant, number, facts)
	}
	isOrder := facts != nil && facts.Supersedes != onlyReported
	if err != nil || isOrder {
		return facts, limits, err
	}
	return f.limitWaitingByTaken(ctx, merchant, number, facts, limits)
}

// OfWaiting returns the stored purchase of a payout under a number, or nil. If the payout has overruled the total
// or the refund, the result has those that limit it.
func (f Finder) OfWaiting(ctx context.Context, merchant, number, payout string) (_ *domain.OrderFacts, overruled bool, _ error) {
	facts, limits, err := f.withLimitsOfWaiting(ctx, merchant, number)
	if facts == nil {
		return nil, false, err
	}
	if l, kept := limits[payout]; kept {
		overruled = l.Total != facts.Total.Minor || l.Refunded != facts.Refunded.Minor
		facts.Total.Minor, facts.Refunded = l.Total, domain.Money{Minor: l.Refunded, Currency: facts.Total.Currency}
	}
	return Under(number, facts), overruled, err
}

// limitsOfWaiting returns the limits of the payouts under a number that have overruled a stored purchase, or nil.
func (f Finder) limitsOfWaiting(ctx context.Context, merchant, number string, stored *domain.OrderFacts) (map[string]ordercopy.Limits, error) {
	store := ordercopy.StoreOf(f.Orders)
	if store == nil || merchant == "" || !stored.FetchedAt.IsZero() { // fetched details always apply
		return nil, nil
	}
	payouts, err := f.waitingPayouts(ctx, merchant, []string{number})
	if err != nil || payouts == nil {
		return nil, err
	}
	p, err := f.waitingPurchase(ctx, merchant, stored, payouts)
	if err == nil {
		err = f.addOwnSale(ctx, p, number)
	}
	if err != nil {
		return nil, err
	}
	return store.Limits(ctx, p)
}

// waitingPayouts returns the open payouts under some numbers whose copies differed from the stored order, or nil.
func (f Finder) waitingPayouts(ctx context.Context, merchant string, numbers []string) (map[string]ordercopy.Limits, error) {
	return f.requestedLimits(ctx, merchant, numbers, func(b *domain.Basis) bool { return b.Supersedes != "" })
}

// requestedLimits returns those of the chosen open payouts under some numbers, or nil.
func (f Finder) requestedLimits(ctx context.Context, merchant string, numbers []string, chosen func(*domain.Basis) bool) (payouts map[string]ordercopy.Limits, _ error) {
	err := f.Ledger.ViewOrders(ctx, merchant, numbers, func(m *domain.Merchant) {
		for _, no := range numbers {
			for _, p := range openPayouts(m, no) {
				if !chosen(p.Basis) {
					continue
				}
				if payouts == nil {
					payouts = map[string]ordercopy.Limits{}
				}
				requested := &p.Basis.Order
				payouts[p.No] = ordercopy.Limits{Total: requested.Total, Refunded: requested.Refunded, State: requested.State}
			}
		}
	})
	return payouts, err
}

// waitingPurchase describes a stored purchase to an ordercopy.Store, except for the time.
func (f Finder) waitingPurchase(ctx context.Context, merchant string, stored *domain.OrderFacts, payouts map[string]ordercopy.Limits) (*ordercopy.Purchase, error) {
	policy, err := f.policy(ctx, merchant)
	if err != nil {
		return nil, err
	}
	others, err := f.ofOtherNumbers(ctx, merchant, stored.ID)
	return &ordercopy.Purchase{Merchant: merchant, Facts: stored, Others: others, Payouts: payouts, Policy: policy}, err
}
