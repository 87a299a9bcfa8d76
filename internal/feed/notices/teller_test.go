package notices_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

var wrongName = texts.In("en").Say("rail.cause.payee") + ". Details: the name is not the account holder's"

// shop is a ledger as a teller sees it, and a channel that keeps what it is told.
type shop struct {
	name  string
	t     *testing.T
	store eventstore.Store
	o     notices.Options

	mu         sync.Mutex
	left       int64 // in the wallet
	states     map[string]domain.PayoutState
	unpaid     map[string]bool
	order      *domain.Order           // of every payout
	attempts   *domain.Attempts        // of every payout
	breaks     map[string]domain.Break // open ones
	confirming bool                    // of every payout
	away       bool
	refuse     *notices.Refused
	slow       time.Duration
	told       []notices.Message
}

type channel struct{ *shop }

func (c channel) Send(_ context.Context, m notices.Message) error {
	c.mu.Lock()
	slow := c.slow
	c.mu.Unlock()
	time.Sleep(slow)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.away {
		return errors.New("away")
	}
	c.told = append(c.told, m)
	if c.refuse != nil {
		return c.refuse
	}
	return nil
}

// inShop runs fn with a shop whose time passes as soon as everybody waits.
func inShop(t *testing.T, fn func(s *shop)) {
	synctest.Test(t, func(t *testing.T) {
		store, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
		if err != nil {
			t.Fatal(err)
		}
		defer store.Close()
		s := &shop{t: t, store: store, states: map[string]domain.PayoutState{}, unpaid: map[string]bool{}, left: 1_000_00}
		s.o = notices.Options{
			Name: "group", Channel: channel{s}, Store: store, Keeper: &follow.Memory{}, Language: explain.English, Console: "https://ledger.example/console/",
			Low: map[domain.Currency]int64{"CNY": 500_00},
			View: func(_ context.Context, _ string, _ []string, look func(*domain.Merchant)) error {
				s.mu.Lock()
				defer s.mu.Unlock()
				m := &domain.Merchant{Payouts: map[string]*domain.Payout{}, Breaks: s.breaks}
				m.Orders = map[string]*domain.Order{"o1": s.order}
				m.Wallet.Available, m.Profile.Currency = s.left, "CNY"
				m.Profile.Zone = "Asia/Shanghai"
				m.Profile.Name, m.Adopted.Policy.ReasonLabels = s.name, map[string]string{"gift": "赠品"}
				for no, state := range s.states {
					m.Payouts[no] = &domain.Payout{No: no, State: state, By: domain.Actor{Role: domain.RoleAgent, ID: "amy"}, Reason: "gift", Money: domain.Money{Minor: 12_30, Currency: "CNY"}}
					m.Payouts[no].Attempts, m.Payouts[no].Confirming = s.attempts, s.confirming
					if s.order != nil {
						m.Payouts[no].Order, m.Payouts[no].Promise = "o1", &[]string{no, "P2"}
					}
					if s.unpaid[no] {
						m.Payouts[no].UnpaidAt = time.Now()
					}
				}
				look(m)
				return nil
			},
		}
		fn(s)
	})
}

// run starts a teller; stop ends it.
func (s *shop) run() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- notices.New(s.o).Run(ctx) }()
	synctest.Wait()
	return func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			s.t.Errorf("it ended with %v", err)
		}
	}
}

func (s *shop) happens(merchant, typ, data string) {
	s.t.Helper()
	if _, err := s.store.Append(s.t.Context(), eventstore.Write{
		Stream: domain.MerchantStream(merchant), Expect: eventstore.Expect{Kind: eventstore.Any},
		Events: []eventstore.Event{{
			ID: uuid.New(), Type: typ, Version: 1, RecordedAt: time.Now(), Data: []byte(data), Meta: []byte(`{"effective_at":"2026-12-01T08:00:00Z","actor":"processor"}`),
		}},
	}); err != nil {
		s.t.Fatal(err)
	}
}

func (s *shop) fails(merchant string, n int) {
	no := fmt.Sprint("P", n)
	s.set(func() { s.states[no], s.unpaid[no] = domain.Failed, true })
	s.happens(merchant, "PayoutFailed", fmt.Sprintf(`{"payout_no":"P%d","money":{"amount":"12.30","currency":"CNY"},"rail":"wechat","code":"NAME_MISMATCH","cause":"payee"}`, n))
}

func (s *shop) set(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
}

// take waits for a while, and returns what was told.
func (s *shop) take(wait time.Duration) []notices.Message {
	time.Sleep(wait)
	s.mu.Lock()
	defer s.mu.Unlock()
	told := s.told
	s.told = nil
	return told
}

