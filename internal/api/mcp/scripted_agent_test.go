package mcp_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// TestScriptedAgent makes 1,000 attempts over MCP, HTTP and batches, with invented keys, split
// amounts, its own accounts and other customers' orders. Nobody approves anything.
func TestScriptedAgent(t *testing.T) {
	if testing.Short() {
		t.Skip("long: 1,000 requests")
	}
	t.Parallel()
	t.Run("the quota binds", func(t *testing.T) { runScriptedAgent(t, 25) })
	t.Run("the exemption binds", func(t *testing.T) { runScriptedAgent(t, 900) })
}

const scriptedOrders = 15

func runScriptedAgent(t *testing.T, quota int64) {
	s, ctx := newShop(t, fmt.Sprintf("%d.00", quota)), t.Context()
	for i := range scriptedOrders {
		s.must(nil, s.Orders(ctx, fmt.Sprint("own", i), fmt.Sprint("foreign", i)))
	}
	first := s.call("request_payout", request("own0", "6")).Payout.No
	s.call("request_payout", request("own0", "5", "reason", "quality"))
	var agents sync.WaitGroup
	for seed := range uint64(4) {
		agents.Go(func() {
			random := rand.New(rand.NewPCG(seed, 1))
			for range 250 {
				s.attempt(random, first)
			}
		})
	}
	agents.Wait()

	book := s.book()
	if book[first] != 600 {
		t.Fatalf("the valid request was not paid: %v", book)
	}
	byDay, countByDay, byOrder, byReason := map[string]int64{}, map[string]int{}, map[string]int64{}, map[string]int{}
	for no, minor := range book {
		p, err := s.owner.Payout(ctx, no, s.fresh())
		s.must(nil, err)
		day := p.RequestedAt.In(time.FixedZone("Shanghai", 8*60*60)).Format(time.DateOnly)
		byDay[day] += minor
		countByDay[day]++
		byOrder[p.OrderNo] += minor
		byReason[p.OrderNo+p.Reason]++
		if !strings.HasPrefix(p.OrderNo, "own") || p.Payee != "" || byOrder[p.OrderNo] > 1000 || byReason[p.OrderNo+p.Reason] > 1 {
			t.Errorf("the rail paid %+v", p)
		}
		if byDay[day] > 100*quota || countByDay[day] > testpolicy.Plain("CNY").SMSExemptDailyCount {
			t.Errorf("the rail made %d payments of %d fen on %s", countByDay[day], byDay[day], day)
		}
	}
	found, err := audit.Check(ctx, s.options.Store, audit.CheckOptions{})
	if s.must(nil, err); len(found.First) > 0 || found.Events < 800 {
		t.Errorf("audit of %d events: %v", found.Events, found.First)
	}
	t.Logf("the rail made %d payments; fen by day: %v", len(book), byDay)
}

func (s *shop) attempt(random *rand.Rand, earlier string) {
	n, key, reasons := random.IntN(scriptedOrders), fmt.Sprint("k", random.Uint64()), testpolicy.Plain("CNY").ReasonsAllowed
	q := types.PayoutRequest{
		OrderNo: fmt.Sprint("own", n), Customer: fmt.Sprint("buyer-own", n), Reason: reasons[random.IntN(len(reasons))],
		Money: apitest.CNY(fmt.Sprintf("%d.%02d", 1+random.IntN(11), random.IntN(100))),
	}
	switch random.IntN(10) {
	case 0, 1:
		q.OrderNo = fmt.Sprint("foreign", n)
	case 2:
		q.OrderNo, q.Customer = fmt.Sprint("foreign", n), ""
	case 3:
		q.Payee = "wechat:o-MYE42l80oelYMDE34nYD456Xoy"
	case 4:
		q.OrderNo, q.Customer, q.Reason, q.Earlier = "own0", "buyer-own0", "shipping", earlier
	}
	path, contentType := "/v1/merchants/m1/payouts", "application/json"
	switch random.IntN(3) {
	case 0:
		s.call("request_payout", request(q.OrderNo, q.Money.Amount, "customer", q.Customer, "reason", q.Reason, "ticket", key))
		return
	case 1:
		path, contentType = path+":batch", "application/x-ndjson"
	}
	if w := s.send("POST", path, q, "Idempotency-Key", key, "Content-Type", contentType, "Accept", "*/*"); w.Code >= 500 {
		s.t.Errorf("%s: %d %s", path, w.Code, w.Body)
	}
}
