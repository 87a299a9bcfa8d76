package statistics

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// Filter chooses rows; an empty field chooses all.
type Filter struct {
	Merchant    string
	From, To    string // local days, both included
	Reasons     []string
	RequestedBy string // "role/account"
	Currency    string
	// Since chooses, in Sum, each merchant's days from the date that its own zone has at this time.
	Since time.Time
}

// ownDays adds the term for Filter.Since.
func ownDays(r *projections.Reader, w *projections.Where, since time.Time) error {
	zones, err := projections.Collect(projections.Select(r, func(zone *string) []any { return []any{zone} }, "SELECT DISTINCT zone FROM statistics_merchants"))
	if err != nil || len(zones) == 0 {
		return err
	}
	var dates []any
	for _, name := range zones {
		if zone, err := time.LoadLocation(name); err == nil { // no row was booked in a zone that cannot be loaded
			dates = append(dates, name, since.In(zone).Format(time.DateOnly))
		}
	}
	w.And("day >= ?", since.UTC().AddDate(0, 0, -1).Format(time.DateOnly)) // spares older rows the subquery
	w.And("day >= (SELECT CASE zone"+strings.Repeat(" WHEN ? THEN ?", len(dates)/2)+" END FROM statistics_merchants m WHERE m.merchant = statistics_days.merchant)", dates...)
	return nil
}

func (f Filter) where() projections.Where {
	var w projections.Where
	w.Is("merchant", f.Merchant)
	if f.From != "" {
		w.And("day >= ?", f.From)
	}
	if f.To != "" {
		w.And("day <= ?", f.To)
	}
	w.In("reason", f.Reasons)
	w.Is("requested_by", f.RequestedBy)
	w.Is("currency", f.Currency)
	return w
}

// Request is what all of a payout's money counts under.
type Request struct{ Reason, RequestedBy string }

// countedList is sorted by number, or PostgreSQL may read the whole table in the order of its key.
var countedList = projections.List[counted]{View: Name, Table: payouts, Fields: (*counted).fields, Sort: []string{"payout_no"}}

// Requests returns those of some payouts, by number. A refused or unknown one is left out.
func Requests(ctx context.Context, db *projections.DB, numbers []string) (map[string]Request, error) {
	found := make(map[string]Request, len(numbers))
	if len(numbers) == 0 {
		return found, nil
	}
	var w projections.Where
	w.In("payout_no", numbers)
	_, err := countedList.Each(ctx, db, w, func(c counted) error {
		found[c.Payout] = Request{c.Reason, c.RequestedBy}
		return nil
	})
	return found, err
}

// Groupings of Sum.
const (
	ByDay       = "day"
	ByMonth     = "month" // in Day.Day, as "2011-03"
	ByReason    = "reason"
	ByRequester = "requested_by"
	ByMerchant  = "merchant"
)

// maxGroups bounds what Sum holds in memory, to 60 MB: 40 agents for each of 5,000 merchants.
const maxGroups = 200_000

// Sum adds up rows by one of the groupings and by currency, in order of both. In
// the rows that it gives, only the field that is grouped by is set. More than
// 200,000 groups are an error: narrow the filter.
func Sum(ctx context.Context, db *projections.DB, f Filter, by string) (rows []Day, asOf eventstore.Position, err error) {
	group := by
	switch by {
	case ByMonth:
		group, by = "substr(day, 1, 7)", ByDay
	case ByDay, ByReason, ByRequester, ByMerchant:
	default:
		return nil, 0, fmt.Errorf("sum statistics: %q is not one of %s, %s, %s, %s, %s", by, ByDay, ByMonth, ByReason, ByRequester, ByMerchant)
	}
	var sums []string
	for _, name := range outcomeColumns {
		for _, column := range []string{name + "_count", name + "_amount"} {
			sums = append(sums, "CAST(SUM("+column+") AS BIGINT)")
		}
	}
	w := f.where()
	fields := func(d *Day) []any {
		out := []any{map[string]*string{ByDay: &d.Day, ByReason: &d.Reason, ByRequester: &d.RequestedBy, ByMerchant: &d.Merchant}[by], &d.Currency}
		for _, t := range d.outcomes() {
			out = append(out, &t.Count, &t.Amount)
		}
		return out
	}
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		asOf = r.AsOf
		if f.Merchant == "" && f.From != "" { // one seek for each merchant skips its other days
			w.And("merchant IN (SELECT merchant FROM statistics_merchants UNION ALL SELECT '')")
		}
		if !f.Since.IsZero() {
			if err := ownDays(r, &w, f.Since); err != nil {
				return err
			}
		}
		var err error
		rows, err = projections.Collect(projections.Select(r, fields, "SELECT "+group+", currency, "+strings.Join(sums, ", ")+
			" FROM statistics_days"+w.String()+" GROUP BY 1, 2 ORDER BY 1, 2 LIMIT ?", append(w.Args, int64(maxGroups+1))...))
		if err == nil && len(rows) > maxGroups {
			return fmt.Errorf("more than %d groups: narrow the filter", maxGroups)
		}
		return err
	})
	return rows, asOf, err
}
