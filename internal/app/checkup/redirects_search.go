package checkup

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/eventtypes"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

// Release 0.10.0 stored a request's copy of an order, and logged that like an update of one order.

const (
	redirectingLevel = 8              // the ledger level of 0.10.0
	orderSourceID    = "order-source" // the actor that 0.10.0 logged for a fetched order
	// requestWithin is how soon a request's own event follows the change that it made.
	requestWithin = 3 * time.Second
)

// redirect is the last change of an order's customer or account, if a request may have made it.
type redirect struct {
	person string
	at     time.Time
	// hasRequest says that a request followed. Its absence proves nothing: an invalid request has no
	// event, and going live in the console drops those of tests.
	hasRequest bool
}

// suspects are what one merchant has to check.
type suspects struct {
	orders  map[string]*redirect
	payouts []string // requested while their order was in orders; repairing that does not bring them back
}

func (s *suspects) numbers() (probable, possible []string) {
	for _, no := range slices.Sorted(maps.Keys(s.orders)) {
		if s.orders[no].hasRequest {
			probable = append(probable, no)
		} else {
			possible = append(possible, no)
		}
	}
	return probable, possible
}

// redirectSearch follows the log from the upgrade to 0.10.0.
type redirectSearch struct {
	found    map[string]*suspects // by merchant
	open     int                  // number of orders in found
	upgraded bool                 // 0.10.0 has been shut out
}

// findRedirects returns the suspects by merchant. It reads no merchant's events if the ledger never
// ran 0.10.0, or if the warning was declined.
func findRedirects(ctx context.Context, store eventstore.Store) (map[string]*suspects, error) {
	start, ran, err := startOfLevel(ctx, store, redirectingLevel)
	if err != nil || !ran {
		return nil, err
	}
	declined, err := new(recommended.Choices).Declined(ctx, store)
	if err != nil || declined[recommended.RedirectedOrders] {
		return nil, err
	}
	s := redirectSearch{found: map[string]*suspects{}}
	read := eventtypes.Of(domain.NewerReleaseRequired{}, domain.OrdersChanged{}, domain.PayoutRequested{}, domain.PayoutRefused{})
	for rec, err := range store.ReadAll(ctx, start, eventstore.Filter{Types: read}, 0) {
		if err == nil {
			err = s.apply(&rec)
		}
		if err != nil {
			return nil, err
		}
		if s.upgraded && s.open == 0 {
			break
		}
	}
	return s.found, nil
}

func startOfLevel(ctx context.Context, store eventstore.Store, level int) (_ eventstore.Position, found bool, _ error) {
	raised := domain.NewerReleaseRequired{Level: level}
	for rec, err := range store.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return 0, false, err
		}
		if rec.Type != domain.TypeName(raised) {
			continue
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil || e == raised {
			return rec.Position, err == nil, err
		}
	}
	return 0, false, nil
}

var requestTypes = eventtypes.Of(domain.PayoutRequested{}, domain.PayoutRefused{})

func (s *redirectSearch) apply(rec *eventstore.Recorded) error {
	merchant, _ := domain.MerchantOfStream(rec.Stream)
	own := s.found[merchant]
	if own == nil && slices.Contains(requestTypes, rec.Type) {
		return nil
	}
	event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	if err != nil {
		return err
	}
	meta, _, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return err
	}
	meta.RecordedAt = rec.RecordedAt
	switch e := event.(type) {
	case domain.NewerReleaseRequired:
		s.upgraded = e.Level > redirectingLevel
	case domain.OrdersChanged:
		s.noteChange(cmp.Or(merchant, e.Unregistered), &e, &meta)
	case domain.PayoutRefused:
		own.matchRequest(&e.PayoutTerms, &meta)
	case domain.PayoutRequested:
		if own.matchRequest(&e.PayoutTerms, &meta) {
			own.payouts = append(own.payouts, e.Payout)
		}
	}
	return nil
}

func (s *redirectSearch) noteChange(merchant string, e *domain.OrdersChanged, meta *domain.Meta) {
	byPlatform := meta.Actor.Role == domain.RolePlatform && meta.Actor.ID != orderSourceID
	mayBeRequest := !s.upgraded && byPlatform && !e.AllMerchants && e.Added+e.Replaced == 1
	for _, no := range slices.Concat(e.AccountsAdded.Orders, e.AccountsReplaced.Orders) {
		own := s.found[merchant]
		if own != nil && own.orders[no] != nil {
			delete(own.orders, no)
			s.open--
		}
		if !mayBeRequest {
			continue
		}
		if own == nil {
			own = &suspects{orders: map[string]*redirect{}}
			s.found[merchant] = own
		}
		own.orders[no] = &redirect{person: meta.Person, at: meta.RecordedAt}
		s.open++
	}
}

// matchRequest marks the redirect that a request seems to have made, and reports whether its
// purchase has one that it did not make.
func (s *suspects) matchRequest(t *domain.PayoutTerms, meta *domain.Meta) (inherits bool) {
	if t.Order == nil {
		return false
	}
	for _, no := range append([]string{t.Order.ID}, domain.Each(t.Order.Parts)...) {
		switch r := s.orders[no]; {
		case r == nil:
		case !r.hasRequest && r.person == meta.Person && meta.RecordedAt.Sub(r.at) < requestWithin:
			r.hasRequest = true
		default:
			inherits = true
		}
	}
	return inherits
}
