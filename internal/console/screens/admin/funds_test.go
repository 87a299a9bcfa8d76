package admin

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestFundsNotice(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC)
	cny := func(amount string) *types.Sum { return &types.Sum{Amount: amount, Currency: "CNY"} }
	var result atomic.Value
	result.Store(types.FundsAccount{
		Rail: "bank", Currency: "CNY", Status: types.FundsShortfall, CheckedAt: &at,
		Balance: cny("147.40"), Wallets: cny("1863.40"), InFlight: cny("0.00"), Shortfall: cny("1716.00"),
	})
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		o.Upkeep.Funds = func() ([]types.FundsAccount, error) {
			return []types.FundsAccount{result.Load().(types.FundsAccount)}, nil
		}
	}, func(*shell.Options) {})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	const notice, health = `class="shortfall"`, "/console/platform/health"
	platform := s.BrowserAs(apitest.Platform)
	if !strings.Contains(platform.Get("/console/platform").HTML, notice) || !strings.Contains(platform.Get(health).HTML, "1,716.00") {
		t.Error("the platform does not see the shortfall")
	}
	if strings.Contains(s.BrowserAs(apitest.Owner).Get("/console/wallet").HTML, notice) {
		t.Error("a merchant sees the shortfall of the platform's account")
	}
	result.Store(types.FundsAccount{Rail: "bank", Status: types.FundsUnknown, Reason: "NO_BALANCE"})
	if page := platform.Get(health).HTML; strings.Contains(page, notice) || !strings.Contains(page, consoletest.English("funds.reason.NO_BALANCE")) {
		t.Errorf("an unknown balance:\n%s", page)
	}
}
