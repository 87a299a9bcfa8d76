package notices_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/feed/notices"
)

func (s *shop) becomesUnknown(payout string) {
	s.set(func() { s.states[payout] = domain.Unknown })
	s.happens("m1", "PayoutOutcomeUnknown", `{"payout_no":"`+payout+`","rail":"wechat","why":"timeout"}`)
}

// wantLines waits, and compares the lines of each message.
func (s *shop) wantLines(wait time.Duration, want ...[]string) {
	s.t.Helper()
	var got [][]string
	for _, m := range s.take(wait) {
		got = append(got, m.Lines)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Errorf("messages, -want +got:\n%s", diff)
	}
}

func TestOnlyLastingUnknownIsReported(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.run()
		for _, payout := range []string{"P1", "P2", "P3", "P4"} {
			s.becomesUnknown(payout)
		}
		s.wantLines(5 * time.Minute)
		s.set(func() { s.states["P1"], s.states["P2"] = domain.Paid, domain.Submitted }) // P2 waits for its customer
		stop()
		defer s.run()()
		s.wantLines(4 * time.Minute)
		s.becomesUnknown("P3") // again, after it had been resolved: its wait restarts
		told := s.take(3 * time.Minute)
		want := []notices.Message{{
			Title: "The outcome of a payout is still unknown; do not pay it again",
			Lines: []string{"m1 · P4 · CNY 12.30 · WeChat Pay"}, Link: "https://ledger.example/console/records/P4?merchant=m1",
		}}
		if diff := cmp.Diff(want, told); diff != "" {
			t.Errorf("-want +got:\n%s", diff)
		}
		s.set(func() { s.states["P3"] = domain.Paid })
		s.wantLines(3 * time.Hour)
	})
}

func TestOutageDoesNotFlood(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		for n := range 60 {
			s.becomesUnknown(fmt.Sprint("P", n))
			time.Sleep(time.Minute)
		}
		if told := s.take(time.Hour); len(told) != 3 {
			t.Errorf("%d messages in an outage of an hour: %+v", len(told), told)
		}
	})
}
