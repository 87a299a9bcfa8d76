package console

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// reviews sorts the payouts that skipped approval by how much attention they need.
type reviews struct {
	Unusual []taskRow
	Days    []reviewDay
}

// reviewDay is one day's reviews with nothing unusual.
type reviewDay struct {
	Day   string
	Rows  []taskRow
	Total types.Money
}

// troubleWith names a task that casts doubt on where a payout's money went, or returns "".
func (v *visit) troubleWith(payoutNo string, tasks []types.Task) string {
	for _, t := range tasks {
		doubts := t.Kind == "dispute" || t.Kind == "misdirected" || t.Kind == "break"
		if doubts && t.PayoutNo == payoutNo {
			return v.taskRow(t).What
		}
	}
	return ""
}

// misdirectedReviews returns a task for each payout under review that did not reach its customer. The API
// lists none once the payout is replaced or closed.
func (v *visit) misdirectedReviews(tasks []types.Task) (found []types.Task, _ error) {
	var numbers []string
	for _, t := range tasks {
		if t.Kind == "review" {
			numbers = append(numbers, t.PayoutNo)
		}
	}
	for some := range slices.Chunk(numbers, payoutsPerFilter) {
		page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: some}, client.Page{Limit: payoutsPerFilter})
		if err != nil {
			return nil, err
		}
		for _, p := range page.Payouts {
			if p.Misdirected {
				found = append(found, types.Task{Kind: "misdirected", PayoutNo: p.PayoutNo})
			}
		}
	}
	return found, nil
}

func (r *reviews) add(v *visit, row taskRow) {
	if row.Marked() {
		r.Unusual = append(r.Unusual, row)
		return
	}
	day := r.dayOf(row.Task.Since.In(v.zone).Format(time.DateOnly))
	day.Rows = append(day.Rows, row)
	day.Total = v.sum([]types.Money{day.Total, *row.Money})
}

func (r *reviews) dayOf(date string) *reviewDay {
	i := slices.IndexFunc(r.Days, func(d reviewDay) bool { return d.Day == date })
	if i < 0 {
		i = len(r.Days)
		r.Days = append(r.Days, reviewDay{Day: date})
	}
	return &r.Days[i]
}
