package connection

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/rails"
)

// LastBill is the last day whose statement is there.
func LastBill(b rails.Biller, now time.Time) time.Time {
	day := now.UTC().Truncate(24*time.Hour).AddDate(0, 0, 1)
	for b.Ready(day).After(now) {
		day = day.AddDate(0, 0, -1)
	}
	return day
}

const (
	// billsEvery is how often the service looks for statements that are ready or due for a retry.
	billsEvery = time.Hour
	// billRetryMax limits the delay between retries, which doubles from billsEvery.
	billRetryMax = 12 * time.Hour
	// billGrace is how long a statement may be late before it needs attention. Alipay reports
	// a day without movements as late for this long.
	billGrace = 3 * time.Hour
	// uploadGrace leaves half a month to upload the statement of a month's first day.
	uploadGrace = 45 * 24 * time.Hour
	// uploadRetry is the delay for a day whose upload is overdue. An import signals Recheck anyway.
	uploadRetry = 7 * 24 * time.Hour
	// keptBills is for how many days providers keep statements. For an older day, having none does
	// not mean that nothing happened.
	keptBills = 90
)

// ErrUploadsOnly is the error of Import for a day with payouts, at a bank that offers no daily statements.
var ErrUploadsOnly = errors.New("the bank offers no daily statements, and no uploaded statement has this day's payouts")

var errBillExpired = errors.New("the provider has none, but may no longer keep statements that old")

// BillFetcher imports the daily statements of real rails. Days are independent: one that fails
// is recorded as missing and retried, while the later ones are imported.
type BillFetcher struct {
	Billers map[string]rails.Biller // by rail name
	Done    BillsDone
	Missing follow.Keeper // stores the list that ReadMissingBills returns
	// SharedDone stores a rail's last day for the other nodes of a cluster; nil without one.
	SharedDone func(rail string) follow.Keeper
	// Import fetches and imports one day, given as 2006-01-02. With retry, it succeeds if an imported
	// statement covers the day. It returns rails.ErrNoBill if the provider has no statement.
	Import func(ctx context.Context, rail, day string, retry bool) error
	// AwaitClock waits while the clock is in doubt, because a wrong date skips days. It may be nil.
	AwaitClock func(context.Context) error
	// Recheck signals that a statement was imported, which may cover an overdue day. It may be nil.
	Recheck <-chan struct{}
	Clock   clock.Clock
	Log     *slog.Logger

	missing []MissingBill
}

// Run fetches statements until ctx ends.
func (f *BillFetcher) Run(ctx context.Context) {
	var err error
	if f.missing, err = ReadMissingBills(f.Missing); err != nil {
		f.Log.Error("statements: earlier missing days are not retried; compare amends statement ls with the calendar", "error", err)
	}
	woken := false
	for f.AwaitClock == nil || f.AwaitClock(ctx) == nil {
		now := f.Clock.Now()
		f.retry(ctx, now, woken)
		for _, rail := range slices.Sorted(maps.Keys(f.Billers)) {
			f.fetchNew(ctx, rail, now)
		}
		woken, err = clock.PauseOrWake(ctx, f.Clock, now, billsEvery, f.Recheck)
		if err != nil {
			return
		}
	}
}

// retry tries the missing days that are due. None is given up: it may hide a return. Of the days that
// wait for the month's upload, the oldest stands for the others.
func (f *BillFetcher) retry(ctx context.Context, now time.Time, recheck bool) {
	for _, m := range slices.Clone(f.missing) {
		asked := recheck && m.Overdue
		due := asked || !now.Before(m.retryAt)
		if f.Billers[m.Rail] != nil && due && !f.waitsBehindAnother(m, now) {
			f.attempt(ctx, m, now)
		}
	}
}

// waitsBehindAnother is false for 24 hours, in which a statement may only be late, and once the day is overdue.
func (f *BillFetcher) waitsBehindAnother(m MissingBill, now time.Time) bool {
	awaitsUpload := func(o MissingBill) bool {
		return o.Rail == m.Rail && o.Reason == ErrUploadsOnly.Error() && !o.Overdue
	}
	age := now.Sub(f.Billers[m.Rail].Ready(m.Day))
	if !awaitsUpload(m) || age < 24*time.Hour || age >= uploadGrace {
		return false
	}
	return slices.ContainsFunc(f.missing, func(o MissingBill) bool { return awaitsUpload(o) && o.Day.Before(m.Day) })
}

