package payout

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

// findOrder sets the order's facts and the number under which the payout is counted.
func (s *preparation) findOrder(ctx context.Context) (err error) {
	switch {
	case s.Order != nil && s.Order.Typed:
		err = s.takeTypedOrder(ctx)
	case s.Order != nil:
		err = s.takeStatedOrder(ctx)
	case s.Terms.OrderNo != "":
		err = s.takeCurrentOrder(ctx)
	}
	if err != nil {
		return err
	}
	mainNo := s.Terms.OrderNo // the payout may be numbered by a part, but the articles are stored under this
	if s.Terms.Order != nil {
		mainNo = s.Terms.Order.ID
	}
	if s.shortOrderNo != "" {
		s.Terms.Order = purchase.Under(s.shortOrderNo, s.Terms.Order)
	}
	if err := s.numberPayout(ctx); err != nil {
		return err
	}
	if err := s.checkCurrency(); err != nil {
		return err
	}
	return s.checkArticle(ctx, mainNo)
}

func (s *preparation) takeCurrentOrder(ctx context.Context) (err error) {
	s.Terms.Order, err = s.Purchases.Current(ctx, s.Merchant, s.Terms.OrderNo)
	if err != nil {
		return err
	}
	order := s.Terms.Order
	if order == nil {
		return nil
	}
	if err := s.checkShortNumber(ctx, order); err != nil {
		return err
	}
	return s.checkNotErased(ctx, order)
}

// checkShortNumber refuses a number that lacks the # or the zeros of its order, and so may be another sale's, unless
// the request says whom it is for. The ledger compares a named customer with the order's.
func (s *preparation) checkShortNumber(ctx context.Context, order *domain.OrderFacts) error {
	compared := s.Customer != "" && order.Customer != ""
	if compared || !namesSomebody(order) {
		return nil
	}
	t := &s.Terms
	err := s.Purchases.CheckFoundExactly(ctx, s.Merchant, t.OrderNo, order)
	if _, ambiguous := errors.AsType[*purchase.Ambiguous](err); !ambiguous || order.Customer == "" {
		return err
	}
	named := slices.DeleteFunc(append([]string{t.Replaces, t.Earlier}, domain.Each(t.AdditionalTo)...), func(no string) bool { return no == "" })
	continues := false
	viewErr := s.Ledger.ViewPayouts(ctx, s.Merchant, named, func(m *domain.Merchant) {
		continues = slices.ContainsFunc(named, func(no string) bool { return m.Payouts[no] != nil && m.Payouts[no].Customer.Is(order.Customer) })
	})
	if continues || viewErr != nil {
		return viewErr
	}
	return err
}

func namesSomebody(order *domain.OrderFacts) bool { return order.Customer != "" || order.Payee != "" }

// checkNotErased accepts a nil order.
func (s *preparation) checkNotErased(ctx context.Context, order *domain.OrderFacts) error {
	if order == nil {
		return nil
	}
	return s.Privacy.CheckNotErased(ctx, s.Merchant, order.Customer)
}

// checkCurrency leaves a stated order to the ledger, which names the field that is wrong.
func (s *preparation) checkCurrency() error {
	order, currency := s.Terms.Order, s.Terms.Money.Currency
	if s.Order != nil || order == nil || order.Total.Currency == currency {
		return nil
	}
	return &FieldError{"order_no", "the order is in " + string(order.Total.Currency) + ", but the payout is in " + string(currency) + "; both must be in the merchant's currency"}
}

func (s *preparation) checkArticle(ctx context.Context, orderNo string) error {
	name := article.Name(s.Article)
	if name == "" {
		return nil
	}
	item, err := s.StoredItem(ctx, s.Merchant, orderNo)
	if err != nil {
		return err
	}
	if !slices.Contains(article.Split(item), name) {
		return &FieldError{"article", "the stored order has no such article; use one of its articles, or omit the field"}
	}
	return nil
}
