package admin

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// press submits a form with a new idempotency key.
func press(b *consoletest.Browser, path, action string, pairs ...string) consoletest.Shown {
	b.S.T.Helper()
	return b.Post(path, append(pairs, "key", client.NewKey(), "merchant", "m1", "do", action)...)
}

func TestWebhookPages(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	var mu sync.Mutex
	var credits []string // webhook-id of each WalletCredited that arrived
	endpoint := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a broken body is not counted
		mu.Lock()
		defer mu.Unlock()
		if strings.Contains(string(body), "bank-2") {
			credits = append(credits, r.Header.Get("webhook-id"))
		}
	}))
	defer endpoint.Close()
	b := s.BrowserAs(apitest.Owner)

	press(b, shell.WebhooksPath, "add", "address", "not a URL", "form_name", "add").Has(t, consoletest.English("webhooks.address.wrong"))
	secret := consoletest.TextAt(t, press(b, shell.WebhooksPath, "add", "address", endpoint.URL, "types", "WalletCredited", "types", "AgentAdded"), "secret")
	all, err := s.Owner().Webhooks(ctx)
	if err != nil || len(all.Webhooks) != 1 || !strings.HasPrefix(secret, "whsec_") {
		t.Fatal(all, secret, err)
	}
	id, at := all.Webhooks[0].ID, shell.WebhooksPath+"/"+all.Webhooks[0].ID
	if page := b.Get(at); strings.Contains(page.HTML, secret) || !strings.Contains(page.HTML, `value="AgentAdded" checked`) {
		t.Errorf("the page shows the secret, or saving it would drop an event type: %s", page.HTML)
	}
	if got := consoletest.TextAt(t, press(b, at, "test"), "tested"); !strings.Contains(got, "200") {
		t.Errorf("the test shows %q", got)
	}

	s.Must(s.Platform().Credit(ctx, types.Movement{Money: apitest.CNY("1.00"), Reference: "bank-2"}))
	var delivered types.WebhookDelivery
	poll.Until(t, "the delivery is recorded", func() bool {
		recent, err := s.Owner().WebhookDeliveries(ctx, id)
		s.Must(nil, err)
		delivered = recent.Deliveries[0]
		return delivered.Type == "WalletCredited"
	})
	from := fmt.Sprint(delivered.Position, " ", delivered.Event)
	b.Get(at).Has(t, `<option value="`+from+`">`)
	b.Confirmed(press(b, at, "replay", "from", from))
	poll.Until(t, "the event arrives again", func() bool {
		mu.Lock()
		defer mu.Unlock()
		return len(credits) >= 2 && !slices.ContainsFunc(credits, func(id string) bool { return id != delivered.Event })
	})

	if rotated := consoletest.TextAt(t, b.Confirmed(press(b, at, "rotate")), "secret"); rotated == secret || !strings.HasPrefix(rotated, "whsec_") {
		t.Errorf("the secret after rotation is %q", rotated)
	}
	removal := press(b, at, "remove")
	for range 2 {
		if got := b.Confirmed(removal); got.Status != http.StatusOK || got.At != shell.WebhooksPath {
			t.Errorf("removal: %d at %s", got.Status, got.At)
		}
	}
	if _, err := s.Owner().Webhook(ctx, id); !client.IsNotFound(err) {
		t.Errorf("after removal: %v", err)
	}
}

func TestProviderTests(t *testing.T) {
	t.Parallel()
	providers := &consoletest.FakeMessaging{}
	b := consoletest.NewSiteWith(t, func(o *api.Options) { consoletest.WithProviders(o, providers) }, nil).BrowserAs(apitest.Platform)
	const health, notifications = "/console/platform/health", "/console/platform/notifications"
	b.Get(health).Lacks(t, consoletest.English("test.failing"))
	failed := press(b, health, "test_rails")
	failed.Has(t, "no permission", consoletest.English("test.failing"), consoletest.English("health.missing"))
	if got := press(b, health, "test_sms", "phone", "12"); got.Status != http.StatusBadRequest {
		t.Errorf("an invalid number: %d", got.Status)
	}
	press(b, health, "test_sms", "phone", "13800138000").Has(t, consoletest.English("sms.test.sent"))
	press(b, notifications, "test", "channel", "support").Has(t, consoletest.English("test.accepted"))
	press(b, notifications, "test", "channel", "books").Has(t, "the mailbox is full", consoletest.English("test.failing"))
	for recipient, want := range map[string]bool{"13800138000": true, "support": true, "12": false} {
		if _, sent := providers.SentTo.Load(recipient); sent != want {
			t.Errorf("sent to %s: %t", recipient, sent)
		}
	}
}

func TestPlatformSuspends(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	platform, owner := s.BrowserAs(apitest.Platform), s.BrowserAs(apitest.Owner)
	state := func() string {
		service, err := s.Owner().Service(t.Context())
		s.Must(nil, err)
		return fmt.Sprint(service.State, " ", service.SuspendedByPlatform)
	}
	platform.Confirmed(press(platform, shell.ShopsPath+"m1", "suspend", "why", "fake orders"))
	if page := owner.Get("/console/service"); !strings.Contains(consoletest.TextAt(t, page, "suspension"), "fake orders") || strings.Contains(page.HTML, `value="resume"`) {
		t.Errorf("the owner sees no reason, or a button to resume: %s", page.HTML)
	}
	if got := press(owner, "/console/service", "resume"); got.Status < http.StatusBadRequest || state() != "suspended true" {
		t.Errorf("the owner resumes: %d, %s", got.Status, state())
	}
	platform.Confirmed(press(platform, shell.ShopsPath+"m1", "reinstate"))
	if state() != "open false" {
		t.Errorf("after reinstatement: %s", state())
	}
}
