package raildispatch_test

import (
	"context"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestLatePayoutIsEvaluatedAgain(t *testing.T) {
	for _, cause := range []string{"closed wallet", "restart", "quick restart"} {
		t.Run(cause, func(t *testing.T) {
			w, limit := newWorld(t), cny(10_00)
			w.Open("m", "ph_1", domain.Policy{SMSExemptMax: &limit, WalletRequired: true, OrderStatesDenied: []string{domain.OrderCancelled}})
			w.Give("m", "exempt", ledgertest.Owner, day(0), domain.SetSMSExemption{Max: limit})
			stopped, paid := w.Request("m", "cancelled", 100), w.Request("m", "shipped", 200)
			setWallet := func(key string, open bool) {
				profile := w.State("m").Profile
				profile.WalletOpen = open
				w.Give("m", key, ledgertest.Platform, day(2), domain.UpdateMerchantProfile{Profile: profile})
			}
			o, ready := w.options(), make(chan struct{})
			o.OrdersReady = ready
			o.Now = func() time.Time { return day(-100_000) }
			if cause == "restart" {
				o.Now = func() time.Time { return day(100_000) }
			}
			if cause == "quick restart" {
				o.Now = func() time.Time { return w.Clock.Now().Add(time.Second) }
			}
			if cause == "closed wallet" {
				o.OrdersReady = nil
				setWallet("close", false)
			}
			w.dispatch(o)
			if cause == "closed wallet" {
				w.Wait("m", stopped, "PayoutHeldBack")
				w.Wait("m", paid, "PayoutHeldBack")
			}
			w.Ledger.LookAgain(func(_ context.Context, _, no string) (*domain.OrderFacts, error) {
				return &domain.OrderFacts{ID: no, State: no[len("o-"):], Total: cny(50_00)}, nil
			})
			close(ready)
			if cause == "closed wallet" {
				setWallet("reopen", true)
			}
			w.Wait("m", stopped, "PayoutRejected")
			w.Wait("m", paid, "PayoutPaid")
			w.agree("m")
		})
	}
}
