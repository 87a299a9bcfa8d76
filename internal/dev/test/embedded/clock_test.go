package embedded_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

const day = 24 * time.Hour

func shopAtNoon(t *testing.T, settings map[string]string) (client.Merchant, *clock.Manual) {
	now := noon()
	ledger := openLedger(t, amends.Options{Clock: now.Now, Settings: settings})
	return openShop(t, ledger.Client(), 1, types.MerchantProfile{}), now
}

// awaitEvent only reads the log, so it cannot cause the event.
func awaitEvent(t *testing.T, shop client.Merchant, name string) {
	t.Helper()
	poll.Until(t, name, func() bool {
		for e, err := range shop.Events(t.Context(), client.EventFilter{}) {
			if must(e, err).Type == name {
				return true
			}
		}
		return false
	})
}

func TestJumpExpiresPayout(t *testing.T) {
	t.Parallel()
	shop, now := shopAtNoon(t, nil)
	must(shop.RequestPayout(t.Context(), payoutOn(1), asOwner))
	now.Advance(60 * day)
	awaitEvent(t, shop, "PayoutExpired")
	if held := must(shop.Get(t.Context())).Held.Amount; held != "0.00" {
		t.Errorf("%s is still held", held)
	}
}

func TestJumpRemindsOfDispute(t *testing.T) {
	t.Parallel()
	shop, now := shopAtNoon(t, nil)
	paid := pay(t, shop, payoutOn(1), asOwner)
	must(shop.OpenDispute(t.Context(), paid.PayoutNo, "not received", asOwner))
	pay(t, shop, payoutOn(2), asOwner) // meanwhile the reminder starts to wait
	now.Advance(14 * day)
	awaitEvent(t, shop, "DisputeReminded")
}

func TestJumpErasesInactiveCustomer(t *testing.T) {
	t.Parallel()
	shop, now := shopAtNoon(t, map[string]string{"privacy.retention_days": "400"})
	pay(t, shop, payoutOn(1), asOwner)
	now.Advance(401 * day)
	awaitEvent(t, shop, "PersonalDataErased")
}

func TestJumpChecksFunds(t *testing.T) {
	t.Parallel()
	now, own := noon(), newPlainRail()
	c := openLedger(t, amends.Options{Clock: now.Now, Rail: own, SMS: own}).Client()
	openShop(t, c, 1, types.MerchantProfile{})
	for _, jump := range []time.Duration{time.Minute, time.Hour} {
		want := now.Advance(jump)
		poll.Until(t, "a funds check at "+want.String(), func() bool {
			at := must(c.Funds(t.Context())).Accounts[0].CheckedAt
			return at != nil && at.Equal(want)
		})
	}
}

func TestJumpsPruneBackup(t *testing.T) {
	t.Parallel()
	bucket := t.TempDir()
	shop, now := shopAtNoon(t, map[string]string{"backup.to": bucket, "backup.interval": "1h", "privacy.retention_days": "400"})
	snapshots := func() []string { return must(filepath.Glob(filepath.Join(bucket, "series", "*", "snapshot-*", "*"))) }
	pay(t, shop, payoutOn(1), asOwner)
	poll.Until(t, "the first snapshot", func() bool { return len(snapshots()) > 0 })
	first := snapshots()[0]
	now.Advance(401 * day)
	awaitEvent(t, shop, "PersonalDataErased") // so the snapshot must go
	// Replacing a snapshot, retiring it and deleting it each wait for a period of their own.
	poll.Until(t, "the first snapshot to be replaced", func() bool {
		now.Advance(8 * day)
		left := snapshots()
		return len(left) > 0 && !slices.Contains(left, first)
	})
}

func TestJumpRetriesWebhookSignedInMachineTime(t *testing.T) {
	t.Parallel()
	var verifier atomic.Pointer[standardwebhooks.Webhook]
	var deliveries atomic.Int32
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := verifier.Load().Verify(must(io.ReadAll(r.Body)), r.Header); err != nil {
			t.Errorf("the receiver rejects the signature: %v", err)
		}
		w.Header().Set("Retry-After", "3600")
		w.WriteHeader(http.StatusServiceUnavailable)
		deliveries.Add(1)
	}))
	t.Cleanup(receiver.Close)
	shop, now := shopAtNoon(t, map[string]string{"webhooks.networks": "127.0.0.0/8"})
	hook := must(shop.AddWebhook(t.Context(), types.WebhookPut{Address: receiver.URL, Types: []string{"PayoutPaid"}}, asOwner))
	verifier.Store(must(standardwebhooks.NewWebhook(hook.Secret)))
	pay(t, shop, payoutOn(1), asOwner)
	poll.Until(t, "a failed delivery", func() bool { return must(shop.Webhook(t.Context(), hook.ID, asOwner)).RetryAt != nil })
	now.Advance(2 * time.Hour)
	poll.Until(t, "the retry", func() bool { return deliveries.Load() > 1 })
}
