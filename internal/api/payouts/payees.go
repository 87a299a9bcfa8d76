package payouts

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/projections/records"
)

// requestedPayee is the masked account of a request and its origin, as its record would show them.
// It has none if the events leave the account to the customer.
func (s *Handlers) requestedPayee(ctx context.Context, merchant string, command domain.Command, events []domain.Event) (masked, origin string, err error) {
	for _, e := range events {
		if requested, ok := e.(domain.PayoutRequested); ok && requested.Claim == domain.ClaimAccount {
			return "", "", nil
		}
	}
	request, _ := command.(domain.RequestPayout)
	if origin = string(request.PayeeOrigin()); origin != "" {
		masked, _, err = s.Privacy.MaskedPayee(ctx, merchant, request.PaidTo())
	}
	return masked, origin, err
}

// orderPayee is the masked account that a payout's order named. It reads the request's event,
// because the order may have changed since, or may have been stated in the request alone.
func (s *Handlers) orderPayee(ctx context.Context, merchant, payout string) (masked string, err error) {
	story, err := records.Show(ctx, s.Views, merchant, payout)
	if err != nil || len(story.Steps) == 0 {
		return "", err
	}
	e, err := s.EventAt(ctx, merchant, story.Steps[0].Revision)
	requested, _ := e.(domain.PayoutRequested)
	order := requested.Order
	if order == nil || order.Supplied.Account != "" { // an account from staff is not the one that was replaced
		return "", err
	}
	masked, _, err = s.Privacy.MaskedPayee(ctx, merchant, cmp.Or(order.Payee, order.Customer))
	return masked, err
}

// otherCustomers counts the other customers that an open payout's account has collected for
// within the longest window. Only accounts that are not on their order are tracked.
func otherCustomers(m *domain.Merchant, p *domain.Payout, now time.Time) int {
	account := m.Customers[p.AccountID]
	if !p.NotOnOrder || account == nil {
		return 0
	}
	others, own, from := map[string]bool{}, "", now.AddDate(0, 0, -domain.MaxWindowDays)
	for _, paid := range account.Recent {
		switch {
		case paid.Payout == p.No:
			own = paid.For
		case paid.At.After(from) && !p.Customer.Is(paid.For):
			others[paid.For] = true
		}
	}
	delete(others, own)
	return len(others)
}

// customersAtAccount counts the other customers of a request's account, as its limit does. An automated
// agent learns nothing about other customers.
func (s *Handlers) customersAtAccount(ctx context.Context, c *route.Call, command domain.Command) (int, error) {
	request, _ := command.(domain.RequestPayout)
	if c.Automated() || !request.PayeeOrigin().NotOnOrder() {
		return 0, nil
	}
	limits, _, err := s.Ledger.Limits(ctx, c.Merchant, c.Actor, &request.PayoutTerms)
	for _, l := range limits {
		if l.Rule == domain.RulePayeeLimitExceeded && l.Used != "" {
			return strconv.Atoi(l.Used)
		}
	}
	return 0, err
}
