package connection

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
)

// daily offers a statement of each day at noon of the next.
type daily struct{}

func (daily) Ready(day time.Time) time.Time { return day.AddDate(0, 0, 1).Add(12 * time.Hour) }

func (daily) Bill(context.Context, time.Time) (string, []byte, error) { return "", nil, nil }

// provider fails the days in broken, and notes every attempt.
type provider struct {
	clock       clock.Clock
	done        BillsDone
	missing     follow.Keeper
	shared      func(string) follow.Keeper
	broken      map[string]bool
	empty       map[string]bool // days without a statement
	awaitUpload map[string]bool
	recheck     chan struct{}

	imported []string
	failedAt []time.Time
}

// inProvider runs fn in simulated time, which starts at midnight of 2000-01-01.
func inProvider(t *testing.T, fn func(*testing.T, *provider)) {
	p := &provider{clock: clock.Real{}, done: BillsDone(t.TempDir()), missing: &follow.Memory{}}
	synctest.Test(t, func(t *testing.T) { fn(t, p) })
}

// serve runs a fresh fetcher for a while, and returns the days that it imported.
func (p *provider) serve(t *testing.T, d time.Duration) []string {
	ctx, stop := context.WithTimeout(t.Context(), d+time.Minute)
	defer stop()
	p.imported, p.failedAt = nil, nil
	f := BillFetcher{
		Clock: p.clock, Recheck: p.recheck,
		Billers: map[string]rails.Biller{"bank": daily{}}, Done: p.done, Missing: p.missing, SharedDone: p.shared, Log: slog.New(slog.DiscardHandler),
		Import: func(_ context.Context, _, day string, _ bool) error {
			if p.empty[day] {
				return rails.ErrNoBill
			}
			if p.awaitUpload[day] {
				p.failedAt = append(p.failedAt, time.Now())
				return ErrUploadsOnly
			}
			if p.broken[day] {
				p.failedAt = append(p.failedAt, time.Now())
				return errors.New("not yet")
			}
			p.imported = append(p.imported, day)
			return nil
		},
	}
	f.Run(ctx)
	return p.imported
}

func (p *provider) stillMissing(t *testing.T) []MissingBill {
	t.Helper()
	all, err := ReadMissingBills(p.missing)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func wantDays(t *testing.T, got []string, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("imported days, -want +got:\n%s", diff)
	}
}

func TestStatementsAreFetchedDaily(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		wantDays(t, p.serve(t, 36*time.Hour), "1999-12-30", "1999-12-31", "2000-01-01")
		time.Sleep(72 * time.Hour)
		wantDays(t, p.serve(t, 0), "2000-01-02", "2000-01-03", "2000-01-04")
	})
}

func TestUploadIsOverdueAfter45Days(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		p.awaitUpload = map[string]bool{"1999-12-31": true} // ready at noon of the first day
		p.serve(t, 45*24*time.Hour)
		if missing := p.stillMissing(t); len(missing) != 1 || missing[0].Overdue {
			t.Errorf("half a day before: %+v", missing)
		}
		p.serve(t, 24*time.Hour)
		if missing := p.stillMissing(t); len(missing) != 1 || !missing[0].Overdue {
			t.Errorf("half a day after: %+v", missing)
		}
	})
}

func TestOldestDayStandsForThoseThatAwaitAnUpload(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		const day = 24 * time.Hour
		p.awaitUpload = map[string]bool{}
		for n := range 10 {
			p.awaitUpload[time.Now().UTC().AddDate(0, 0, n).Format(time.DateOnly)] = true
		}
		p.serve(t, 20*day)
		p.serve(t, day)
		if len(p.failedAt) != 3 {
			t.Errorf("attempts within a day: %v", p.failedAt)
		}
		time.Sleep(40 * day)
		p.serve(t, 6*day)
		if len(p.failedAt) != 10 {
			t.Errorf("%d attempts for 10 overdue days", len(p.failedAt))
		}
		p.awaitUpload = nil
		p.serve(t, 0)
		if missing := p.stillMissing(t); len(missing) > 0 {
			t.Errorf("after the upload: %+v", missing)
		}
	})
}

func TestSignalRetriesAnOverdueDayAtOnce(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		p.broken, p.recheck = map[string]bool{"1999-12-30": true}, make(chan struct{})
		go func() {
			time.Sleep(90 * time.Minute)
			p.recheck <- struct{}{}
		}()
		p.serve(t, 90*time.Minute)
		if len(p.failedAt) != 3 {
			t.Errorf("attempts: %v", p.failedAt)
		}
	})
}

