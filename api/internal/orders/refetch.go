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
			return false, nil
		}
		orderNo = known.ID
		err = s.Privacy.CheckNotErased(ctx, merchant, known.Customer)
	}
	if err == nil {
		from.maxAge, asked = 0, true // a stored order says nothing new
		_, err = s.fetch(ctx, from, merchant, orderNo)
	}
	p, described := errors.AsType[*route.Problem](err)
	if errors.Is(err, privacy.ErrErased) || described && p.Status < 500 {
		return asked, nil
	}
	return asked, err
}
