package purchase

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/projections/exposure"
)

// RefundedOrder returns the number that a refund is recorded under: the one that already has its
// reference, so that it counts once, and else the main number.
func (s *Registry) RefundedOrder(ctx context.Context, merchant, number, reference string) (string, error) {
	number, err := s.OrderNumber(ctx, merchant, number)
	if err != nil {
		return number, err
	}
	facts, err := s.stored(ctx, merchant, number)
	if err != nil || facts == nil {
		return number, err
	}
	for _, part := range partsOf(facts) {
		recorded := false
		err := s.Ledger.ViewOrder(ctx, merchant, part, func(m *domain.Merchant) {
			recorded = m.Orders[part] != nil && slices.Contains(m.Orders[part].Refunds, reference)
		})
		if err != nil || recorded {
			return part, err
		}
	}
	return facts.ID, nil
}

// warnOfRefunds raises a warning for each order that was just stored with a refund that its payouts
// did not know of. The orders are stored whatever happens here, so a failure is only logged;
// storing them again repeats the check.
func (s *Registry) warnOfRefunds(ctx context.Context, c Caller, stored []orders.Patch) {
	policy, err := s.policy(ctx, c.Merchant)
	s.logUnchecked(ctx, c, err)
	var refunded []string
	ended := map[string]bool{} // by state: an import has thousands of orders and few states
	for i := range stored {
		p := &stored[i]
		if _, read := ended[p.Facts.State]; !read {
			ended[p.Facts.State] = mayBeRefunded(p.Facts.State, policy)
		}
		if p.Facts.Refunded.Minor > 0 || len(p.Refunds) > 0 || ended[p.Facts.State] {
			refunded = append(refunded, p.Facts.ID)
		}
	}
	if len(refunded) > 0 {
		s.logUnchecked(ctx, c, s.checkRefunded(ctx, c, refunded))
	}
}

// mayBeRefunded includes a closed order, which is stored as refunded if it was shipped. policy may be nil.
func mayBeRefunded(said string, policy *domain.Policy) bool {
	state := domain.OrderState(said)
	if policy != nil {
		state, _ = policy.ReadOrderState(said)
	}
	return state == domain.OrderRefunded || state == domain.OrderCancelled
}

// WarnOfRefund warns of the payouts under a purchase's other numbers, because ObserveRefund sees only its own.
// The refund is recorded whatever happens here, so a failure is only logged.
func (s *Registry) WarnOfRefund(ctx context.Context, c Caller, orderNo string) {
	facts, err := s.OfPayout(ctx, c.Merchant, orderNo)
	if err == nil && len(partsOf(facts)) > 0 {
		err = s.checkRefunded(ctx, c, partsOf(facts))
	}
	s.logUnchecked(ctx, c, err)
}

func (s *Registry) logUnchecked(ctx context.Context, c Caller, err error) {
	if err != nil {
		s.Log.WarnContext(ctx, "api: cannot check stored orders for refunds after payouts", "request_id", c.RequestID, "error", oneLine(err))
	}
}

func (s *Registry) checkRefunded(ctx context.Context, c Caller, numbers []string) error {
	if err := s.Reader.WaitForTail(ctx, exposure.Name); err != nil {
		return err
	}
	numbers, err := s.WithParts(ctx, c.Merchant, numbers)
	if err != nil {
		return err
	}
	payouts, err := exposure.PayoutsOn(ctx, s.Reader.Views, c.Merchant, numbers)
	if err != nil {
		return err
	}
	checked := map[[2]string]bool{}
	for _, p := range payouts {
		if order := [2]string{p.Merchant, p.OrderNo}; !checked[order] {
			checked[order] = true
			if err := s.checkRefundedOrder(ctx, c, p.Merchant, p.OrderNo); err != nil {
				return fmt.Errorf("order %s: %w", p.OrderNo, err)
			}
		}
	}
	return nil
}

func (s *Registry) checkRefundedOrder(ctx context.Context, c Caller, merchant, no string) error {
	facts, err := s.OfPayout(ctx, merchant, no)
	if err != nil || facts == nil {
		return err
	}
	story, err := exposure.Show(ctx, s.Reader.Views, merchant, no)
	if err != nil {
		return err
	}
	policy, err := s.policy(ctx, merchant)
	if err != nil {
		return err
	}
	facts.Refunded = domain.Money{Minor: orders.RefundOf(facts, policy).Minor, Currency: facts.Total.Currency}
	cost, err := s.Cost(ctx, merchant, no, facts)
	if err != nil {
		return err
	}
	if facts.Parts != nil {
		facts.Refunded.Minor = cost.Refunded
	}
	// What has left the total was refunded or split off. It matters once the rest is less than the payouts.
	lost := story.Paid - facts.Total.Minor
	if lost > 0 && cost.Remaining() < 0 {
		facts.Total.Minor += lost
		facts.Refunded.Minor += lost
	}
	known := story.Refunded()
	for _, w := range story.Warnings {
		known = max(known, w.Refunded)
	}
	if facts.Refunded.Minor <= known || string(facts.Total.Currency) != story.Currency {
		return nil
	}
	command := domain.CheckRefunded{OrderNo: no, Total: facts.Total, Refunded: facts.Refunded}
	key := fmt.Sprintf("refunded:%x", sha256.Sum256(fmt.Append(nil, c.Actor, command))) // two uploads at once warn once
	c.Merchant = merchant
	_, err = s.Ledger.Do(ctx, c.request(key, command))
	return err
}
