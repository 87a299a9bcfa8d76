package server

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/health/doctor"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/projections"
)

// smsSimulatedCase takes a sandbox live without an SMS provider.
var smsSimulatedCase = conditionCase{
	prepare: func(w *watched) {
		w.must(errors.Join(os.Rename(w.home.Path("rails"), w.home.Path("rails.off")), os.Rename(w.home.Path("sms.yaml"), w.home.Path("sms.off"))))
	},
	raise: func(w *watched) {
		w.restart(func() { w.write("rails/http.yaml", w.read("rails.off/http.yaml")+"keep_top_ups: true\n") })
	},
	clear: func(w *watched) { w.restart(func() { w.write("sms.yaml", w.read("sms.off")) }) },
}

var recoveryKeyUnsavedCase = conditionCase{
	prepare: withoutBackup,
	raise:   func(w *watched) { w.backUp(false) },
	clear:   (*watched).saveRecoveryKey,
}

func withoutBackup(w *watched) { delete(w.env, "AMENDS_BACKUP_TO") }

func (w *watched) backUp(withSecrets bool) {
	valueOf(w.service.Backups(w.home).BackUp(w.t.Context(), w.t.TempDir(), backup.Options{Now: w.now(), WithSecrets: withSecrets}))
}

func (w *watched) saveRecoveryKey() {
	valueOf(w.api.RecoveryKey(w.t.Context(), types.AdministratorProof{}))
}

func TestDoctorReportsAnUnsavedRecoveryKey(t *testing.T) {
	t.Parallel()
	w := newWatched(t)
	withoutBackup(w)
	w.openShop()
	expect := func(step string, want bool) {
		t.Helper()
		found := map[string][]types.Checked{"served": valueOf(w.api.Checkup(t.Context())).Checks}
		w.restart(func() {
			upToDate := func(context.Context, eventstore.Store, *projections.DB) error { return nil }
			found["closed"] = doctor.Language("en").Closed(t.Context(), w.home, doctor.Options{Now: w.now(), BringUp: upToDate})
		})
		for how, checks := range found {
			if got := slices.ContainsFunc(checks, func(c types.Checked) bool { return c.Check == "secrets" && c.Warning }); got != want {
				t.Errorf("%s, %s: warns %t in %+v", step, how, got, checks)
			}
		}
		if !slices.ContainsFunc(found["closed"], func(c types.Checked) bool { return c.Check == "backup" }) {
			t.Errorf("%s: the backup itself is not checked", step)
		}
	}
	w.backUp(true)
	expect("a backup with its secrets", false)
	w.backUp(false)
	expect("a backup without", true)
	w.saveRecoveryKey()
	expect("the key is saved", false)
}

func TestMetricsOfALiveLedgerNeedAToken(t *testing.T) {
	t.Parallel()
	w := newWatched(t)
	w.start()
	for token, want := range map[string]int{"": 401, "nonsense": 401, w.issue("platform", "", "prometheus", "read-metrics").Token: 200} {
		if got, _ := w.scrape(token); got != want {
			t.Errorf("with a token of %d bytes: got %d, want %d", len(token), got, want)
		}
	}
}

func TestSurplusOfTheSandboxIsATestUntilItIsReversed(t *testing.T) {
	t.Parallel()
	w, ctx := startSandbox(t), t.Context()
	check := func() error { return valueOf(live.ReadLeftovers(ctx, w.service.Store)).Check(nil, false) }
	surplus := types.Adjustment{Category: "surplus", Money: yuan("45.00"), Reference: "found"}
	valueOf(w.m1.Adjust(ctx, surplus))
	if left, _ := errors.AsType[live.TopUpsLeft](check()); len(left) != 1 || left[0].Money != surplus.Money {
		t.Errorf("with a surplus: %v", left)
	}
	surplus.Reverse = true // as live.ReverseTests advises
	valueOf(w.m1.Adjust(ctx, surplus))
	if err := check(); err != nil {
		t.Errorf("after its reversal: %v", err)
	}
}

func TestNoDefaultRailPaysWhileARailNamesAnUnknownMerchant(t *testing.T) {
	t.Parallel()
	w, ctx := newWatched(t), t.Context()
	var atOwnBank atomic.Int64
	own := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			atOwnBank.Add(1)
		}
		w.ServeHTTP(rw, r)
	}))
	defer own.Close()
	register := func(merchant string) {
		profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}
		valueOf(w.api.Merchant(merchant).Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138002"}}))
	}
	w.openShop()
	w.simulatePayout() // which the default rail pays here
	w.restart(func() {
		w.write("rails/own.yaml", strings.Replace(w.read("rails/http.yaml"), w.url, own.URL, 1)+"merchants: [m2, toy]\n")
	})

	if found := w.await("rail_missing", true, 0); !strings.HasPrefix(found.Detail, node.CodeNoMerchant) || found.Rail != "own" {
		t.Errorf("Health has %+v", found)
	}
	w.must(w.m1.PutOrder(ctx, "held", types.OrderFacts{Total: yuan("80.00"), Customer: "buyer", Payee: somePayee}))
	_, err := w.m1.RequestPayout(ctx, secondShopsRequest("held", "5.00"), asOwner)
	if refusal, _ := errors.AsType[*client.Problem](err); refusal == nil || !strings.Contains(err.Error(), node.CodeNoMerchant) {
		t.Errorf("a shop without a rail of its own: %v", err)
	}
	m2 := w.api.Merchant("m2")
	no := valueOf(m2.RequestPayout(ctx, secondShopsRequest("o2", "5.00"), asOwner)).Value.PayoutNo
	poll.Until(t, "the shop's own rail to pay", func() bool { return valueOf(m2.Payout(ctx, no)).Status == "PAID" })

	register("toy")
	w.await("rail_missing", false, 0)
	w.pay()
	if got := atOwnBank.Load(); got != 1 {
		t.Errorf("the own rail got %d payments", got)
	}
}
