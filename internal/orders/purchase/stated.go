package purchase

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
)

// Statement is an order as a platform states it in a payout request.
type Statement struct {
	Body  *types.OrderFacts
	Facts *domain.OrderFacts // of Body; the caller adds the pseudonyms of its customer and payee
	// SameAccount is set by the caller if the stored order has that account under another spelling or holder's name.
	SameAccount bool
}

// ReadStatement checks the order of a request.
func ReadStatement(orderNo string, body *types.OrderFacts) (Statement, error) {
	facts, err := impersonalFacts(orderNo, body)
	return Statement{Body: body, Facts: facts}, err
}

// Stated returns the stored purchase of an order that a payout request states, with the parts that
// the request lists. A program's number is not cleaned. If nothing is stored or reported, only the parts are set.
func (s *Registry) Stated(ctx context.Context, merchant, number string, listed []string) (known *domain.OrderFacts, parts *[]string, err error) {
	found, err := s.unambiguous(ctx, merchant, number)
	if err == nil && found != nil {
		known, err = s.Facts(ctx, merchant, &found[0])
	}
	if err != nil {
		return nil, nil, err
	}
	p := orders.Purchase{OrderFacts: domain.OrderFacts{ID: number}, Listed: listed}
	if known != nil {
		p.ID, p.Stored = known.ID, domain.Each(known.Parts)
	}
	facts, err := s.Facts(ctx, merchant, &p)
	if err != nil {
		return nil, nil, err
	}
	return known, facts.Parts, nil
}

// AsWhole returns the stated facts as those of their stored purchase, which may be nil. What is stated of a
// part can only narrow what may be paid.
func (st Statement) AsWhole(known *domain.OrderFacts) *domain.OrderFacts {
	if known == nil || known.ID == st.Facts.ID {
		return st.Facts
	}
	whole := *st.Facts
	whole.ID, whole.Total = known.ID, known.Total
	if !known.PlacedAt.IsZero() || !known.CompletedAt.IsZero() { // a report has no dates, and would pass the order window
		whole.PlacedAt, whole.CompletedAt = known.PlacedAt, known.CompletedAt
	}
	whole.Version, whole.ChangedAt = known.Version, known.ChangedAt
	if known.Refunded.Minor >= whole.Refunded.Minor {
		whole.Refunded = known.Refunded
	}
	return &whole
}

// Weigh returns the facts to decide a request on: the strictest of its copy and its stored purchase, which may be
// nil. The error is a *Conflict if the two would pay different people.
func (s *Registry) Weigh(ctx context.Context, merchant string, st Statement, known *domain.OrderFacts) (*domain.OrderFacts, error) {
	stated := new(*st.AsWhole(known))
	if known == nil {
		return stated, nil
	}
	if st.Body.Refunded == nil {
		stated.Refunded = domain.Money{}
	}
	policy, err := s.policy(ctx, merchant)
	if err != nil {
		return nil, err
	}
	platform, now := known, s.Clock.Now()
	stated, err = s.Orders.WithCorrections(ctx, merchant, stated, now, policy)
	switch {
	case err != nil:
	case known.Supplied != (domain.OrderSupply{}): // staff's dates prove nothing
		platform, err = s.Orders.PlatformOrder(ctx, merchant, known.ID)
	case mayBeUnstored(known) && known.ID == st.Facts.ID: // a dry run has not passed the copy on
		known, err = s.Orders.AfterCopy(ctx, merchant, known, stated, now, policy)
	}
	if err != nil {
		return nil, err
	}
	older := platform != nil && orders.IsOlder(stated, platform, now)
	field, err := s.contradicted(ctx, stated, known, older, st.SameAccount)
	if err == nil && field == "" && known.Payee == "" && known.ID == st.Facts.ID {
		field, err = s.contradictedByNewerCopy(ctx, merchant, stated)
		older = older || field != ""
	}
	if err != nil {
		return nil, err
	}
	if field != "" {
		return nil, &Conflict{OrderNo: st.Facts.ID, Field: field, Older: older}
	}
	if older {
		facts := *known
		facts.Customer = cmp.Or(known.Customer, stated.Customer)
		return &facts, nil
	}
	facts := orders.Strictest(known, stated, policy)
	if facts.Customer != st.Facts.Customer || facts.Payee != st.Facts.Payee { // staff may have made that correction
		facts.Supplied = known.Supplied
	}
	return facts, nil
}

// mayBeUnstored reports whether a purchase looks like a report, which has no customer and no date.
func mayBeUnstored(known *domain.OrderFacts) bool {
	return known.Customer == "" && known.Version == "" && known.ChangedAt.IsZero()
}

// contradictedByNewerCopy is contradicted for a stored order that leaves its account to requests.
func (s *Registry) contradictedByNewerCopy(ctx context.Context, merchant string, stated *domain.OrderFacts) (string, error) {
	if stated.Payee == "" {
		return "", nil
	}
	newer, err := s.Orders.NewerAccount(ctx, merchant, stated, s.Clock.Now())
	if differs(newer, stated.Payee) {
		return "payee", err
	}
	return "", err
}

// contradicted returns the field in which a copy is of another sale or account than its stored order, or "".
func (s *Registry) contradicted(ctx context.Context, stated, known *domain.OrderFacts, older, sameAccount bool) (string, error) {
	unproven := older && (stated.Customer == "" || known.Customer == "") // that its account can be ignored
	switch {
	case known.Customer != "" && differs(stated.Customer, known.Customer):
		return "customer_account", nil
	case (known.Payee != "" || unproven) && differs(stated.Payee, known.Payee) && !sameAccount:
		return "payee", nil
	case known.Total.Currency != stated.Total.Currency:
		return "total.currency", nil
	case stated.SameOrder(known), stated.Customer != "" && stated.Customer == known.Customer:
		return "", nil
	}
	// Shops count their orders alike, so an order that all merchants share must fit too.
	shared, err := s.Orders.Order(ctx, "", known.ID)
	if shared != nil && shared.SameOrder(known) {
		return "total or placed_at", err
	}
	return "", err
}
