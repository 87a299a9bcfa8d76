package purchase

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/internal/privacy"
)

// Refetch fetches an order, which raises any warning of a refund, unless that has happened after a
// time. It reports whether it asked the source. An error means that a later attempt may succeed.
func (s *Registry) Refetch(ctx context.Context, merchant, orderNo string, since time.Time) (asked bool, err error) {
	from, err := s.SourceOf(merchant)
	if err != nil || from.Order == nil {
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
		from.MaxAge, asked = 0, true // a stored order says nothing new
		_, err = s.fetch(ctx, from, merchant, orderNo)
	}
	if err == nil {
		err = s.checkFetched(ctx, merchant, orderNo)
	}
	if isFinal(err) {
		return asked, nil
	}
	return asked, err
}

// isFinal reports whether a lookup would fail in the same way again.
func isFinal(err error) bool {
	failed, atSource := errors.AsType[*SourceError](err)
	_, ambiguous := errors.AsType[*Ambiguous](err)
	unusable := atSource && failed.Kind != SourceUnavailable
	return unusable || ambiguous || errors.Is(err, privacy.ErrErased)
}

// checkFetched warns of what a fetch alone does not: a total that has shrunk, or the refunds of a
// main order that has come to list this one.
func (s *Registry) checkFetched(ctx context.Context, merchant, orderNo string) error {
	return s.checkRefunded(ctx, bySource(merchant), []string{orderNo})
}
