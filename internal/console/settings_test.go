package console

import (
	"context"
	"errors"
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
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// fakeMessaging has an SMS provider, a channel that works and one that does not.
type fakeMessaging struct{ sentTo sync.Map }

func (*fakeMessaging) SMSProvider() types.SMSProvider {
	return types.SMSProvider{Kind: "aliyun", Test: types.SMSTestSent}
}

func (*fakeMessaging) ConfirmTestSMS(string) (bool, error) { return true, nil }

func (f *fakeMessaging) TestSMS(_ context.Context, phone string, _ explain.Lang) error {
	f.sentTo.Store(phone, true)
	return nil
}

func (*fakeMessaging) Channels() ([]types.NotificationChannel, error) {
	return []types.NotificationChannel{{Name: "support", Kind: "wecom", Topics: []string{"approval", "failed"}}, {Name: "books", Kind: "mail"}}, nil
}

func (f *fakeMessaging) TestChannel(_ context.Context, name string) error {
	if name == "books" {
		return errors.New("the mailbox is full")
	}
	f.sentTo.Store(name, true)
	return nil
}

// withProviders gives the API providers that can be tested.
func withProviders(o *api.Options, m *fakeMessaging) {
	sandbox := o.Rails
	o.Upkeep.Messaging, o.Upkeep.Connections = m, listedConnections{}
	o.Rails = func(ctx context.Context, book bool) ([]types.Rail, error) {
		all, err := sandbox(ctx, book)
		return append(all, types.Rail{Rail: "wechat", Kind: "wechat", OK: true}), err
	}
	o.Upkeep.TryRails = func(context.Context, string) ([]types.RailTrial, error) {
		return []types.RailTrial{{Rail: "wechat", What: "keys", OK: true, Tell: "accepted"}, {Rail: "wechat", What: "balance", Tell: "no permission"}}, nil
	}
}

// suspendWithWebhook is a ledger state. The webhook's endpoint ends it at the first event.
func suspendWithWebhook(s *formSite) {
	s.openShop()
	endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusGone) }))
	s.t.Cleanup(endpoint.Close)
	hook, err := s.owner().AddWebhook(s.t.Context(), types.WebhookPut{Address: endpoint.URL})
	s.must(nil, err)
	s.must(s.platform().Suspend(s.t.Context(), "fake orders"))
	poll.Until(s.t, "the webhook has ended", func() bool {
		hook, err = s.owner().Webhook(s.t.Context(), hook.ID)
		s.must(nil, err)
		return hook.State == "gone"
	})
}

// press submits a form with a new idempotency key.
func press(b *browser, path, action string, pairs ...string) shown {
	b.s.t.Helper()
	return b.post(path, append(pairs, "key", client.NewKey(), "merchant", "m1", "do", action)...)
}

func textAt(t *testing.T, page shown, id string) string {
	t.Helper()
	n := readDocument(t, page).find("id", id)
	if n == nil {
		t.Fatalf("%s (%d) has no #%s: %s", page.at, page.status, id, page.html)
	}
	return textOf(n)
}

