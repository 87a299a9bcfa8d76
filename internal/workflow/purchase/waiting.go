package purchase

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
)

// A waiting payout whose copy has overruled the stored details ignores them until they change. An order shows only
// its highest refund and its firmest stop, so the platform can state another without changing it. The stored facts
// therefore note in their own Supersedes what they conceal, and a new revision of that narrows the payout's copy.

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
	var changes, revision string // an earlier release's mark has neither
	if hidden.Changes > 0 {
		changes = strconv.Itoa(hidden.Changes)
	}
	stopApart := strings.TrimPrefix(others.State, hidden.State)
	if hidden.Statements > 0 || others.Refunded.Minor > 0 || stopApart != "" {
		revision = fmt.Sprintf("%d-%d-%x", hidden.Statements, others.Refunded.Minor, stopApart)
	}
	refunded := min(max(hidden.Refunded, others.Refunded.Minor), stored.Refunded.Minor)
	return fmt.Sprintf("%s.%d.%s.%s", changes, refunded, revision, others.State), nil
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
		all.Statements, all.Changes = all.Statements+part.Statements, all.Changes+part.Changes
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
	*domain.OrderFacts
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
				if p.Basis.Supersedes != "" {
					copies = append(copies, waitingCopy{cmp.Or(p.Basis.Stated, &domain.OrderFacts{}), p.RequestedAt})
				}
			}
		}
	})
	return copies, err
}

// relevance is what a request's statement means to the waiting copies of its purchase.
type relevance struct {
	awaited  bool // there are any
	news     bool // one of them lacks its refund or its stop, and is not provably newer
	outdated bool // it is no news, and one of them is provably newer
}

// relevanceOf weighs a statement about a stored purchase, which may be nil.
func (f Finder) relevanceOf(ctx context.Context, merchant string, stated, known *domain.OrderFacts) (r relevance, _ error) {
	if known == nil {
		return r, nil
	}
	copies, err := f.waitingCopies(ctx, merchant, known, numbersOf(known.ID, known))
	if len(copies) == 0 {
		return r, err
	}
	stops, err := f.stopsPayouts(ctx, merchant, stated.State)
	// A date from staff proves nothing against the platform, even if a copy has inherited it.
	late := known.Supplied == (domain.OrderSupply{}) && stated.OlderThan(known)
	var anyNewer bool
	for _, c := range copies {
		lacks := stated.Refunded.Minor > c.Refunded.Minor || stops && stated.State != c.State
		ownDate := c.Version != known.Version || !c.ChangedAt.Equal(known.ChangedAt)
		newer := late || ownDate && orders.ProvesNewer(c.OrderFacts, stated, c.requestedAt)
		r.news, anyNewer = r.news || lacks && !newer, anyNewer || newer
	}
	r.awaited, r.outdated = true, anyNewer && !r.news
	return r, err
}
