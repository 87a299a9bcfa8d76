package node_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/live"
)

// Wherever the switch is interrupted, the next start has the set-up and none of the sandbox's money.
func TestGoLiveSurvivesCrashes(t *testing.T) {
	ctx, tried := t.Context(), datadir.Home(t.TempDir())
	s := open(t, tried, node.Options{Serves: true})
	wantObstacle := func(s *served, h datadir.Home, want string) {
		t.Helper()
		if got, err := s.Live.Obstacle(ctx, h, false, live.Shortcuts{}); got != want || err != nil {
			t.Errorf("obstacle %q, %v; want %q", got, err, want)
		}
	}
	s.shops("m1")
	s.payout(t, "m1", "p1")
	first[domain.PayoutPaid](t, s, "m1")
	table, err := s.OpenOrders(ctx, tried)
	check(t, err)
	_, err = table.Put(ctx, "m1", domain.OrderFacts{ID: "SAMPLE-1001", Total: ledgertest.CNY(100)}, domain.OrderFacts{ID: "real", Total: ledgertest.CNY(100)})
	check(t, err)
	wantObstacle(s, tried, types.LiveNoRail)
	write(t, tried, "staged/rails/http.yaml", "kind: http\naddress: http://127.0.0.1:1\ntoken: env:NO_SUCH_TOKEN\n")
	wantObstacle(s, tried, types.LiveNoSMS)
	write(t, tried, "staged/sms.yaml", "kind: webhook\naddress: http://127.0.0.1:1\nsecret: env:NO_SUCH_SECRET\n")
	wantObstacle(s, tried, "")
	check(t, s.Node.Close(), tried.Cursor(datadir.CertificateCursors+"a").Save([]byte("issued")))
	write(t, tried, "going-live.new/next/log/junk", "left by a crash before the commit")

	for steps, left := 0, true; left; steps++ {
		if testing.Short() && steps%4 != 0 && steps < 11 {
			continue
		}
		h := datadir.Home(t.TempDir())
		check(t, os.CopyFS(string(h), os.DirFS(string(tried))), os.Chmod(h.SecretsFile(), 0o600), os.Chmod(h.HadPath(), 0o600))
		left, err = node.GoLiveUntil(ctx, h, steps)
		check(t, err)
		opened := open(t, h, node.Options{Serves: true})
		wantObstacle(opened, h, types.LiveAlready)
		if certificate, err := h.Cursor(datadir.CertificateCursors + "a").Load(); string(certificate) != "issued" || opened.Live.ReplacedAt.IsZero() {
			t.Errorf("after %d steps: certificate %q, %v; replaced at %v", steps, certificate, err, opened.Live.ReplacedAt)
		}
		check(t, opened.Node.Ledger.ViewPayouts(ctx, "m1", nil, func(m *domain.Merchant) {
			got := []any{m.Service, m.Exemption, m.Wallet, len(m.Payouts)}
			if diff := cmp.Diff([]any{domain.ServiceIsOpen, ledgertest.CNY(100_00), domain.Wallet{}, 0}, got); diff != "" {
				t.Errorf("after %d steps (-want +got):\n%s", steps, diff)
			}
		}))
		table, err := opened.OpenOrders(ctx, h)
		check(t, err)
		for no, want := range map[string]bool{"SAMPLE-1001": false, "real": true} {
			if order, err := table.Order(ctx, "m1", no); err != nil || (order != nil) != want {
				t.Errorf("after %d steps, order %s: %v, %v", steps, no, order, err)
			}
		}
		check(t, opened.Node.Close())
		archived, _ := filepath.Glob(h.Path("archive/sandbox-*/log"))
		if strangers, err := h.Strangers(); len(archived) != 1 || len(strangers) > 0 || err != nil {
			t.Errorf("after %d steps: archives %v, unknown files %v, %v", steps, archived, strangers, err)
		}
		if err := live.Switch(ctx, h, time.Now()); err == nil {
			t.Fatal("a live ledger was replaced")
		}
	}
}

func TestExcessLimits(t *testing.T) {
	h := datadir.Home(t.TempDir())
	s := open(t, h, node.Options{})
	s.World.Open("within", "ph_1", domain.Policy{AmountMax: new(ledgertest.CNY(200_00))})
	write(t, h, "staged/rails/wechat.yaml", "kind: wechat\nmchid: \"1\"\nappid: wx1\nserial: A\nkey: env:KEY\napi_key: env:KEY\n")
	if got, err := s.ExcessLimits(t.Context(), h); len(got) != 0 || err != nil {
		t.Fatalf("at the limit: %v, %v", got, err)
	}
	s.Give("", "raise", ledgertest.Platform, time.Time{}, domain.PublishPolicy{Name: "high", Policy: domain.Policy{AmountMax: new(ledgertest.CNY(200_01))}})
	if got, err := s.ExcessLimits(t.Context(), h); len(got) != 1 || got[0].Key != "amount_max" || got[0].Allowed.Amount != "200.00" || err != nil {
		t.Fatalf("above the limit: %v, %v", got, err)
	}
}
