package records

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// The filter is SQL, and must agree with the domain for every state and time.
func TestUnpaidFilterEqualsTheDomain(t *testing.T) {
	now := time.Date(2024, 1, 1, 1, 0, 0, 0, time.UTC)
	states := []domain.PayoutState{
		domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized, domain.Submitted, domain.Unknown,
		domain.Paid, domain.Failed, domain.Cancelled, domain.Expired, domain.Rejected, domain.Returned, domain.Refused,
	}
	var rows []*Record
	var want []string
	for _, state := range states {
		for _, at := range []time.Time{{}, now.Add(-time.Minute), now, now.Add(time.Minute)} {
			r := &Record{RequestedPosition: int64(len(rows) + 1), RequestedAt: projections.InstantOf(now.Add(-time.Hour))}
			r.Payout, r.Status, r.UnpaidAt = "P"+strconv.Itoa(len(rows)), string(state), projections.InstantOf(at)
			rows = append(rows, r)
			if domain.IsUnpaid(state, at, now) {
				want = append(want, r.Payout)
			}
		}
	}
	db, err := projections.OpenMemory(projections.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	_, err = projections.Bulk(t.Context(), db, []*projections.View{View()}, func(yield func(*projections.Schema, []any) bool) {
		for _, r := range rows {
			yield(payouts, valuesOf(r))
		}
	})
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	filter, page := Filter{Unpaid: true, Now: now}, projections.PageOptions{Limit: 4}
	for more := true; more; more = page.Cursor != "" {
		found, err := Find(t.Context(), db, filter, page)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range found.Rows {
			got = append(got, r.Payout)
		}
		page.Cursor = found.Next
		filter.Now = filter.Now.Add(time.Second) // a cursor outlasts the time of its page
	}
	slices.Reverse(got)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("unpaid payouts (-domain +view):\n%s", diff)
	}
	first := int64(slices.IndexFunc(rows, func(r *Record) bool { return r.Payout == want[0] }) + 1)
	amended := Filter{Unpaid: true, Now: now, NotOwed: []int64{first}, Rests: []int64{1}, Only: &Selection{Positions: []int64{first + 1, first, 2, 1}}}
	got = nil
	_, err = Each(t.Context(), db, amended, func(r Record) error {
		got = append(got, r.Payout)
		return nil
	})
	if err != nil || !slices.Equal(got, []string{"P0", want[1]}) {
		t.Errorf("a selection of the amended list has %v: %v", got, err)
	}
	count, oldest, err := CountUnpaid(t.Context(), db, Filter{Now: now})
	if err != nil || count != 22 || !oldest.Equal(now.Add(-time.Minute)) {
		t.Errorf("counted %d since %v, want 22 since a minute ago: %v", count, oldest, err)
	}
}

// valuesOf are the values of a row in the order of its columns.
func valuesOf(r *Record) []any {
	fields := r.fields()
	out := make([]any, len(fields))
	for i, f := range fields {
		switch f := f.(type) {
		case *string:
			out[i] = *f
		case *int64:
			out[i] = *f
		case *projections.Instant:
			if *f != 0 {
				out[i] = int64(*f)
			}
		case *projections.Null:
			if f.Valid {
				out[i] = f.V
			}
		}
	}
	return out
}