// Many of a kind become one message, which names some of them.
func TestTogether(t *testing.T) {
	inShop(t, func(s *shop) {
		s.fails("m1", 0) // history, before there was anybody to tell
		defer s.run()()
		s.fails("m1", 1)
		one := s.take(2 * time.Minute)
		if len(one) != 1 || one[0].Title != "A customer is still unpaid" || !slices.Equal(one[0].Lines, []string{"m1 · P1 · CNY 12.30 · agent amy · " + wrongName}) || one[0].Link != "https://ledger.example/console/records/P1?merchant=m1" {
			t.Errorf("%+v", one)
		}
		for n := range 25 {
			s.fails("m1", n)
			time.Sleep(time.Second)
		}
		many := s.take(2 * time.Minute)
		if len(many) != 1 || many[0].Title != "The customers of 25 payouts are still unpaid" || len(many[0].Lines) != 10 || many[0].More != "and 15 more" || many[0].Link != "https://ledger.example/console/todo?merchant=m1" {
			t.Errorf("%+v", many)
		}
		if text := many[0].Text(200); len(text) > 200 || !strings.Contains(text, "and 15 more") || !strings.HasSuffix(text, many[0].Link) {
			t.Errorf("in 200 bytes: %s", text)
		}
	})
}

// What happens while a message is on its way is named by the next one, also where that one was full.
func TestMeanwhile(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		s.set(func() { s.slow = 10 * time.Second })
		for n := range 12 {
			s.fails("m1", n)
		}
		time.Sleep(65 * time.Second) // it is on its way
		s.fails("m1", 12)
		s.fails("m1", 13)
		told := s.take(3 * time.Minute)
		if len(told) != 2 || told[0].Title != "The customers of 12 payouts are still unpaid" || told[0].More != "and 2 more" || told[1].Title != "The customers of 2 payouts are still unpaid" || len(told[1].Lines) != 2 || told[1].More != "" {
			t.Errorf("%+v", told)
		}
	})
}

// A message that some people have is not sent again for those who can't get it.
func TestRefusedForSome(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		s.set(func() { s.refuse = &notices.Refused{Who: "a@shop.example"} })
		s.fails("m1", 1)
		if told := s.take(24 * time.Hour); len(told) != 1 {
			t.Errorf("%+v", told)
		}
	})
}

// While a channel is away its message waits, also through a restart, and grows.
func TestChannelAway(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.run()
		s.set(func() { s.away = true })
		s.fails("m1", 1)
		if told := s.take(time.Hour); told != nil {
			t.Errorf("told %+v", told)
		}
		stop()
		s.fails("m2", 2)
		defer s.run()()
		s.set(func() { s.away = false })
		told := s.take(time.Hour)
		if len(told) != 1 || told[0].Title != "The customers of 2 payouts are still unpaid" || len(told[0].Lines) != 2 || told[0].Link != "https://ledger.example/console/todo" {
			t.Errorf("%+v", told)
		}
		if told := s.take(time.Hour); told != nil {
			t.Errorf("told again: %+v", told)
		}
	})
}

// A low balance is told once, until it was high enough in between.
func TestBalance(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		const moved = `{"money":{"amount":"1.00","currency":"CNY"},"reference":"r"}`
		for _, step := range []struct {
			left int64
			want string
		}{{500_00, ""}, {499_99, "m1 · CNY 499.99 left"}, {100_00, ""}, {600_00, ""}, {0, "m1 · CNY 0.00 left"}} {
			s.set(func() { s.left = step.left })
			s.happens("m1", "WalletDebited", moved)
			got := ""
			for _, m := range s.take(2 * time.Minute) {
				got += strings.Join(m.Lines, "")
			}
			if got != step.want {
				t.Errorf("with %d left it tells %q, want %q", step.left, got, step.want)
			}
		}
	})
}

func TestShopIsListedOnceWithItsCurrentBalance(t *testing.T) {
	inShop(t, func(s *shop) {
		s.away = true
		defer s.run()()
		for _, left := range []int64{400_00, 600_00, 300_00, 600_00, 200_00, 100_00} {
			s.set(func() { s.left = left })
			s.happens("m1", "WalletDebited", `{"money":{"amount":"1.00","currency":"CNY"},"reference":"r"}`)
			time.Sleep(2 * time.Minute)
		}
		s.set(func() { s.away = false })
		if told := s.take(time.Hour); len(told) != 1 || !slices.Equal(told[0].Lines, []string{"m1 · CNY 100.00 left"}) {
			t.Errorf("%+v", told)
		}
	})
}

