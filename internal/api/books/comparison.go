package books

import (
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/report"
)

// maxComparedDays keeps both periods within the dates that the views can hold.
const maxComparedDays = 25 * 366

// comparison names the days that a period is compared with. It has no groups yet.
func comparison(from, to string, now time.Time) (*types.Comparison, error) {
	first, errFrom := time.Parse(time.DateOnly, from)
	last, errTo := time.Parse(time.DateOnly, to)
	p := report.Period{Start: first, End: last.AddDate(0, 0, 1)}
	if errFrom != nil || errTo != nil || p.Days() < 1 || p.Days() > maxComparedDays {
		return nil, route.BadRequest("query.compare", "needs a period of at most 25 years with a first and a last day")
	}
	before := p.Before(now)
	return &types.Comparison{From: before.From(), To: before.To(), RunningDay: p.Running(now)}, nil
}
