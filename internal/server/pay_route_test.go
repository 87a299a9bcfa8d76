package server

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/node"
)

// The Pay form is built from these limits.
func TestLimitsSayWhyAnOrdersAccountIsNotPaid(t *testing.T) {
	c := startConnecting(t, map[string]string{}, node.Options{})
	ctx, s := t.Context(), c.service.Load()
	(&ledgertest.World{T: t, Ledger: s.Ledger, Store: s.Store}).Open("m1", "ph_m1", domain.Policy{PayeeSource: domain.PayeeSourceOrder})
	for no, payee := range map[string]string{"good": "bank:6200000000000013, Lin Mei", "masked": "bank:6222****0128, Lin Mei"} {
		c.must(c.api.Merchant("m1").PutOrder(ctx, no, types.OrderFacts{
			State: "completed", Customer: "lin", Payee: payee, Total: types.Money{Amount: "80.00", Currency: "CNY"}, PlacedAt: new(time.Now()),
		}))
	}
	expect := func(order string, absent, noRail bool) {
		t.Helper()
		got, err := c.api.Merchant("m1").PayoutLimits(ctx, order, "", client.As("owner"))
		if err != nil || got.PayeeAbsent != absent || got.NoRail != noRail || got.NeedsPayee != (absent || noRail) {
			t.Errorf("order %s: %+v, %v", order, got, err)
		}
	}
	expect("good", false, false)
	expect("masked", true, false)

	c.must(<-s.Reopen(func(context.Context) error {
		settings := strings.Join([]string{"kind: http", "address: http://127.0.0.1:1", "token: env:NO_SUCH_TOKEN", "closed: true", "keep_top_ups: true"}, "\n")
		return errors.Join(os.MkdirAll(s.Home.Connections(), 0o700), os.WriteFile(filepath.Join(s.Home.Connections(), "bank.yaml"), []byte(settings), 0o600))
	}))
	expect("good", false, true)
}
