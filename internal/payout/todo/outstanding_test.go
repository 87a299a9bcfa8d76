package todo

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

func TestOutstandingAddsUpWhatAShopWouldLeaveBehind(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.request(amy, needsApproval)
	s.submit(s.request(amy, 1))
	s.fail(s.request(amy, 2))
	s.pay(s.request(amy, 4))
	s.reject(s.request(amy, needsApproval))
	s.dispute(s.pay(s.request(amy, 8)), platform, domain.DisputeOther)
	s.owingRest()
	s.Clock.Advance(day) // the submitted payout is now also unpaid, and must count once
	s.awaitViews()

	got, err := s.lister.Outstanding(s.ctx, "m1")
	s.must(err)
	total := func(count int, major int64) types.OutstandingTotal {
		return types.OutstandingTotal{Count: count, Money: *workflow.WireMoney(yuan(major))}
	}
	s.equal("outstanding", got, types.Outstanding{OpenPayouts: total(2, 151), Unpaid: total(2, 7), OpenCases: total(1, 8)})
}
