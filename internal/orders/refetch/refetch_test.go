package refetch

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

// shop is a source under simulated time. Each pass is a new Job, as after a restart or on another node.
type shop struct {
	t       *testing.T
	start   time.Time
	paid    []string // at the start
	fetched map[string]time.Time
	calls   []string
	fails   func(orderNo string) bool
	delay   time.Duration
	cursors follow.Memory
}

func withShop(t *testing.T, paid []string, test func(*shop)) {
	synctest.Test(t, func(t *testing.T) {
		test(&shop{t: t, start: time.Now(), paid: paid, fetched: map[string]time.Time{}, fails: func(string) bool { return false }})
	})
}

// passAt returns the orders that a pass asks for, some time after the payments.
func (s *shop) passAt(age time.Duration) []string {
	time.Sleep(time.Until(s.start.Add(age)))
	s.calls = nil
	job := Job{
		Merchants: func(context.Context) ([]string, error) { return []string{"m1"}, nil },
		EachPayment: func(_ context.Context, _ string, _ time.Time, visit func(string, time.Time)) error {
			for _, no := range s.paid {
				visit(no, s.start)
			}
			return nil
		},
		Fetch: s.fetch, Cursors: &s.cursors, Clock: clock.Real{}, Log: slog.New(slog.DiscardHandler),
	}
	if err := job.Pass(s.t.Context()); err != nil {
		s.t.Fatal(err)
	}
	return s.calls
}

func (s *shop) fetch(_ context.Context, _, orderNo string, since time.Time) (bool, error) {
	if s.fetched[orderNo].After(since) {
		return false, nil
	}
	time.Sleep(s.delay)
	s.calls = append(s.calls, orderNo)
	if s.fails(orderNo) {
		return true, errors.New("unavailable")
	}
	s.fetched[orderNo] = time.Now()
	return true, nil
}

func (s *shop) expect(got, want any) {
	s.t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Error(diff)
	}
}

func numbered(n int) (all []string) {
	for i := range n {
		all = append(all, fmt.Sprintf("%04d", i))
	}
	return all
}

func TestRateFallsAndEnds(t *testing.T) {
	withShop(t, []string{"a", "a"}, func(s *shop) {
		var hours []int
		for hour := range 40 * 24 {
			for range s.passAt(time.Duration(hour)*time.Hour + time.Minute) {
				hours = append(hours, hour)
			}
		}
		s.expect(hours, []int{0, 1, 6, 24, 48, 96, 168, 336, 504, 720})
	})
}

func TestMissedTimesCostOneFetch(t *testing.T) {
	withShop(t, []string{"a", "b"}, func(s *shop) {
		s.expect(s.passAt(5*day), []string{"a", "b"})
		s.expect(len(s.passAt(6*day)), 0)
		s.cursors.Save([]byte("damaged"))
		s.expect(len(s.passAt(6*day+time.Hour)), 0)
	})
}

func TestPassIsBoundedAndResumes(t *testing.T) {
	withShop(t, numbered(450), func(s *shop) {
		s.expect(s.passAt(time.Minute), s.paid[:300])
		s.delay = 4 * time.Second
		s.expect(s.passAt(11*time.Minute), s.paid[300:316])
		s.delay = 0
		s.expect(s.passAt(21*time.Minute), s.paid[316:])
	})
}

func TestOutageLosesNoOrder(t *testing.T) {
	withShop(t, numbered(5), func(s *shop) {
		s.fails = func(string) bool { return true }
		s.expect(s.passAt(time.Minute), s.paid[:3])
		s.fails = func(no string) bool { return no == "0001" }
		s.expect(s.passAt(11*time.Minute), s.paid)
		s.expect(len(s.passAt(21*time.Minute)), 0)
	})
}

func TestFailingOrdersDoNotBlockForEver(t *testing.T) {
	withShop(t, numbered(4), func(s *shop) {
		s.fails = func(no string) bool { return no != "0003" }
		s.expect(s.passAt(time.Minute), s.paid[:3])
		s.passAt(day + time.Minute)
		s.expect(s.passAt(day + 11*time.Minute)[0], "0003")
	})
}
