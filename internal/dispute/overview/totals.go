package overview

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/compensation"
)

func (w writer) totals() (all []Total) {
	t := w.c.Totals
	if t == nil {
		return nil
	}
	add := func(name string, m types.Money, always bool) {
		counts := func(r types.CompensationRow) bool { return r.Total == name }
		some, value := compensation.Minor(m) > 0, amount(&m)
		unnamed := slices.ContainsFunc(w.c.Rows, func(r types.CompensationRow) bool { return counts(r) && isUnnamed(&r) })
		switch {
		case unnamed && some:
			value = w.Say("overview.more_than", "money", value)
		case unnamed:
			some, value = true, w.Say("overview.unnamed")
		}
		title := w.Say("overview.total." + name)
		if name == compensation.Received {
			title = w.markSimulated(title, counts)
		}
		if some || always {
			all = append(all, Total{title, value, some && name == compensation.Owed})
		}
	}
	add(compensation.Received, t.Received, true)
	add(compensation.Pending, t.Pending, false)
	add(compensation.Closed, t.Closed, false)
	add(compensation.Elsewhere, t.Elsewhere, false)
	add(compensation.Owed, t.Owed, true)
	if compensation.Minor(t.Lost) > 0 {
		isLost := func(r types.CompensationRow) bool { return r.Lost != nil }
		all = append(all, Total{Name: w.markSimulated(w.lossTitle(), isLost), Value: amount(&t.Lost)})
	}
	return all
}

// markSimulated adds to a total's title whether the sandbox only simulated its rows.
func (w writer) markSimulated(title string, counts func(types.CompensationRow) bool) string {
	all, simulated := 0, 0
	for _, r := range w.c.Rows {
		if counts(r) {
			all++
		}
		if counts(r) && r.Simulated {
			simulated++
		}
	}
	switch simulated {
	case 0:
		return title
	case all:
		return w.Say("named.simulated", "status", title)
	}
	return w.Say("overview.partly_simulated", "total", title)
}

// lossTitle does not say that somebody else has money of which a case found only that it did not arrive.
func (w writer) lossTitle() string {
	for _, k := range w.c.Cases {
		row := w.rowOf(k.PayoutNo)
		isLost := row > 0 && w.c.Rows[row-1].Lost != nil
		if isLost && hasComplaint(&k, domain.DisputeNotReceived) && !w.wentToStranger(k.PayoutNo) {
			return w.Say("overview.total.never_arrived")
		}
	}
	return w.Say("overview.total.lost")
}
