package swarm

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"
)

// shopZone is that of every shop: Asia/Shanghai.
var shopZone = time.FixedZone("China", 8*60*60)

// calendar is the time of the ledger and the banks: the machine's, plus what the swarm has skipped.
type calendar struct{ skipped atomic.Int64 }

func (c *calendar) now() time.Time {
	return time.Now().Add(time.Duration(c.skipped.Load())).In(shopZone)
}

func dayOf(t time.Time) string   { return t.In(shopZone).Format(time.DateOnly) }
func monthOf(t time.Time) string { return t.In(shopZone).Format("2006-01") }

// nextDay is the beginning of the first day after today that fits.
func (c *calendar) nextDay(fits func(time.Time) bool) time.Time {
	now := c.now()
	day := time.Date(now.Year(), now.Month(), now.Day()+1, 0, 0, 0, 0, shopZone)
	for !fits(day) {
		day = day.AddDate(0, 0, 1)
	}
	return day
}

func (w *world) offsetFile() string { return filepath.Join(w.dir, "clock-offset") }

func (w *world) clockMoves() bool { return w.programs.Clocked && !w.onRelease() }

func (w *world) setClock(to time.Time) {
	offset := time.Until(to)
	// The ledger moves first, so it never books a payment on a day before the bank's.
	w.check(os.Rename(w.write("next-offset", offset.String()), w.offsetFile()))
	w.calendar.skipped.Store(int64(offset))
	w.note("%s", to.Format("Monday 2006-01-02 15:04"))
}

// setFirstDay gives a seed the same days whenever it runs: it begins on a Thursday near a month's end.
func (w *world) setFirstDay() {
	left := 1 + int(w.seed%5)
	first := w.calendar.nextDay(func(day time.Time) bool { return day.Weekday() == time.Thursday && day.AddDate(0, 0, left).Day() == 1 })
	w.setClock(first.Add(9 * time.Hour))
}

func (w *world) passNight() { w.passUntil(func(time.Time) bool { return true }) }

func (w *world) passWeekend() {
	w.passUntil(func(day time.Time) bool { return day.Weekday() == time.Monday })
}

func (w *world) passMonthEnd() {
	w.passUntil(func(day time.Time) bool { return day.Day() == 1 })
	for _, s := range w.shops {
		w.must(w.backend, s.route("POST", "/days:close"), object{"day": dayOf(w.calendar.now().AddDate(0, 0, -1))})
	}
}

const (
	// longestPause limits the cost, since the ledger fetches a statement for each day and rail.
	longestPause = 6 * 24 * time.Hour
	sessionLife  = 12 * time.Hour
	// tokenLife outlasts all pauses of a seed.
	tokenLife = 60 * 24 * time.Hour
)

// passUntil resumes work in the morning, or at an hour at which UTC still has the previous day.
func (w *world) passUntil(fits func(day time.Time) bool) {
	to := w.calendar.nextDay(fits).Add(pick(w.dice, 2*time.Hour, 10*time.Hour))
	pause := to.Sub(w.calendar.now())
	w.need(w.clockMoves() && pause <= longestPause)
	if w.replaced != nil { // after a gap, an expiry waits for the bank's answer
		w.deliverBankResponses()
	}
	w.setClock(to)
	for _, p := range append([]*person{w.admin}, w.staff...) {
		if p.login == "" {
			continue
		}
		if pause > sessionLife+time.Hour {
			w.retireToken(p)
		}
		p.token = ""
	}
	w.awaitExpiry(pause)
}

// awaitExpiry waits for the payouts whose whole timeout fits into a pause.
func (w *world) awaitExpiry(pause time.Duration) {
	overdue := func(r *request) bool {
		switch {
		case awaitsCode(r):
			return pause.Minutes() > cmp.Or(w.rulesOf(r.order.shop).CodeMinutes, 30)
		case awaitsApproval(r) && r.Claim != "claimed":
			return pause.Hours() > cmp.Or(w.rulesOf(r.order.shop).ApprovalHours, 24)
		}
		return false
	}
	expired := within(hangTimeout, func() bool {
		w.observe()
		return !slices.ContainsFunc(w.requests, overdue)
	})
	if !expired {
		r := w.requests[slices.IndexFunc(w.requests, overdue)]
		w.giveUp("a payout that is "+r.Status+" does not expire", r.String())
	}
}
