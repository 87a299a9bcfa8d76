package notices_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestPayoutIsListedOnce(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		s.fails("m1", 1)
		s.happens("m1", "PayoutReturned", `{"payout_no":"P1","money":{"amount":"12.30","currency":"CNY"}}`)
		s.wantLines(2*time.Minute, []string{"m1 · P1 · CNY 12.30 · agent amy · returned"})
	})
}

func TestPayoutThatAnEarlierReleasePaidAgain(t *testing.T) {
	for sure, want := range map[bool]int{true: 0, false: 1} {
		inShop(t, func(s *shop) {
			s.states["P1"], s.unpaid["P1"] = domain.Returned, true
			s.order = &domain.Order{Guesses: []domain.Guess{{Earlier: "P1", Later: "P2", Sure: sure}}}
			defer s.run()()
			s.happens("m1", "PayoutReturned", `{"payout_no":"P1","money":{"amount":"12.30","currency":"CNY"}}`)
			if got := s.take(5 * time.Minute); len(got) != want {
				t.Errorf("sure %t: got %v, want %d messages", sure, got, want)
			}
		})
	}
}

func TestUnpaidAndWaitingPayouts(t *testing.T) {
	const (
		start      = "m1 · P1 · CNY 12.30 · agent amy · "
		unpaid     = "A customer is still unpaid"
		byApproval = `,"for":"approval","until":"2026-12-02T08:00:00Z"`
	)
	for name, c := range map[string]struct {
		event, fields string
		state, later  domain.PayoutState // when it happens, and ten seconds later
		unpaid        bool
		want          []string
	}{
		"returned":            {"PayoutReturned", "", domain.Returned, domain.Returned, true, []string{unpaid, start + "returned"}},
		"expired":             {"PayoutExpired", "", domain.Expired, domain.Expired, true, []string{unpaid, start + "expired"}},
		"stopped by a rule":   {"PayoutRejected", `,"failures":[]`, domain.Rejected, domain.Rejected, true, []string{unpaid, start + "rejected"}},
		"a day at a provider": {"PayoutReminded", `,"for":"provider"`, domain.Submitted, domain.Submitted, true, []string{unpaid, start + "at the provider for over a day; ask the provider before paying again"}},
		"paid meanwhile":      {"PayoutReminded", `,"for":"provider"`, domain.Submitted, domain.Paid, true, nil},
		"already replaced":    {"PayoutReturned", "", domain.Returned, domain.Returned, false, nil},
		"no longer needed":    {"PayoutRejected", `,"failures":[]`, domain.Rejected, domain.Rejected, false, nil},
		"rejected":            {"PayoutRejected", "", domain.Rejected, domain.Rejected, false, []string{"A payout was rejected or cancelled", start + "rejected"}},
		"cancelled":           {"PayoutCancelled", "", domain.Cancelled, domain.Cancelled, false, []string{"A payout was rejected or cancelled", start + "cancelled"}},
		"approval expires": {
			"PayoutReminded", byApproval, domain.AwaitingApproval, domain.AwaitingApproval, false,
			[]string{"A payout will soon expire", start + "approve by 2026-12-02 16:00 +08:00"},
		},
		"approved meanwhile": {"PayoutReminded", byApproval, domain.AwaitingApproval, domain.Authorized, false, nil},
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(s *shop) {
				s.states["P1"], s.unpaid["P1"] = c.state, c.unpaid
				defer s.run()()
				s.happens("m1", c.event, `{"payout_no":"P1","money":{"amount":"12.30","currency":"CNY"}`+c.fields+`}`)
				time.Sleep(10 * time.Second)
				s.set(func() { s.states["P1"], s.unpaid["P1"] = c.later, c.unpaid && c.later != domain.Paid })
				var got []string
				for _, m := range s.take(5 * time.Minute) {
					got = append(append(got, m.Title), m.Lines...)
				}
				if diff := cmp.Diff(c.want, got); diff != "" {
					t.Error(diff)
				}
			})
		})
	}
}

func TestLineNamesTheOrder(t *testing.T) {
	inShop(t, func(s *shop) {
		s.order = &domain.Order{}
		defer s.run()()
		s.fails("m1", 1)
		s.wantLines(2*time.Minute, []string{"m1 · order o1 · P1 · CNY 12.30 · agent amy · " + wrongName})
	})
}
