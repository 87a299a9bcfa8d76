package purchase

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/orders"
)

// A short number is an order's number without its # and its leading zeros. It may also be the whole number of another sale.

// speller is an Orders that finds a customer's order under another spelling of its number.
type speller interface {
	Spelling(ctx context.Context, merchant, customer, number string) (string, error)
}

// SameSale returns the other spelling of a stated number under which that customer's order is stored, or "".
// known is what Stated has returned for the number.
func (s *Registry) SameSale(ctx context.Context, merchant, number, customer string, known *domain.OrderFacts) (string, error) {
	store, ok := s.Orders.(speller)
	if !ok || customer == "" {
		return "", nil
	}
	if known != nil && known.Customer != "" {
		return "", nil
	}
	spelled, err := store.Spelling(ctx, merchant, customer, number)
	if spelled == "" || known == nil {
		return spelled, err
	}
	own, err := s.Orders.Order(ctx, merchant, known.ID) // nil if known is only a report
	if own != nil {
		return "", nil
	}
	return spelled, err
}

// IsRespelled reports whether a number has found an order only by gaining a # or by a change of its leading zeros.
func IsRespelled(asked, found string) bool {
	if asked == found || spellingKey(asked) != spellingKey(found) {
		return false
	}
	return !slices.ContainsFunc(pasted.OrderNumbers(asked), func(cleaned string) bool { return strings.EqualFold(cleaned, found) })
}

// paidAsShort returns a purchase's short number, if that has payouts on the same total and
// is no order of its own. Otherwise it returns "".
func (f Finder) paidAsShort(ctx context.Context, merchant string, p *orders.Purchase) (string, error) {
	short, used := strings.TrimLeft(p.ID, "#0"), false
	if short == p.ID || merchant == "" || p.Total.Minor == 0 {
		return "", nil
	}
	err := f.Ledger.ViewOrder(ctx, merchant, short, func(m *domain.Merchant) {
		used = m.Orders[short] != nil && m.Orders[short].Total == p.Total.Minor
	})
	if err != nil || !used {
		return "", err
	}
	others, _, err := f.Find(ctx, merchant, short)
	if hasOrder(others) {
		return "", nil
	}
	return short, err
}
