package recovery

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
)

// period is the first and the last day of a file's rows. They are "" if it has no dates.
type period struct {
	first, last string
	zone        *time.Location // nil if no row concerns a payout
}

func (p period) with(days ...string) period {
	for _, day := range days {
		p.first, p.last = min(cmp.Or(p.first, day), day), max(p.last, day)
	}
	return p
}

func (p period) mayReach(day time.Time) bool {
	return p.last == "" || p.last >= day.Format(time.DateOnly)
}

// notePeriod adds the days of a file's lines, if --statement names it.
func (r *run) notePeriod(b *statementfile.Statement, lines []domain.StatementLine, zone *time.Location) {
	p, isGiven := r.given[b]
	if !isGiven {
		return
	}
	for _, line := range lines {
		if !line.SettledAt.IsZero() {
			p = p.with(line.SettledAt.In(zone).Format(time.DateOnly))
		}
	}
	p.zone = zone
	r.given[b] = p
}

func (r *run) periodsOf(rail string) (all []period) {
	for file, p := range r.given {
		if file.Rail == rail {
			all = append(all, p)
		}
	}
	return all
}

func (r *run) hasFile(rail string) bool { return r.periodsOf(rail) != nil }

func (r *run) fileMayCover(rail string, day time.Time) bool {
	return slices.ContainsFunc(r.periodsOf(rail), func(p period) bool {
		return p.first <= day.Format(time.DateOnly) && p.mayReach(day)
	})
}

// checkFilesReachRestore is for a rail without downloads, whose exports often end yesterday.
func (r *run) checkFilesReachRestore(rail string) {
	r.check(r.say("recover.file.since", "rail", rail, "day", r.state.Since.Format(time.DateOnly)))
	reaches := func(t time.Time) bool {
		return slices.ContainsFunc(r.periodsOf(rail), func(p period) bool { return p.mayReach(t.In(cmp.Or(p.zone, time.UTC))) })
	}
	lastDay := r.settledAt().AddDate(0, 0, -1)
	switch {
	case !reaches(*r.state.StartedAt):
		r.lacksStatement(true, r.say("recover.file.short", "rail", rail))
	case !reaches(lastDay) && !r.state.Complete && !r.o.Now().Before(r.settledAt()):
		r.lacksLater = true
		r.check(r.say("recover.file.day", "rail", rail, "day", lastDay.Format(time.DateOnly)))
	}
}
