package server

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func startSandbox(t *testing.T) *watched {
	w := new(outside).node(t, map[string]string{
		"AMENDS_NATS": settings.NATSOff, "AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1", "AMENDS_SERVE_URL": "https://ledger.shop.example",
	})
	w.start()
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}
	valueOf(w.m1.Put(t.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	return w
}

// loopback is the address of the listener, whereas Service.Address is the public one.
func (w *watched) loopback() string { return "http://" + w.service.host.listener.Addr().String() }

func (w *watched) issue(role, merchant, subject, abilities string) types.AccessToken {
	return valueOf(w.api.IssueToken(w.t.Context(), types.AccessTokenIssue{Role: role, Merchant: merchant, Account: subject, Abilities: abilities}))
}

func TestMetricsNeedLoopbackOrAToken(t *testing.T) {
	t.Parallel()
	w := startSandbox(t)
	for name, c := range map[string]struct {
		forwardedFor, token string
		want                int
	}{
		"direct":          {"", "", 200},
		"forwarded":       {"192.0.2.1", "", 401},
		"said to be here": {"127.0.0.1", "", 401},
		"a wrong token":   {"192.0.2.1", "nonsense", 401},
		"the ability":     {"192.0.2.1", w.issue("platform", "", "prometheus", "read-metrics").Token, 200},
		"an auditor":      {"192.0.2.1", w.issue("auditor", "", "eve", "").Token, 200},
		"another ability": {"192.0.2.1", w.issue("platform", "", "shop", "write-orders").Token, 403},
		"one merchant's":  {"192.0.2.1", w.issue("owner", "m1", "boss", "").Token, 403},
	} {
		r := valueOf(http.NewRequestWithContext(t.Context(), http.MethodGet, w.loopback()+"/metrics", nil))
		if c.forwardedFor != "" {
			r.Header.Set("X-Forwarded-For", c.forwardedFor)
		}
		if c.token != "" {
			r.Header.Set("Authorization", "Bearer "+c.token)
		}
		response := valueOf(w.browser.Do(r))
		response.Body.Close()
		if response.StatusCode != c.want {
			t.Errorf("%s: got %d, want %d", name, response.StatusCode, c.want)
		}
	}
}

func TestWebhookStopsWithItsCreatorsAccess(t *testing.T) {
	t.Parallel()
	for _, merchant := range []string{"m1", "-"} {
		t.Run(merchant, func(t *testing.T) {
			t.Parallel()
			w, ctx := startSandbox(t), t.Context()
			var got atomic.Int64
			vendor := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { got.Add(1) }))
			defer vendor.Close()
			topUp := func(reference string) {
				valueOf(w.m1.Credit(ctx, types.Movement{Money: yuan("1.00"), Reference: reference}))
			}
			delivered := func(n int64) { poll.Until(t, "the events arrive", func() bool { return got.Load() >= n }) }

			first := w.issue("platform", "", "vendor", "manage-webhooks")
			asVendor := valueOf(client.New(w.loopback(), client.Options{Tokens: client.Token(first.Token)}))
			hook := valueOf(asVendor.Merchant(merchant).AddWebhook(ctx, types.WebhookPut{Address: vendor.URL, Types: []string{"WalletCredited"}}))
			next := w.issue("platform", "", "vendor", "manage-webhooks")
			w.must(w.api.RevokeToken(ctx, first.ID))
			topUp("after a rotation")
			delivered(1)

			w.must(w.api.RevokeToken(ctx, next.ID))
			topUp("after the last key")
			operator := w.api.Merchant(merchant)
			poll.Until(t, "the webhook is stopped", func() bool { return valueOf(operator.Webhook(ctx, hook.ID)).State == "stopped" })
			w.restart()
			operator = w.api.Merchant(merchant)
			if state := valueOf(operator.Webhook(ctx, hook.ID)).State; state != "stopped" || got.Load() != 1 {
				t.Fatalf("the webhook is %s, and the vendor got %d events", state, got.Load())
			}

			valueOf(operator.ReplayWebhook(ctx, hook.ID, types.WebhookReplay{}))
			topUp("after the replay")
			delivered(3)
		})
	}
}
