package orders

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/internal/route"
)

// placedBetween returns the times that a list's days start and end at. An open end is zero.
func (s *Handlers) placedBetween(ctx context.Context, c *route.Call, in *orderSearch) (from, before time.Time, err error) {
	first, last, err := in.Bounds()
	if err != nil || first+last == "" {
		return from, before, err
	}
	if in.Text != "" {
		return from, before, route.BadRequest("query.q", "cannot be combined with days: a search covers all orders")
	}
	zone := s.Zone(ctx, c.Merchant)
	if day, err := time.ParseInLocation(time.DateOnly, first, zone); err == nil {
		from = day
	}
	if day, err := time.ParseInLocation(time.DateOnly, last, zone); err == nil {
		before = day.AddDate(0, 0, 1)
	}
	return from, before, nil
}
