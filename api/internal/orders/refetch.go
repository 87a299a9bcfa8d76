package orders

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
)

// Refetch fetches an order, which raises any warning of a refund, unless that has happened after a
// time. It reports whether it asked the source. An error means that a later attempt may succeed.
func (s *Handlers) Refetch(ctx context.Context, merchant, orderNo string, since time.Time) (asked bool, err error) {
	from, err := s.sourceOf(merchant)
	if err != nil || from.order == nil {
		return false, err
	}
	known, err := s.stored(ctx, merchant, orderNo)
	if err == nil && known != nil {
		if known.FetchedAt.After(since) {
			return false, s.checkFetched(ctx, merchant, known.ID)
		}
		orderNo = known.ID
		err = s.Privacy.CheckNotErased(ctx, merchant, known.Customer)
	}
	if err == nil {
		from.maxAge, asked = 0, true // a stored order says nothing new
		_, err = s.fetch(ctx, from, merchant, orderNo)
	}
	if err == nil {
		err = s.checkFetched(ctx, merchant, orderNo)
	}
	p, described := errors.AsType[*route.Problem](err)
	if errors.Is(err, privacy.ErrErased) || described && p.Status < 500 {
		return asked, nil
	}
	return asked, err
}

// checkFetched warns of what a fetch alone does not: a total that has shrunk, or the refunds of a
// main order that has come to list this one.
func (s *Handlers) checkFetched(ctx context.Context, merchant, orderNo string) error {
	return s.checkRefunded(ctx, &route.Call{Merchant: merchant, Actor: sourceActor}, []string{orderNo})
}
