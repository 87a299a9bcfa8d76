package server

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

func (w *watched) clientOf(token types.AccessToken) *client.Client {
	return valueOf(client.New(w.loopback(), client.Options{Tokens: client.Token(token.Token)}))
}

func TestOnlyItsCallerRepeatsARotation(t *testing.T) {
	t.Parallel()
	w, ctx := startSandbox(t), t.Context()
	receiver := httptest.NewServer(http.NotFoundHandler())
	defer receiver.Close()
	vendor := w.clientOf(w.issue("platform", "", "vendor", "manage-webhooks")).Merchant("m1")
	other := w.clientOf(w.issue("platform", "", "other", "manage-webhooks")).Merchant("m1")
	id, key := valueOf(vendor.AddWebhook(ctx, types.WebhookPut{Address: receiver.URL})).ID, client.WithKey("rotation-1")

	secret := valueOf(vendor.RenewWebhook(ctx, id, key)).Secret
	if secret == "" || valueOf(vendor.RenewWebhook(ctx, id, key)).Secret != secret {
		t.Error("the retry has another secret")
	}
	if valueOf(other.RenewWebhook(ctx, id, key)).Secret == secret {
		t.Error("another caller has read the secret")
	}
	_, err := vendor.RenewWebhook(ctx, id, key)
	if refusal, _ := errors.AsType[*client.Problem](err); refusal == nil || refusal.Code != "IDEMPOTENCY_KEY_REUSED" {
		t.Errorf("a retry after another rotation: %v", err)
	}
}

// Releases before 0.12.0 stored no creator with a webhook.
func TestOlderWebhookStopsOnlyAtALaterRevocation(t *testing.T) {
	t.Parallel()
	for _, merchant := range []string{"m1", "-"} {
		t.Run(merchant, func(t *testing.T) {
			t.Parallel()
			w, ctx := startSandbox(t), t.Context()
			hooks, got := map[string]string{}, map[string]*atomic.Int64{}
			add := func(name string, by *client.Client) {
				count := new(atomic.Int64)
				receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { count.Add(1) }))
				t.Cleanup(receiver.Close)
				put := types.WebhookPut{Address: receiver.URL, Types: []string{"WalletCredited"}}
				hooks[name], got[name] = valueOf(by.Merchant(merchant).AddWebhook(ctx, put)).ID, count
			}
			topUp := func(reference string, reaches ...string) {
				before := map[string]int64{}
				for _, name := range reaches {
					before[name] = got[name].Load()
				}
				valueOf(w.m1.Credit(ctx, types.Movement{Money: yuan("1.00"), Reference: reference}))
				for _, name := range reaches {
					poll.Until(t, reference+" to reach "+name, func() bool { return got[name].Load() > before[name] })
				}
			}
			vendor, renamed := w.issue("platform", "", "vendor", "manage-webhooks"), w.issue("platform", "", "backend-2025", "")
			add("vendor", w.clientOf(vendor))
			add("renamed", w.clientOf(renamed))
			add("operator", w.api)
			forgetCreators := func() {
				w.must(lite.Exec(ctx, w.home.Webhooks(), `UPDATE webhooks SET place = json_remove(place, '$.creator')`))
			}
			rotated := w.issue("platform", "", "vendor", "manage-webhooks")
			w.restart(forgetCreators, func() { // both were rotations, one of them to another subject
				ring := valueOf(w.home.OpenRing(ctx, clock.Movable(w.now)))
				valueOf(ring.RevokeToken(ctx, vendor.ID))
				valueOf(ring.RevokeToken(ctx, renamed.ID))
			})
			topUp("after the upgrade", "vendor", "renamed", "operator")

			w.must(w.api.RevokeToken(ctx, rotated.ID))
			topUp("after the revocation", "renamed", "operator")
			poll.Until(t, "the vendor's webhook to stop", func() bool {
				return valueOf(w.api.Merchant(merchant).Webhook(ctx, hooks["vendor"])).State == "stopped"
			})
			if n := got["vendor"].Load(); n != 1 {
				t.Errorf("the vendor got %d events", n)
			}
		})
	}
}
