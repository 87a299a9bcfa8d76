package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

// shopkeeper asks for payouts and watches them. There is no rail, so that a payout goes
// on until somebody ends it.
type shopkeeper struct {
	t    *testing.T
	k    *call.Session
	keys int
	told strings.Builder
	then map[string]func() // what is done when an event of a type is told, before more is
}

func keepShop(t *testing.T, keep func(ctx context.Context, s *shopkeeper)) {
	t.Helper()
	home := string(shopAt(t))
	must(t, 0, "sms-exempt", "set", "20", "--home", home, "--merchant", "m1")
	at, err := time.Parse(time.RFC3339, morning)
	if err != nil {
		t.Fatal(err)
	}
	s := &shopkeeper{t: t}
	a := &app{Call: &call.Call{Printer: print.Printer{Out: s, Err: io.Discard, Env: func(string) string { return "" }}, Home: home, Merchant: "m1", Clock: clock.NewManual(at), NoRail: true}}
	if err := a.Dial(t.Context(), call.Needs{Acts: true}, func(ctx context.Context, k *call.Session) error {
		s.k = k
		if err := k.At(ctx, "m1"); err != nil {
			return err
		}
		keep(ctx, s)
		return nil
	}); err != nil {
		t.Fatal(err)
	}
}

// Write takes what is told: a line for each event.
func (s *shopkeeper) Write(line []byte) (int, error) {
	s.told.Write(line)
	for event, do := range s.then {
		if strings.Contains(string(line), `"`+event+`"`) {
			do()
		}
	}
	return len(line), nil
}

// do does something and returns the number that a payout has if it was asked for.
func (s *shopkeeper) do(ctx context.Context, role domain.Role, c domain.Command) string {
	s.keys++
	receipt, err := s.k.Node.Ledger.Do(ctx, ledger.Request{Merchant: "m1", Key: fmt.Sprint(s.keys), Actor: domain.Actor{Role: role}, Command: c})
	if err != nil {
		s.t.Error(err)
	}
	return receipt.Payout()
}

// request asks for a payout on an order.
func (s *shopkeeper) request(ctx context.Context, orderNo string, minor int64) string {
	return s.do(ctx, domain.RoleOwner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: domain.Money{Minor: minor, Currency: "CNY"}, Reason: domain.ReasonShipping, Entry: "cli",
		OrderNo: orderNo, Order: &domain.OrderFacts{ID: orderNo, Customer: "cu_" + orderNo, Total: domain.Money{Minor: 300_00, Currency: "CNY"}, State: "completed"},
		Customer: &domain.Subject{Pseudonym: "cu_" + orderNo},
	}})
}

// watch asks for a payout on an order, watches it, and runs meanwhile.
// It returns what was told.
func (s *shopkeeper) watch(ctx context.Context, orderNo string, then map[string]func(no string), meanwhile func(no string)) string {
	no := s.request(ctx, orderNo, 1_00)
	s.told.Reset()
	s.then = map[string]func(){}
	for event, do := range then {
		s.then[event] = func() { do(no) }
	}
	ended := make(chan error, 1)
	go func() { ended <- s.k.Watch(ctx, no) }()
	meanwhile(no)
	if err := <-ended; err != nil {
		s.t.Error(err)
	}
	return s.told.String()
}

// What ends a payout is told too, when it comes so soon after another event that the
// ledger knows of it before that is told.
func TestWatchTellsTheEnd(t *testing.T) {
	keepShop(t, func(ctx context.Context, s *shopkeeper) {
		for i := 1; i <= 4; i++ {
			told := s.watch(ctx, fmt.Sprint("o", i), map[string]func(string){
				"CommandRefused": func(no string) { s.do(ctx, domain.RoleOwner, domain.CancelPayout{Payout: no}) },
			}, func(no string) {
				s.do(ctx, domain.RoleOwner, domain.ApprovePayout{Payout: no}) // refused, which is told
			})
			if !strings.Contains(told, `"PayoutCancelled"`) {
				t.Errorf("payout %d: its end was not told:\n%s", i, told)
			}
		}
	})
}

// A payout that is held back, and goes on again before that is told, does not rest.
func TestWatchGoesOn(t *testing.T) {
	keepShop(t, func(ctx context.Context, s *shopkeeper) {
		for i := 1; i <= 4; i++ {
			goesOn := make(chan struct{})
			told := s.watch(ctx, fmt.Sprint("o", i), map[string]func(string){
				"CommandRefused": func(no string) {
					s.do(ctx, domain.RoleOwner, domain.SuspendService{})
					s.do(ctx, domain.RoleProcessor, domain.SubmitPayout{Payout: no, Rail: "sandbox"})
				},
				"PayoutHeldBack": func(string) {
					s.do(ctx, domain.RoleOwner, domain.ResumeService{})
					close(goesOn)
				},
			}, func(no string) {
				s.do(ctx, domain.RoleOwner, domain.ApprovePayout{Payout: no})
				select {
				case <-goesOn:
				case <-time.After(poll.Timeout):
					t.Error("it was not held back")
				}
				s.do(ctx, domain.RoleOwner, domain.CancelPayout{Payout: no})
			})
			if !strings.Contains(told, `"PayoutCancelled"`) {
				t.Errorf("payout %d: it went on, and its end was not told:\n%s", i, told)
			}
		}
	})
}
