package live

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestCorrectedTypoIsNoMissingRail(t *testing.T) {
	t.Parallel()
	w := ledgertest.New(t, noCodes{})
	w.Open("tea", "ph-1", domain.Policy{})
	w.Open("toys", "ph-2", domain.Policy{})
	start := func(merchants ...string) []Missing {
		state := must(Read(t.Context(), w.Store, []connection.Connection{{Name: "http", Kind: "http", Merchants: merchants, KeepTopUps: true}}, "", "", nil))
		must(0, state.Record(t.Context(), w.Ledger))
		return state.Missing()
	}
	start("tae", "toys")
	if missing := start("tea", "toys"); missing != nil {
		t.Errorf("after the correction: %v", missing)
	}
	if missing := start("tea"); len(missing) != 1 || len(missing[0].Merchants) != 1 || missing[0].Merchants[0] != "toys" {
		t.Errorf("a merchant that has lost its rail: %+v", missing)
	}
}
