package notices_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestRefusalIsToldOnce(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		refused := func(no string, state domain.PayoutState, again bool) {
			s.set(func() { s.states[no], s.attempts = state, &domain.Attempts{Code: "EMPTY"} })
			s.happens("m1", "TransferRefused", fmt.Sprintf(
				`{"payout_no":%q,"money":{"amount":"12.30","currency":"CNY"},"rail":"bank","cause":"funds","code":"EMPTY","why":"top up (余额不足)","again":%v}`, no, again))
		}
		refused("P1", domain.Submitted, false)
		refused("P1", domain.Submitted, true)
		refused("P2", domain.Paid, false)
		want := "m1 · P1 · CNY 12.30 · bank · The paying account lacks funds. The administrator tops it up at the provider. Details: top up (余额不足) · EMPTY"
		if told := s.take(time.Hour); len(told) != 1 || !slices.Equal(told[0].Lines, []string{want}) {
			t.Errorf("%+v", told)
		}
	})
}

func TestAcceptedRetryIsToldIfTheCustomerMustConfirm(t *testing.T) {
	inShop(t, func(s *shop) {
		defer s.run()()
		asked := func(no, after string, attempts *domain.Attempts) []notices.Message {
			s.set(func() { s.states[no], s.attempts, s.confirming = domain.Submitted, attempts, true })
			s.happens("m1", "PayeeAsked", fmt.Sprintf(`{"payout_no":%q,"rail":"wechat","after":%q}`, no, after))
			return s.take(time.Hour)
		}
		if told := asked("P1", "", nil); len(told) != 0 {
			t.Errorf("a first order: %+v", told)
		}
		told := asked("P2", "", &domain.Attempts{Last: 2, Code: "NOT_ENOUGH"})
		if len(told) != 1 || told[0].Title != texts.In("en").Say("notice.resumed.one") || !slices.Equal(told[0].Lines, []string{"m1 · P2 · CNY 12.30"}) {
			t.Errorf("a retry: %+v", told)
		}
		if told := asked("P3", "UNKNOWN", nil); len(told) != 1 {
			t.Errorf("after an unknown outcome: %+v", told)
		}
	})
}
