package live

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestTakeoverAsksOnlyAboutRemainingTopUps(t *testing.T) {
	t.Parallel()
	log := newWrittenLog("tested", "reversed", "imported", "live", "topped")
	topUp := domain.WalletCredited{Money: yuan(500), Reference: "test"}
	log.add("tested", requested("a", "api"), submitted("a", "sandbox"), paid("a", "sandbox"))
	log.add("reversed", topUp, domain.TopUpReversed{Money: yuan(500), TopUp: yuan(500), Reference: "test"})
	log.addWithKey("imported", "backfill/credit", topUp)
	log.add("live", topUp)
	log.add("topped", topUp, domain.WalletDebited{Money: yuan(100), Reference: "out"})
	log.add(Everybody, domain.RailWentLive{Rail: "http", Merchant: "live"})

	if err := CheckTakeover(t.Context(), log, []string{"tested", "reversed", "imported", "live"}); err != nil {
		t.Errorf("without top-ups: %v", err)
	}
	want := TopUpsLeft{{Merchant: "topped", Money: types.Money{Amount: "400.00", Currency: "CNY"}}}
	for _, merchants := range [][]string{nil, {"topped"}} {
		got, _ := errors.AsType[TopUpsLeft](CheckTakeover(t.Context(), log, merchants))
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("for %v (-want +got):\n%s", merchants, diff)
		}
	}
	log.add(Everybody, domain.RailWentLive{Rail: "http"})
	if err := CheckTakeover(t.Context(), log, nil); err != nil {
		t.Errorf("on a live ledger: %v", err)
	}
}

func TestTakeoverRefusesHalfAnImport(t *testing.T) {
	t.Parallel()
	const policy = "backfill-0123456789ab"
	for level, refused := range map[int]bool{6: false, 7: true} { // below 7, a finished import has one version too
		log := newWrittenLog("other")
		log.add(Everybody, domain.NewerReleaseRequired{Level: level})
		log.addWithKey(Everybody, "backfill/policy", domain.PolicyPublished{Name: policy, Version: 1})
		log.add("shop", domain.MerchantRegistered{Merchant: "shop", Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: policy}})
		if err := CheckTakeover(t.Context(), log, nil); errors.Is(err, UnfinishedImport{}) != refused {
			t.Errorf("level %d: %v", level, err)
		}
		if err := CheckTakeover(t.Context(), log, []string{"other"}); err != nil {
			t.Errorf("level %d, for another merchant: %v", level, err)
		}
		log.addWithKey(Everybody, "backfill/limits", domain.PolicyPublished{Name: policy, Version: 2})
		if err := CheckTakeover(t.Context(), log, nil); err != nil {
			t.Errorf("level %d, when it is finished: %v", level, err)
		}
	}
}
