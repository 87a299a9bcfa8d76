package purchase

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// hasOrder reports whether Purchases has found more than a report.
func hasOrder(found []orders.Purchase) bool { return len(found) > 0 && !found[0].OnlyReported }

// reported returns the total, refund and stop that requests have stated of an order that is not stored, under the
// first of some numbers that has a refund or a stop. Otherwise it returns nil.
func (s *Registry) reported(ctx context.Context, merchant string, numbers []string) (*domain.OrderFacts, error) {
	for _, number := range numbers {
		all, _, err := s.Orders.Purchases(ctx, merchant, number)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(all, func(p orders.Purchase) bool { return p.OnlyReported && p.Reported != nil }); i >= 0 {
			return s.Facts(ctx, merchant, &all[i])
		}
	}
	return nil, nil
}

// inPlaceOfOrder returns what was reported of an unknown order, if the policy would pay without any. A report
// limits a payout, but is not the order that a policy requires.
func (s *Registry) inPlaceOfOrder(ctx context.Context, merchant, text string) (*domain.OrderFacts, error) {
	numbers := pasted.OrderNumbers(text)
	long, err := s.Orders.LongNumbers(ctx, merchant, pasted.OrderNumber(text))
	if err != nil {
		return nil, err
	}
	report, err := s.reported(ctx, merchant, append(numbers, long...))
	if report == nil {
		return nil, err
	}
	policy, err := s.policy(ctx, merchant)
	if policy == nil || policy.OrderRequired {
		return nil, err
	}
	return report, nil
}

// tookOver reports whether an order has taken a report over from one of its short numbers, if it arrived later.
func tookOver(order, report *domain.OrderFacts) bool {
	return order.Total == report.Total && slices.Contains(pasted.ShortNumbers(order.ID), report.ID)
}

// WithShortReport returns a stored order with the report, which may be nil, under the short number that a request gave.
func WithShortReport(long, report *domain.OrderFacts) *domain.OrderFacts {
	if long == nil || report == nil || tookOver(long, report) {
		return long
	}
	both, strictest := *long, orders.Strictest(long, report, nil)
	both.State, both.Refunded = strictest.State, strictest.Refunded
	return &both
}

// unlessReportedApart returns an order that a number has found under another spelling, or nil if requests have
// reported a refund or a stop under that number which the order lacks. The number may then be another sale's.
func (s *Registry) unlessReportedApart(ctx context.Context, merchant string, spellings []string, found *domain.OrderFacts) (*domain.OrderFacts, error) {
	report, err := s.reported(ctx, merchant, spellings)
	if err != nil {
		return nil, err
	}
	if report == nil {
		return found, nil
	}
	if !tookOver(found, report) || found.Refunded.Minor < report.Refunded.Minor || differs(report.State, found.State) {
		return nil, nil
	}
	return found, nil
}