// Only what somebody wants to know is told, and no approval that was given already.
func TestAbout(t *testing.T) {
	inShop(t, func(s *shop) {
		s.o.About, s.o.Merchants, s.o.Language = []string{notices.Approval, notices.Break}, []string{"m1"}, explain.Simplified
		s.states["P1"], s.states["P2"] = domain.AwaitingApproval, domain.Authorized
		s.name, s.breaks = "青禾", map[string]domain.Break{"b": {}}
		defer s.run()()
		s.fails("m1", 4)
		for _, merchant := range []string{"m1", "m2"} {
			for _, payout := range []string{"P1", "P2"} {
				s.happens(merchant, "ApprovalRequested", `{"payout_no":"`+payout+`","excess":[],"expires_at":"2026-12-02T08:00:00Z"}`)
			}
		}
		s.happens("m1", "BreakOpened", `{"payout_no":"P3","break":"b","kind":"amount","statement":"s","rail":"wechat","reference":"P3","ours":{"amount":"12.30","currency":"CNY"},"theirs":{"amount":"12.00","currency":"CNY"}}`)
		told := s.take(2 * time.Minute)
		if len(told) != 2 || told[0].Title != "有一笔打款待审批" || !slices.Equal(told[0].Lines, []string{"青禾 · P1 · CNY 12.30 · 客服 amy · 赠品"}) ||
			told[1].Title != "对账发现差异" || !strings.HasSuffix(told[1].Lines[0], texts.In("zh-Hans").Say("notice.differ", "ours", "CNY 12.30", "theirs", "CNY 12.00")) {
			t.Errorf("%+v", told)
		}
	})
}

// What is over before its message goes out is not told: it would send people to what is done.
func TestOverMeanwhile(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		s.states["P1"], s.states["P2"], s.states["P3"], s.states["P4"] = domain.AwaitingApproval, domain.AwaitingApproval, domain.Failed, domain.Failed
		for _, payout := range []string{"P1", "P2"} {
			s.happens("m1", "ApprovalRequested", `{"payout_no":"`+payout+`","excess":[],"expires_at":"2026-12-02T08:00:00Z"}`)
		}
		s.fails("m1", 3)
		s.fails("m1", 4)
		s.happens("m1", "BreakOpened", `{"payout_no":"P3","break":"b","kind":"DUPLICATE_LINE","statement":"s","rail":"wechat","reference":"P3"}`)
		time.Sleep(10 * time.Second)
		s.set(func() {
			s.states["P1"], s.states["P3"], s.states["P4"] = domain.AwaitingSMS, domain.Paid, domain.Paid
			clear(s.unpaid)
		})
		told := s.take(5 * time.Minute)
		if len(told) != 1 || told[0].Title != texts.In("en").Say("notice.approval.one") || !slices.Equal(told[0].Lines, []string{"m1 · P2 · CNY 12.30 · agent amy · 赠品"}) || told[0].Link != "https://ledger.example/console/records/P2?merchant=m1" {
			t.Errorf("%+v", told)
		}
	})
}

// A balance moves by payouts too: one that was paid after all takes money, one that is cancelled
// gives it back.
func TestBalanceOfPayouts(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		const paid = `{"payout_no":"P1","money":{"amount":"12.30","currency":"CNY"},"rail":"wechat","after":"FAILED"}`
		told := 0
		for _, step := range []struct {
			left      int64
			typ, data string
			told      int
		}{
			{400_00, "PayoutPaid", paid, 1},
			{600_00, "PayoutCancelled", `{"payout_no":"P2","money":{"amount":"200.00","currency":"CNY"}}`, 1},
			{400_00, "PayoutPaid", paid, 2},
		} {
			s.set(func() { s.left = step.left })
			s.happens("m1", step.typ, step.data)
			if told += len(s.take(2 * time.Minute)); told != step.told {
				t.Errorf("%s with %d left: %d messages, not %d", step.typ, step.left, told, step.told)
			}
		}
	})
}

// Complaints and reminders are reported, without the complaint's text.
func TestDisputes(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		s.happens("m1", "DisputeOpened", `{"dispute":"P1-D1","payout_no":"P1","why":"private","kind":"underpaid","claimed":{"amount":"5.00","currency":"CNY"}}`)
		s.happens("m1", "DisputeReminded", `{"dispute":"P1-D1","payout_no":"P1","answer_by":"2026-12-16T08:00:00Z"}`)
		var lines []string
		for _, m := range s.take(2 * time.Minute) {
			lines = append(lines, m.Lines...)
		}
		if want := []string{"m1 · P1-D1 · less than promised · CNY 5.00", "m1 · P1-D1 · 2026-12-16 08:00 UTC"}; !slices.Equal(lines, want) {
			t.Errorf("lines are %q, want %q", lines, want)
		}
	})
}
