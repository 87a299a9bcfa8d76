package records

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

var (
	newestDisputes = projections.List[Dispute]{View: Name, Table: disputes, Fields: disputeColumns.fields, Sort: []string{"position"}, Descending: true}
	dueDisputes    = projections.List[Dispute]{View: Name, Table: disputes, Fields: disputeColumns.fields, Sort: []string{"answer_by", "position"}}
	disputeHistory = projections.List[DisputeEntry]{View: Name, Table: disputeEntries, Fields: entryColumns.fields, Sort: []string{"position"}}
)

// DisputeFilter selects cases; an empty field selects all.
type DisputeFilter struct {
	Merchant, Payout, State, Kind string
	// OverdueAt selects the open cases whose deadline is before it.
	OverdueAt time.Time
}

// FindDisputes lists open or unsettled cases by deadline, the earliest first, and other selections
// newest first.
func FindDisputes(ctx context.Context, db *projections.DB, f DisputeFilter, o projections.PageOptions) (projections.Page[Dispute], error) {
	var w projections.Where
	is := w.Is
	if f.Payout != "" {
		w.Is("payout_no", f.Payout)
		is = w.Besides
	}
	is("merchant", f.Merchant)
	is("kind", f.Kind)
	overdue := !f.OverdueAt.IsZero()
	if overdue {
		is("state", DisputeOpen)
	}
	if !overdue && (f.State == "" || f.State == DisputeResolved) {
		w.Besides("state", f.State) // nearly all cases are resolved
		return newestDisputes.Page(ctx, db, w, o)
	}
	is("state", f.State)
	page, err := dueDisputes.Page(ctx, db, w, o)
	// Overdue cases come first. The time is not in the query, because a cursor is bound to that.
	for i := 0; overdue && i < len(page.Rows); i++ {
		if !page.Rows[i].AnswerBy.Time().Before(f.OverdueAt) {
			page.Rows, page.Next = page.Rows[:i], ""
		}
	}
	return page, err
}

// OwingRest returns the upheld cases whose rest is not settled: of one merchant or of all (""), and about some
// payouts or about any (nil).
func OwingRest(ctx context.Context, db *projections.DB, merchant string, payouts []string) (all []Dispute, err error) {
	var w projections.Where
	w.Is("state", DisputeUnsettled)
	w.Is("merchant", merchant)
	w.In("payout_no", payouts)
	w.And("rest_owed = 1")
	_, err = dueDisputes.Each(ctx, db, w, func(d Dispute) error {
		all = append(all, d)
		return nil
	})
	return all, err
}

// Case is a dispute with its history, the first entry first.
type Case struct {
	Dispute
	Entries []DisputeEntry
	AsOf    eventstore.Position
}

// ErrNoDispute reports that a merchant has no dispute with an ID.
var ErrNoDispute = errors.New("no such dispute")

// ShowDispute returns one of a merchant's cases.
func ShowDispute(ctx context.Context, db *projections.DB, merchant, id string) (Case, error) {
	var w projections.Where
	w.And("dispute = ?", id)
	return latestCase(ctx, db, merchant, w)
}

// CustomerCase returns the latest case about a payout in which the customer has complained.
func CustomerCase(ctx context.Context, db *projections.DB, merchant, payout string) (Case, error) {
	var w projections.Where
	w.And("payout_no = ? AND customer_is_party = 1", payout)
	return latestCase(ctx, db, merchant, w)
}

func latestCase(ctx context.Context, db *projections.DB, merchant string, w projections.Where) (Case, error) {
	var c Case
	err := db.Read(ctx, Name, func(r *projections.Reader) error {
		d, found, err := newestDisputes.One(r, w)
		if err != nil {
			return err
		}
		if !found || d.Merchant != merchant {
			return ErrNoDispute
		}
		c.Dispute, c.AsOf = d, r.AsOf
		var of projections.Where
		of.Is("dispute", d.ID)
		c.Entries, err = projections.Collect(disputeHistory.All(r, of))
		return err
	})
	if err != nil {
		return Case{}, fmt.Errorf("read a dispute of merchant %s: %w", merchant, err)
	}
	return c, nil
}
