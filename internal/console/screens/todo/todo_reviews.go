package todo

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// reviews sorts the payouts that skipped approval by how much attention they need.
type reviews struct {
	Unusual []parts.TaskRow
	Days    []reviewDay
}

// reviewDay is one day's reviews with nothing unusual.
type reviewDay struct {
	Day   string
	Rows  []parts.TaskRow
	Total types.Money
}

// troubleWith names a task that casts doubt on where a payout's money went, or returns "".
func troubleWith(v *shell.Visit, payoutNo string, tasks []types.Task) string {
	for _, t := range tasks {
		doubts := t.Kind == "dispute" || t.Kind == "misdirected" || t.Kind == "break"
		if doubts && t.PayoutNo == payoutNo {
			return parts.NewTaskRow(v, t).What
		}
	}
	return ""
}

func (r *reviews) add(v *shell.Visit, row parts.TaskRow) {
	if row.Marked() {
		r.Unusual = append(r.Unusual, row)
		return
	}
	day := r.dayOf(row.Task.Since.In(v.Zone).Format(time.DateOnly))
	day.Rows = append(day.Rows, row)
	day.Total = parts.SumAmounts(v, []types.Money{day.Total, *row.Money})
}

func (r *reviews) dayOf(date string) *reviewDay {
	i := slices.IndexFunc(r.Days, func(d reviewDay) bool { return d.Day == date })
	if i < 0 {
		i = len(r.Days)
		r.Days = append(r.Days, reviewDay{Day: date})
	}
	return &r.Days[i]
}