func TestNewNodeSkipsNoStatement(t *testing.T) {
	emptyDirectory, database := BillsDone(t.TempDir()), &follow.Memory{}
	inProvider(t, func(t *testing.T, p *provider) {
		p.shared = func(string) follow.Keeper { return database }
		wantDays(t, p.serve(t, 0), "1999-12-30")
		time.Sleep(72 * time.Hour)
		p.done = emptyDirectory
		wantDays(t, p.serve(t, 0), "1999-12-31", "2000-01-01", "2000-01-02")
	})
}

func TestMissingStatementBlocksNoLaterDay(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		// The position as earlier releases wrote it.
		if err := os.WriteFile(filepath.Join(string(p.done), "statements-bank"), []byte("1999-12-27"), 0o600); err != nil {
			t.Fatal(err)
		}
		p.broken = map[string]bool{"1999-12-29": true}
		start := time.Now()
		wantDays(t, p.serve(t, 40*time.Hour), "1999-12-28", "1999-12-30", "1999-12-31", "2000-01-01")
		var hours []float64
		for _, at := range p.failedAt {
			hours = append(hours, at.Sub(start).Hours())
		}
		if diff := cmp.Diff([]float64{0, 1, 3, 7, 15, 27, 39}, hours); diff != "" {
			t.Errorf("hours of the attempts, -want +got:\n%s", diff)
		}
		if all := p.stillMissing(t); len(all) != 1 || all[0].Date() != "1999-12-29" || all[0].Reason != "not yet" || !all[0].Overdue {
			t.Errorf("missing: %+v", all)
		}
		p.broken = nil
		wantDays(t, p.serve(t, 0), "1999-12-29")
		if all := p.stillMissing(t); len(all) != 0 {
			t.Errorf("missing after its import: %+v", all)
		}
	})
}

func TestMissingStatementBecomesOverdueAndStays(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		p.broken = map[string]bool{"1999-12-31": true} // ready at noon
		for _, step := range []struct {
			serve   time.Duration
			overdue bool
		}{{14 * time.Hour, false}, {4 * time.Hour, true}} {
			p.serve(t, step.serve)
			if all := p.stillMissing(t); len(all) != 1 || all[0].Overdue != step.overdue {
				t.Errorf("at %v: %+v", time.Now(), all)
			}
		}
		time.Sleep(200 * 24 * time.Hour)
		if days := p.serve(t, 0); len(days) != 200 || len(p.stillMissing(t)) != 1 {
			t.Errorf("%d days imported, missing: %+v", len(days), p.stillMissing(t))
		}
	})
}

func TestOldDayWithoutStatementIsMissing(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		p.serve(t, 0)
		time.Sleep(100 * 24 * time.Hour)
		p.empty = map[string]bool{"2000-01-05": true, "2000-02-05": true}
		p.serve(t, 0)
		if all := p.stillMissing(t); len(all) != 1 || all[0].Date() != "2000-01-05" || !all[0].Overdue {
			t.Errorf("missing: %+v", all)
		}
		p.empty = nil // somebody has imported it
		wantDays(t, p.serve(t, 0), "2000-01-05")
		if all := p.stillMissing(t); len(all) != 0 {
			t.Errorf("missing after its import: %+v", all)
		}
	})
}

type fullDisk struct{ follow.Memory }

func (*fullDisk) Save([]byte) error { return errors.New("disk full") }

func TestMissingStatementSurvivesFailedSave(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		p.serve(t, 0)
		time.Sleep(48 * time.Hour)
		p.missing, p.broken = &fullDisk{}, map[string]bool{"1999-12-31": true}
		wantDays(t, p.serve(t, 0), "2000-01-01")
		p.broken = nil
		wantDays(t, p.serve(t, 0), "1999-12-31", "2000-01-01")
	})
}

func TestPositionFromAFastClockSkipsNoStatement(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		if err := os.WriteFile(p.done.file("bank"), []byte("2000-04-10"), 0o600); err != nil {
			t.Fatal(err)
		}
		wantDays(t, p.serve(t, 36*time.Hour), "1999-12-30", "1999-12-31", "2000-01-01")
	})
}

func TestJumpFetchesSkippedDays(t *testing.T) {
	inProvider(t, func(t *testing.T, p *provider) {
		wall := clock.NewManual(time.Date(2026, 3, 2, 13, 0, 0, 0, time.UTC))
		p.clock = clock.Movable(wall.Now)
		time.AfterFunc(time.Second, func() { wall.Advance(48 * time.Hour) })
		wantDays(t, p.serve(t, 0), "2026-03-01", "2026-03-02", "2026-03-03")
	})
}
