package records

import (
	"context"
	"slices"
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

// unpaid is the condition of Filter.Unpaid, with the terms that its index can use.
func (f Filter) unpaid() (w projections.Where) {
	w.Is("merchant", f.Merchant)
	w.And(mayBeUnpaid)
	w.And(unpaidAsOf, int64(projections.InstantOf(f.Now)))
	w.In("status", f.Statuses)
	w.In("requested_by", f.Requesters)
	if len(f.NotOwed) > 0 {
		w.And("requested_position NOT IN (" + listOf(f.NotOwed) + ")")
	}
	return w
}

// limitToKeys applies Unpaid and Only. No index has both the unpaid payouts and the rests, so their keys are read first.
func (f Filter) limitToKeys(ctx context.Context, db *projections.DB, w *projections.Where) error {
	if !f.Unpaid {
		if f.Only != nil {
			w.Only(f.Only.Positions)
		}
		return nil
	}
	var keys []int64
	err := db.Read(ctx, Name, func(r *projections.Reader) (err error) {
		unpaid := f.unpaid()
		query := "SELECT requested_position FROM " + payouts.Name + unpaid.String()
		keys, err = projections.Collect(projections.Select(r, func(key *int64) []any { return []any{key} }, query, unpaid.Args...))
		return err
	})
	keys = append(keys, f.Rests...)
	slices.Sort(keys)
	if f.Only != nil {
		keys = slices.DeleteFunc(slices.Sorted(slices.Values(f.Only.Positions)), notIn(keys))
	}
	w.Only(slices.Compact(keys))
	return err
}

func notIn(sorted []int64) func(int64) bool {
	return func(key int64) bool {
		_, found := slices.BinarySearch(sorted, key)
		return !found
	}
}

// CountUnpaid counts the records that f chooses and whose customer is still unpaid at f.Now. It also
// returns the earliest UnpaidSince. It reads only the filter's merchant, statuses, Requesters and NotOwed.
func CountUnpaid(ctx context.Context, db *projections.DB, f Filter) (count int, oldest time.Time, err error) {
	w := f.unpaid()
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