// fetchNew tries each day of a rail that has not been tried yet.
func (f *BillFetcher) fetchNew(ctx context.Context, rail string, now time.Time) {
	last := LastBill(f.Billers[rail], now)
	day := f.next(rail, last)
	// The position never passes a day that is neither imported nor stored as missing.
	settled := true
	for ; !day.After(last) && ctx.Err() == nil; day = day.AddDate(0, 0, 1) {
		if settled = f.attempt(ctx, MissingBill{Rail: rail, Day: day}, now) && settled; !settled {
			continue
		}
		if err := f.put(ctx, rail, day); err != nil {
			f.Log.Warn("statements: cannot save the position", "rail", rail, "error", err)
		}
	}
}

// attempt imports one day and reports whether the result, good or bad, is stored.
func (f *BillFetcher) attempt(ctx context.Context, m MissingBill, now time.Time) bool {
	old := m.Day.Before(now.AddDate(0, 0, -keptBills))
	err := f.Import(ctx, m.Rail, m.Date(), m.Attempts > 0 || old)
	if errors.Is(err, rails.ErrNoBill) {
		err = nil
		if old {
			err = errBillExpired
		}
	}
	if err == nil {
		f.Log.Info("statements: day reconciled", "rail", m.Rail, "day", m.Date())
		return f.record(m, false)
	}
	if ctx.Err() != nil { // shutting down
		return false
	}
	m.retryAt = now.Add(backoff.Delay(m.Attempts, billsEvery, billRetryMax))
	m.Attempts++
	m.Reason = err.Error()
	grace, level := billGrace, slog.LevelWarn
	if errors.Is(err, ErrUploadsOnly) {
		grace, level = uploadGrace, slog.LevelDebug
	}
	m.Overdue = now.Sub(f.Billers[m.Rail].Ready(m.Day)) >= grace
	if m.Overdue && errors.Is(err, ErrUploadsOnly) {
		m.retryAt = now.Add(uploadRetry)
	}
	f.Log.Log(ctx, level, "statements: day is missing", "rail", m.Rail, "day", m.Date(), "attempts", m.Attempts, "retry_at", m.retryAt, "error", err)
	return f.record(m, true)
}

// record adds a day to the list of missing ones or removes it, and reports whether that is stored.
func (f *BillFetcher) record(m MissingBill, missing bool) bool {
	i := slices.IndexFunc(f.missing, func(o MissingBill) bool { return o.Rail == m.Rail && o.Day.Equal(m.Day) })
	switch {
	case missing && i >= 0:
		f.missing[i] = m
	case missing:
		f.missing = append(f.missing, m)
	case i >= 0:
		f.missing = slices.Delete(f.missing, i, i+1)
	default:
		return true
	}
	err := saveMissingBills(f.Missing, f.missing)
	if err != nil {
		f.Log.Warn("statements: cannot save the missing days", "error", err)
	}
	return err == nil
}

// BillsDone is a directory with a file for each rail that names the last day that was imported or
// recorded as missing. Without the file only the latest day is fetched.
type BillsDone string

func (d BillsDone) file(rail string) string { return filepath.Join(string(d), "statements-"+rail) }

// next is the first day that no node has tried; last if there is no record of any.
func (f *BillFetcher) next(rail string, last time.Time) time.Time {
	own, _ := os.ReadFile(f.Done.file(rail)) // unreadable counts as no record
	var shared []byte
	if f.SharedDone != nil {
		shared, _ = f.SharedDone(rail).Load()
	}
	var done time.Time
	for _, text := range [][]byte{own, shared} {
		switch day, _ := time.Parse(time.DateOnly, string(text)); {
		case day.After(last):
			f.Log.Error("statements: ignoring a position in the future; import the days on which the clock was wrong by hand", "rail", rail, "position", string(text))
		case day.After(done):
			done = day
		}
	}
	if done.IsZero() {
		return last
	}
	return done.AddDate(0, 0, 1)
}

func (f *BillFetcher) put(ctx context.Context, rail string, day time.Time) error {
	text := []byte(day.Format(time.DateOnly))
	err := safefile.New(vfs.OS, f.Done.file(rail)).Change(ctx, func([]byte) ([]byte, error) { return text, nil })
	if err != nil || f.SharedDone == nil {
		return err
	}
	return f.SharedDone(rail).Save(text)
}