func TestWebhookPages(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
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
	b := s.as(apitest.Owner)

	press(b, webhooksPath, "add", "address", "not a URL", "form_name", "add").has(t, english("webhooks.address.wrong"))
	secret := textAt(t, press(b, webhooksPath, "add", "address", endpoint.URL, "types", "WalletCredited", "types", "AgentAdded"), "secret")
	all, err := s.owner().Webhooks(ctx)
	if err != nil || len(all.Webhooks) != 1 || !strings.HasPrefix(secret, "whsec_") {
		t.Fatal(all, secret, err)
	}
	id, at := all.Webhooks[0].ID, webhooksPath+"/"+all.Webhooks[0].ID
	if page := b.get(at); strings.Contains(page.html, secret) || !strings.Contains(page.html, `value="AgentAdded" checked`) {
		t.Errorf("the page shows the secret, or saving it would drop an event type: %s", page.html)
	}
	if got := textAt(t, press(b, at, "test"), "tested"); !strings.Contains(got, "200") {
		t.Errorf("the test shows %q", got)
	}

	s.must(s.platform().Credit(ctx, types.Movement{Money: apitest.CNY("1.00"), Reference: "bank-2"}))
	var delivered types.WebhookDelivery
	poll.Until(t, "the delivery is recorded", func() bool {
		recent, err := s.owner().WebhookDeliveries(ctx, id)
		s.must(nil, err)
		delivered = recent.Deliveries[0]
		return delivered.Type == "WalletCredited"
	})
	from := fmt.Sprint(delivered.Position, " ", delivered.Event)
	b.get(at).has(t, `<option value="`+from+`">`)
	b.confirmed(press(b, at, "replay", "from", from))
	poll.Until(t, "the event arrives again", func() bool {
		mu.Lock()
		defer mu.Unlock()
		return len(credits) >= 2 && !slices.ContainsFunc(credits, func(id string) bool { return id != delivered.Event })
	})

	if rotated := textAt(t, b.confirmed(press(b, at, "rotate")), "secret"); rotated == secret || !strings.HasPrefix(rotated, "whsec_") {
		t.Errorf("the secret after rotation is %q", rotated)
	}
	removal := press(b, at, "remove")
	for range 2 {
		if got := b.confirmed(removal); got.status != http.StatusOK || got.at != webhooksPath {
			t.Errorf("removal: %d at %s", got.status, got.at)
		}
	}
	if _, err := s.owner().Webhook(ctx, id); !client.IsNotFound(err) {
		t.Errorf("after removal: %v", err)
	}
}

func TestProviderTests(t *testing.T) {
	t.Parallel()
	providers := &fakeMessaging{}
	b := newSiteWith(t, func(o *api.Options) { withProviders(o, providers) }, nil).as(apitest.Platform)
	const health, notifications = "/console/platform/health", "/console/platform/notifications"
	b.get(health).lacks(t, english("test.failing"))
	failed := press(b, health, "test_rails")
	failed.has(t, "no permission", english("test.failing"), english("health.missing"))
	if got := press(b, health, "test_sms", "phone", "12"); got.status != http.StatusBadRequest {
		t.Errorf("an invalid number: %d", got.status)
	}
	press(b, health, "test_sms", "phone", "13800138000").has(t, english("sms.test.sent"))
	press(b, notifications, "test", "channel", "support").has(t, english("test.accepted"))
	press(b, notifications, "test", "channel", "books").has(t, "the mailbox is full", english("test.failing"))
	for recipient, want := range map[string]bool{"13800138000": true, "support": true, "12": false} {
		if _, sent := providers.sentTo.Load(recipient); sent != want {
			t.Errorf("sent to %s: %t", recipient, sent)
		}
	}
}

func TestPlatformSuspends(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	platform, owner := s.as(apitest.Platform), s.as(apitest.Owner)
	state := func() string {
		service, err := s.owner().Service(t.Context())
		s.must(nil, err)
		return fmt.Sprint(service.State, " ", service.SuspendedByPlatform)
	}
	platform.confirmed(press(platform, shopsPath+"m1", "suspend", "why", "fake orders"))
	if page := owner.get("/console/service"); !strings.Contains(textAt(t, page, "suspension"), "fake orders") || strings.Contains(page.html, `value="resume"`) {
		t.Errorf("the owner sees no reason, or a button to resume: %s", page.html)
	}
	if got := press(owner, "/console/service", "resume"); got.status < http.StatusBadRequest || state() != "suspended true" {
		t.Errorf("the owner resumes: %d, %s", got.status, state())
	}
	platform.confirmed(press(platform, shopsPath+"m1", "reinstate"))
	if state() != "open false" {
		t.Errorf("after reinstatement: %s", state())
	}
}
