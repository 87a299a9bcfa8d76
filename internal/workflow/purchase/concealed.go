package purchase

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
)

// A waiting payout whose copy has overruled the stored details ignores them until they change. An order shows only
// its highest refund and its firmest stop, so the platform can state another without changing it. The stored facts
// therefore note in their own Supersedes what they conceal, and a different note narrows the payout's copy.

type concealer interface {
	Concealed(ctx context.Context, merchant, orderNo string, policy *domain.Policy) (orders.Concealed, error)
}

func mayConceal(stored *domain.OrderFacts) bool {
	return stored.Refunded.Minor > 0 || !isPayable(domain.OrderState(stored.State))
}

// concealed returns the note of a stored purchase, or "". Its format is in domain/concealed.go. Its refund and stop are
// what its orders conceal, and what is stored under the purchase's other numbers.
func (f Finder) concealed(ctx context.Context, merchant string, stored *domain.OrderFacts) (string, error) {
	store, ok := f.Orders.(concealer)
	if !ok || !mayConceal(stored) {
		return "", nil
	}
	all, _, err := f.Find(ctx, merchant, stored.ID)
	if err != nil || len(all) == 0 {
		return "", err
	}
	whole := &all[0]
	hidden, err := f.concealedByOrders(ctx, store, merchant, whole)
	if err != nil {
		return "", err
	}
	whole.State, whole.Refunded.Minor = hidden.State, 0
	others, err := f.Facts(ctx, merchant, whole)
	if err != nil {
		return "", err
	}
	var confirmations string
	if hidden.Confirmations > 0 {
		confirmations = strconv.Itoa(hidden.Confirmations)
	}
	refunded := min(max(hidden.Refunded, others.Refunded.Minor), stored.Refunded.Minor)
	if refunded == 0 && others.State == "" {
		return confirmations, nil
	}
	return fmt.Sprintf("%s.%d.%d-%d.%s", confirmations, refunded, hidden.Statements, others.Refunded.Minor, others.State), nil
}

// concealedByOrders combines what the stored orders of a purchase conceal. Only the main order's stop is the purchase's.
func (f Finder) concealedByOrders(ctx context.Context, store concealer, merchant string, p *orders.Purchase) (orders.Concealed, error) {
	policy, err := f.policy(ctx, merchant)
	if err != nil {
		return orders.Concealed{}, err
	}
	all, err := store.Concealed(ctx, merchant, p.ID, policy)
	if err != nil {
		return all, err
	}
	for _, no := range p.Stored {
		part, err := store.Concealed(ctx, merchant, no, policy)
		if err != nil {
			return all, err
		}
		all.Refunded = max(all.Refunded, part.Refunded)
		all.Statements, all.Confirmations = all.Statements+part.Statements, all.Confirmations+part.Confirmations
	}
	stops, err := f.stopsPayouts(ctx, merchant, all.State)
	if !stops {
		all.State = ""
	}
	return all, err
}

// noteConcealed gives a stored purchase its note, if a payout under a number has overruled it and is still open.
func (f Finder) noteConcealed(ctx context.Context, merchant, number string, stored *domain.OrderFacts) error {
	copies, err := f.waitingCopies(ctx, merchant, stored, []string{number})
	if copies != nil {
		stored.Supersedes, err = f.concealed(ctx, merchant, stored)
	}
	return err
}

// waitingCopy is the copy of an order that an open payout was requested with.
type waitingCopy struct {
	domain.OrderFacts
	requestedAt time.Time
}

// waitingCopies returns those under some numbers that may have overruled the refund or the stop of a stored purchase.
func (f Finder) waitingCopies(ctx context.Context, merchant string, stored *domain.OrderFacts, numbers []string) (copies []waitingCopy, _ error) {
	if merchant == "" || !mayConceal(stored) {
		return nil, nil
	}
	err := f.Ledger.ViewOrders(ctx, merchant, numbers, func(m *domain.Merchant) {
		for _, no := range numbers {
			for _, p := range openPayouts(m, no) {
				if b := p.Basis; b.Supersedes != "" {
					facts := domain.OrderFacts{State: b.Order.State, Customer: b.Order.Customer, Version: b.Version, ChangedAt: b.ChangedAt}
					facts.Refunded.Minor = b.Order.Refunded
					copies = append(copies, waitingCopy{facts, p.RequestedAt})
				}
			}
		}
	})
	return copies, err
}

// lacks reports whether a statement has a higher refund than the copy, or another stop.
func (c waitingCopy) lacks(stated *domain.OrderFacts, stops bool) bool {
	return stated.Refunded.Minor > c.Refunded.Minor || stops && stated.State != c.State
}

// weighForWaiting compares a statement with the waiting copies that lack its refund or its stop. It is news unless
// each of them is provably newer. Then it is outdated, if it would not change the stored purchase either.
func (s *Registry) weighForWaiting(ctx context.Context, merchant string, stated, known *domain.OrderFacts, stops bool) (news, outdated bool, _ error) {
	if stated.Refunded.Minor == 0 && !stops {
		return false, false, nil
	}
	copies, err := s.waitingCopies(ctx, merchant, known, numbersOf(known.ID, known))
	copies = slices.DeleteFunc(copies, func(c waitingCopy) bool { return !c.lacks(stated, stops) })
	news = slices.ContainsFunc(copies, func(c waitingCopy) bool { return !orders.ProvesNewer(&c.OrderFacts, stated, c.requestedAt) })
	isUpdate := orders.ProvesNewer(stated, known, s.Clock.Now())
	if news || len(copies) == 0 || isUpdate || stated.Refunded.Minor > known.Refunded.Minor {
		return news, false, err
	}
	policy, err := s.policy(ctx, merchant)
	tie := domain.OrderFacts{State: stated.State, Total: known.Total, Version: known.Version, ChangedAt: known.ChangedAt}
	return false, !stops || orders.Latest(&tie, known, s.Clock.Now(), policy).State == known.State, err
}
