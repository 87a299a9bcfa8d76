package node_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/payout/timers"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
)

func TestCorrectedTimeGrantsNoLimitTwice(t *testing.T) {
	limit := ledgertest.CNY(30_00)
	const days, hours = 100 * 24 * time.Hour, 8 * time.Hour
	// Eight hours later it is tomorrow in Shanghai.
	evening := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		policy domain.Policy
		lead   time.Duration
	}{
		"merchant":              {domain.Policy{MerchantDailyAmount: &limit, OrderWindowDays: 90}, days},
		"customer":              {domain.Policy{CustomerDailyAmount: &limit}, days},
		"count":                 {domain.Policy{CustomerCountMax: 3, CustomerCountDays: 1}, days},
		"merchant, eight hours": {domain.Policy{MerchantDailyAmount: &limit}, hours},
		"customer, eight hours": {domain.Policy{CustomerDailyAmount: &limit}, hours},
		"count, eight hours":    {domain.Policy{CustomerCountMax: 3, CustomerCountDays: 1}, hours},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, wall, policy := t.Context(), clock.NewManual(evening), c.policy
			s := open(t, datadir.Home(t.TempDir()), node.Options{Clock: wall, NoRail: true})
			policy.SMSExemptMax = &limit
			s.World.Open("m1", "ph_m1", policy)
			s.Give("m1", "exempt", ledgertest.Owner, time.Time{}, domain.SetSMSExemption{Max: limit})
			n := 0
			request := func(accepted bool) string {
				t.Helper()
				n++
				terms := domain.PayoutTerms{
					Money: ledgertest.CNY(10_00), Reason: "shipping", Entry: "api", OrderNo: fmt.Sprint("o", n), Customer: &domain.Subject{Pseudonym: "cu_1"},
				}
				terms.Order = &domain.OrderFacts{ID: terms.OrderNo, Total: limit, Refunded: ledgertest.CNY(0), PlacedAt: wall.Now()}
				r, err := s.Node.Ledger.Do(ctx, ledger.Request{Merchant: "m1", Key: terms.OrderNo, Actor: ledgertest.Owner, Command: domain.RequestPayout{PayoutTerms: terms}})
				if err != nil || (r.Refusal() == nil) != accepted {
					t.Fatalf("request %d: %v, %v", n, err, r.Refusal())
				}
				return r.Payout()
			}
			request(true)
			wall.Set(evening.Add(c.lead))
			future := request(true)
			wall.Set(evening)
			check(t, s.Node.Ledger.CorrectTime(ctx))
			request(true)
			request(false)
			s.Give("m1", "cancel", ledgertest.Owner, time.Time{}, domain.CancelPayout{Payout: future})
			request(true)
			request(false)

			tail, err := s.Node.Store.Tail(ctx)
			check(t, err, s.Runner.WaitFor(ctx, tail, quota.Name))
			shown, err := quota.Standings(ctx, s.DB, quota.Filter{}, wall.Now(), projections.PageOptions{})
			if err != nil || shown.Rows[0].Today.Used != limit.Minor {
				t.Errorf("the view has %+v, %v", shown, err)
			}
			if past, err := s.Past.At(ctx, domain.MerchantStream("m1"), wall.Now()); err != nil || past.OpenPayouts != 3 {
				t.Errorf("the state as of now is %+v, %v", past, err)
			}
			wall.Set(evening.Add(24 * time.Hour))
			request(true)
			found, err := audit.Check(ctx, s.Node.Store, audit.CheckOptions{})
			if check(t, err, s.State("m1").Check()); len(found.First) > 0 {
				t.Errorf("violations: %v", found.First)
			}
		})
	}
}

func TestUnverifiedClockExpiresNoRealPayout(t *testing.T) {
	t.Parallel()
	ctx, h, wall := t.Context(), datadir.Home(t.TempDir()), clock.NewManual(ledgertest.Day(1))
	connectBank(t, h, "")
	connectSMS(t, h)
	s := open(t, h, node.Options{Clock: wall, Serves: true, NoRail: true})
	s.shops("m1")
	no := s.payout(t, "m1", "a")
	check(t, s.Node.Close())

	wall.Advance(30 * 24 * time.Hour)
	check(t, h.ChangeConfirmation(ctx, func(c *datadir.Confirmation) { c.Unverified = wall.Now() }))
	s = open(t, h, node.Options{Clock: wall, Serves: true, NoRail: true})
	_, err := s.Node.Ledger.Do(ctx, ledger.Request{Merchant: "m1", Key: "expire", Actor: domain.Actor{Role: domain.RolePlatform}, Command: domain.ExpirePayout{Payout: no}})
	if !errors.Is(err, clock.ErrJumped) {
		t.Errorf("the command: %v", err)
	}
	if n, err := timers.FireDue(ctx, s.Node.Ledger, "m1", wall.Now()); n != 0 || err != nil {
		t.Errorf("in doubt, %d payouts expired: %v", n, err)
	}
	if n, err := timers.FireDue(ctx, s.Node.Ledger, "m1", wall.Advance(time.Hour)); n != 1 || err != nil {
		t.Errorf("an hour later, %d payouts expired: %v", n, err)
	}
}
