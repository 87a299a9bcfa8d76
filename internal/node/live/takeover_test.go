package live

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestOnlyTopUpsThatASimulationCouldSpendAreTests(t *testing.T) {
	t.Parallel()
	var (
		test, real   = domain.WalletCredited{Money: yuan(500), Reference: "test"}, domain.WalletCredited{Money: yuan(900), Reference: "real"}
		testReversed = domain.TopUpReversed{Money: yuan(500), TopUp: yuan(500), Reference: "test"}
		realReversed = domain.TopUpReversed{Money: yuan(900), TopUp: yuan(900), Reference: "real"}
		withdrawn    = func(n int64) domain.Event { return domain.WalletDebited{Money: yuan(n), Reference: "out"} }
		adjusted     = func(category, reverses, reference string) domain.Event {
			return domain.WalletAdjusted{Category: category, Reverses: reverses, Money: yuan(45), Reference: reference}
		}
		surplus, surplusReversed = adjusted("surplus", "", "found"), adjusted("loss", "surplus", "found")
		fee, feeReversed         = adjusted("fee", "", "bank"), adjusted("fee_refund", "fee", "bank")
		sandboxBreak             = domain.BreakOpened{Break: "found", Rail: "sandbox"}
	)
	for name, c := range map[string]struct {
		before, after []domain.Event
		oldRelease    []domain.Event // after the first rail, and before the upgrade
		left          string
	}{
		"only a test payout":         {before: []domain.Event{requested("a", "api"), submitted("a", "sandbox"), paid("a", "sandbox")}},
		"a surplus":                  {before: []domain.Event{surplus}, left: "45.00"},
		"a reversed surplus":         {before: []domain.Event{surplus, surplusReversed}},
		"a surplus reversed later":   {before: []domain.Event{surplus}, after: []domain.Event{real, surplusReversed}},
		"a real surplus":             {after: []domain.Event{surplus}},
		"a real surplus is reversed": {before: []domain.Event{test}, after: []domain.Event{surplus, surplusReversed}, left: "500.00"},
		"voiding reverses a surplus": {before: []domain.Event{sandboxBreak, surplus}},
		"a reversed fee":             {before: []domain.Event{fee, feeReversed}},
		"a reversed loss":            {before: []domain.Event{adjusted("loss", "", "gone"), adjusted("surplus", "loss", "gone")}},
		"partly withdrawn":           {before: []domain.Event{test, withdrawn(100)}, left: "400.00"},
		"reversed":                   {before: []domain.Event{test, testReversed}},
		"after the first rail":       {after: []domain.Event{real}},
		"under an earlier release":   {oldRelease: []domain.Event{test}, after: []domain.Event{real}, left: "500.00"},
		"the test is reversed later": {before: []domain.Event{test}, after: []domain.Event{real, testReversed}},
		"the real one is reversed":   {before: []domain.Event{test}, after: []domain.Event{real, realReversed}, left: "500.00"},
		"the real one is withdrawn":  {before: []domain.Event{test}, after: []domain.Event{real, withdrawn(900)}, left: "500.00"},
		"the test is withdrawn":      {before: []domain.Event{test}, after: []domain.Event{withdrawn(500), real}},
	} {
		log := newWrittenLog("live", "shop")
		log.add("live", test)
		log.add("shop", c.before...)
		log.add(Everybody, domain.RailWentLive{Rail: "http", Merchant: "live"})
		log.add("shop", c.oldRelease...)
		if left := must(ReadLeftovers(t.Context(), log)); c.oldRelease != nil && left.TopUps == nil {
			t.Errorf("%s: no test top-up until the upgrade", name)
		}
		log.add(Everybody, domain.NewerReleaseRequired{Level: noSimulationLevel})
		log.add("shop", c.after...)
		want := Leftovers{Live: true}
		if c.left != "" {
			want.TopUps = []types.SandboxTopUp{{Merchant: "shop", Money: types.Money{Amount: c.left, Currency: "CNY"}}}
		}
		if diff := cmp.Diff(want, must(ReadLeftovers(t.Context(), log))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		log.add(Everybody, domain.RailWentLive{Rail: "default"})
		if left := must(ReadLeftovers(t.Context(), log)); left.TopUps != nil {
			t.Errorf("%s: a live merchant has %v", name, left.TopUps)
		}
	}
}

func TestBackfillCannotGoLive(t *testing.T) {
	t.Parallel()
	log := newWrittenLog("other", "third")
	log.addWithKey("shop", "backfill/register", domain.MerchantRegistered{Merchant: "shop", Profile: domain.Profile{Zone: "UTC", Currency: "CNY"}})
	expect := func(want error, merchants ...string) {
		t.Helper()
		if got := must(ReadLeftovers(t.Context(), log)).Check(merchants, true); got != want {
			t.Errorf("for %v: got %v, want %v", merchants, got, want)
		}
	}
	expect(Backfilled{})
	expect(Backfilled{}, "other")

	log.add(Everybody, domain.RailWentLive{Rail: "http", Merchant: "other"}) // by an earlier release
	expect(Backfilled{"shop"})
	expect(Backfilled{"shop"}, "shop")
	expect(nil, "third")

	log.add(Everybody, domain.RailWentLive{Rail: "own", Merchant: "shop"})
	expect(nil)
}

func TestNewLogDropsNoImportedPayout(t *testing.T) {
	t.Parallel()
	for entry, want := range map[string]bool{"api": false, domain.EntryBackfill: true} {
		log := newWrittenLog("shop")
		log.add("shop", requested("a", entry))
		if got := must(hasImport(t.Context(), log, Shortcuts{})); got != want {
			t.Errorf("entry %s: %t", entry, got)
		}
	}
}
