package reconcile

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// east is the largest offset from UTC. It is used because the bank's zone is unknown.
const east = 14 * time.Hour

// span has the days that a file speaks for.
type span struct {
	first, last string
	sure        string // last, without any guess
	fetched     bool
}

type railDay struct{ rail, day string }

func addDays(day string, n int) string {
	date, _ := time.Parse(time.DateOnly, day)
	return date.AddDate(0, 0, n).Format(time.DateOnly)
}

// fetchedDay is the provider's day of a fetched file, or "". Every release has put it into the name.
func (r *FileRecord) fetchedDay() string {
	rest, ofRail := strings.CutPrefix(r.Name, r.Rail+"-")
	day, _, _ := strings.Cut(rest, ".")
	if _, err := time.Parse(time.DateOnly, day); !ofRail || err != nil {
		return ""
	}
	return day
}

// isQuietDay reports whether the record only notes that the provider had no transactions on a day.
func (r *FileRecord) isQuietDay() bool {
	return r.Period != nil && len(r.Period.Balances) == 0 && len(r.Statements) == 0 && r.fetchedDay() == r.Period.LastDay
}

// span allows for a provider whose days begin in another zone than the dates of its rows.
func (r *FileRecord) span(p types.StatementPeriod, stored time.Time) span {
	if day := r.fetchedDay(); day != "" && !p.WholeDays && p.FirstDay >= addDays(day, -1) && p.LastDay <= addDays(day, 1) {
		return span{first: day, last: day, sure: day, fetched: true}
	}
	if p.WholeDays {
		return span{first: p.FirstDay, last: p.LastDay, sure: p.LastDay}
	}
	// Rows may follow on the day of an upload.
	return span{
		first: p.FirstDay,
		last:  min(r.coveredThrough(p), dayBefore(stored.UTC().Add(east))),
		sure:  min(p.LastDay, dayBefore(stored.UTC())),
	}
}

func dayBefore(t time.Time) string { return t.AddDate(0, 0, -1).Format(time.DateOnly) }

// coveredThrough takes a file that states no period for the export of a month, unless it has only one day
// or seems to be cut off.
func (r *FileRecord) coveredThrough(p types.StatementPeriod) string {
	last, err := time.Parse(time.DateOnly, p.LastDay)
	if p.FirstDay == p.LastDay || err != nil {
		return p.LastDay
	}
	end := time.Date(last.Year(), last.Month()+1, 0, 0, 0, 0, 0, time.UTC)
	if r.isUnusualPause(end.Sub(last)) {
		return p.LastDay
	}
	return end.Format(time.DateOnly)
}

// regularDays is how many days with rows show how often an account is used: a working week.
const regularDays = 5

// isUnusualPause reports whether a time without rows is more than twice as long as any in the file.
func (r *FileRecord) isUnusualPause(pause time.Duration) bool {
	used := map[string]bool{}
	for _, m := range r.Movements {
		used[m.Day] = true
	}
	days := slices.Sorted(maps.Keys(used))
	var longest time.Duration
	for i := 1; i < len(days); i++ {
		from, _ := time.Parse(time.DateOnly, days[i-1]) // checked with the file's accounts
		to, _ := time.Parse(time.DateOnly, days[i])
		longest = max(longest, to.Sub(from))
	}
	return len(days) >= regularDays && pause > 2*longest
}

// reach returns the last day that an account's statements speak for, among those that begin by a day.
// Quiet days count only where the provider's statements have balances: others list only payouts.
func (s *sides) reach(key accountKey, day string, mayGuess bool) (last string) {
	fetched := false
	for _, file := range s.covered[key] {
		switch {
		case file.first > day:
		case mayGuess:
			last = max(last, file.last)
		default:
			last = max(last, file.sure)
		}
		fetched = fetched || file.fetched
	}
	for fetched && s.quiet[railDay{key.rail, addDays(last, 1)}] {
		last = addDays(last, 1)
	}
	return last
}

// statementsEnd returns where an account's statements end if they do not prove its balance on the
// day, or else "". last is its last day that counts.
func (m *matcher) statementsEnd(s *sides, key accountKey, a account, last string) string {
	days := a.days()
	next := slices.Index(days, last) + 1
	gapFollows := next < len(days) && a[days[next]].opening != a[last].closing
	through := s.reach(key, m.Day, !gapFollows)
	if through == "" { // its only rows are dated the day before its first fetched day
		through = last
	}
	switch {
	case through >= min(m.Day, m.yesterday):
		return ""
	case next < len(days) && !gapFollows: // a later statement shows that nothing moved
		return ""
	case next == len(days) && a[last].closing == 0: // an empty account may have been closed
		return ""
	}
	return through
}
