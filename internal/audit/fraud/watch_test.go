package fraud

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func TestUnpaidRequestsAreNotMoneyPaid(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	money := domain.Money{Minor: 10_00, Currency: "GBP"}
	requests := func(exemption int64, merchants ...string) (all []happened) {
		for i, merchant := range merchants {
			all = append(all, payout(merchant, "amy", at, strconv.Itoa(i), "lily", "o1", money.Minor, 25_00, exemption, ""))
		}
		return all
	}
	event := func(e domain.Event) happened {
		return happened{at: at, merchant: "a", by: domain.Actor{Role: domain.RolePlatform}, e: e}
	}
	endings := []domain.Event{
		domain.PayoutCancelled{Payout: "P0", Money: money},
		domain.PayoutRejected{Payout: "P0", Money: money},
		domain.PayoutExpired{Payout: "P0", Money: money, State: domain.AwaitingSMS},
		domain.PayoutFailed{Payout: "P0", Money: money, Rail: "bank", Code: "ACCOUNT_CLOSED"},
		domain.PayoutVoided{Payout: "P0", Money: money, Rail: "sandbox", State: domain.Paid},
	}
	for detector, log := range map[string][]happened{ // each just reaches its threshold
		Pair:        requests(0, "a", "a", "a", "a", "a"),
		Splitting:   requests(10_00, "a", "a", "a"),
		ManyShops:   requests(0, "a", "b", "c"),
		RefundAfter: append(requests(0, "a", "a"), event(domain.RefundObserved{OrderNo: "o1", Money: money, Reference: "r"})),
	} {
		detectsAfter := func(ending domain.Event) bool {
			hits := watch(t, New(Defaults(), nil), slices.Concat(log[:1], []happened{event(ending)}, log[1:]))
			return slices.ContainsFunc(hits, func(h Hit) bool { return h.Detector == detector })
		}
		if !detectsAfter(domain.PayoutCancelled{Payout: "P9", Money: money}) {
			t.Errorf("%s misses its pattern after another payout is cancelled", detector)
		}
		for _, ending := range endings {
			name, _ := domain.EventName(ending)
			if !slices.Contains(Types(), name) || detectsAfter(ending) {
				t.Errorf("%s counts a payout after %s", detector, name)
			}
		}
	}
}
