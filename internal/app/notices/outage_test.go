package notices_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/app/notices"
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

// poll makes the shop report whatever conditions the returned function sets.
func (s *shop) poll() (present func(...notices.Condition)) {
	var current []notices.Condition
	s.o.Conditions = func() (all []notices.Condition, _ error) {
		s.set(func() { all = slices.Clone(current) })
		return all, nil
	}
	return func(all ...notices.Condition) { s.set(func() { current = all }) }
}

var (
	noMoney = notices.Condition{Kind: notices.Rail, Rail: "wechat", Subject: "NOT_ENOUGH", Detail: "top up the account"}
	noBill  = notices.Condition{Kind: notices.Statement, Rail: "own", Merchants: []string{"m1"}, Subject: "2026-12-20"}
)

func TestConditionIsReportedOnce(t *testing.T) {
	inShop(t, func(s *shop) {
		present, line := s.poll(), []string{"WeChat Pay · NOT_ENOUGH · top up the account"}
		stop := s.run()
		present(noMoney)
		s.wantLines(10 * time.Second)
		present() // gone before its message
		s.wantLines(5 * time.Minute)

		present(noMoney)
		s.wantLines(2*time.Hour, line)
		stop()
		present() // a restarted dispatcher meets it again with the next payout
		defer s.run()()
		s.wantLines(10 * time.Minute)
		present(noMoney)
		s.wantLines(time.Hour)

		present()
		s.wantLines(2 * time.Hour)
		present(noMoney)
		s.wantLines(5*time.Minute, line)
	})
}

func TestConditionsByChannel(t *testing.T) {
	for _, c := range []struct {
		about, merchants []string
		language         explain.Lang
		titles           []string
	}{
		{nil, nil, explain.Simplified, []string{"打款渠道异常，请处理（详情：amends rails ls）", "有一份日对账单缺失（详情：amends doctor）"}},
		{[]string{notices.Rail}, nil, explain.English, []string{"A payment rail needs attention (details: amends rails ls)"}},
		{[]string{notices.Failed}, nil, explain.English, nil},
		{nil, []string{"m1"}, explain.Traditional, []string{"有一份日對帳單缺失（詳情：amends doctor）"}},
		{nil, []string{"m2"}, explain.English, nil},
	} {
		inShop(t, func(s *shop) {
			s.o.About, s.o.Merchants, s.o.Language = c.about, c.merchants, c.language
			s.poll()(noMoney, noBill)
			defer s.run()()
			var titles []string
			for _, m := range s.take(5 * time.Minute) {
				titles = append(titles, m.Title+m.Link)
			}
			if !slices.Equal(titles, c.titles) {
				t.Errorf("about %v, for %v: %q", c.about, c.merchants, titles)
			}
		})
	}
}

func TestDamagedStreamIsNotBatched(t *testing.T) {
	inShop(t, func(s *shop) {
		s.poll()(notices.Condition{Kind: notices.Store, Subject: "amends-merchant-m1"})
		defer s.run()()
		s.wantLines(35*time.Second, []string{"amends-merchant-m1"})
		s.wantLines(3 * time.Hour)
	})
}

func TestSecondDamageOfAStreamIsReported(t *testing.T) {
	inShop(t, func(s *shop) {
		present := s.poll()
		defer s.run()()
		for range 2 {
			present(notices.Condition{Kind: notices.Store, Subject: "amends-merchant-m1", Since: time.Now()})
			s.wantLines(35*time.Second, []string{"amends-merchant-m1"})
		}
	})
}

func TestUrgentConditionIsReportedAtOnce(t *testing.T) {
	inShop(t, func(s *shop) {
		present := s.poll()
		s.o.Urgent = true
		defer s.run()()
		s.wantLines(5 * time.Second)
		present(notices.Condition{Kind: notices.Backup, Subject: "unprotected"})
		if told := s.take(2 * time.Second); len(told) != 1 {
			t.Errorf("messages: %+v", told)
		}
		s.wantLines(2 * time.Hour)
	})
}
