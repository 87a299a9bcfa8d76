package node_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/ledger/ledgertest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
)

func TestCorrectedTimeGrantsNoLimitTwice(t *testing.T) {
	limit := ledgertest.CNY(30_00)
	for name, policy := range map[string]domain.Policy{
		"merchant": {MerchantDailyAmount: &limit, OrderWindowDays: 90},
		"customer": {CustomerDailyAmount: &limit},
		"count":    {CustomerCountMax: 3, CustomerCountDays: 1},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, wall := t.Context(), clock.NewManual(ledgertest.Day(1))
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
			wall.Set(ledgertest.Day(101))
			future := request(true)
			wall.Set(ledgertest.Day(1))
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
			wall.Set(ledgertest.Day(2))
			request(true)
			found, err := audit.Check(ctx, s.Node.Store, audit.CheckOptions{})
			if check(t, err, s.State("m1").Check()); len(found.First) > 0 {
				t.Errorf("violations: %v", found.First)
			}
		})
	}
}
