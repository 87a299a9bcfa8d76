package records

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// unpaidAsOf is domain.IsUnpaid in SQL, for rows that meet mayBeUnpaid. Its argument is the current time.
const unpaidAsOf = "(status IN ('FAILED', 'RETURNED', 'EXPIRED', 'REJECTED', 'CANCELLED', 'PAID') OR status IN ('SUBMITTED', 'UNKNOWN') AND unpaid_at <= ?)"

func (r *Record) foldUnpaid(e *projections.Event) {
	r.UnpaidAt = projections.InstantOf(unpaidAfter(e, r.UnpaidAt.Time(), r.Imported == 1))
}

func unpaidAfter(e *projections.Event, before time.Time, imported bool) time.Time {
	if imported {
		return domain.ImportedUnpaidAfter(e.Body, e.EffectiveAt, before)
	}
	return domain.UnpaidAfter(e.Body, e.EffectiveAt, before)
}

func (r *Record) foldImported(e domain.Event) {
	imported := domain.ImportedAfter(e, r.Imported == 1)
	r.Imported = 0
	if imported {
		r.Imported = 1
	}
}

// UnpaidSince returns since when the payout's customer has been unpaid, or 0 if they are not.
func (r *Record) UnpaidSince(now time.Time) projections.Instant {
	if !domain.IsUnpaid(domain.PayoutState(r.Status), r.UnpaidAt.Time(), now) {
		return 0
	}
	return r.UnpaidAt
}

// CountUnpaid counts the records that f chooses and whose customer is still unpaid at f.Now. It also
// returns the earliest UnpaidSince. It reads only the filter's merchant, statuses and Requesters.
func CountUnpaid(ctx context.Context, db *projections.DB, f Filter) (count int, oldest time.Time, err error) {
	var w projections.Where
	w.Is("merchant", f.Merchant)
	w.And(mayBeUnpaid)
	w.And(unpaidAsOf, int64(projections.InstantOf(f.Now)))
	w.In("status", f.Statuses)
	w.In("requested_by", f.Requesters)
	type total struct {
		count  int64
		oldest projections.Instant
	}
	fields := func(t *total) []any { return []any{&t.count, &t.oldest} }
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		query := "SELECT count(*), min(unpaid_at) FROM " + payouts.Name + w.String()
		totals, err := projections.Collect(projections.Select(r, fields, query, w.Args...))
		for _, t := range totals {
			count, oldest = int(t.count), t.oldest.Time()
		}
		return err
	})
	return count, oldest, err
}
