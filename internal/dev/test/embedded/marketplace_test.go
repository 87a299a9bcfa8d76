package embedded_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/policy"
)

var shopCount = flag.Int("shops", 12, "shops in TestMarketplace, with five payouts each")

var asOwner = client.As("owner")

func cny(amount string) types.Money { return types.Money{Amount: amount, Currency: "CNY"} }

func openLedger(t *testing.T, o amends.Options) *amends.Ledger {
	ledger := must(amends.Open(t.Context(), t.TempDir(), o))
	t.Cleanup(func() { must(0, ledger.Close()) })
	return ledger
}

// backend calls a ledger over HTTP with one platform token.
func backend(t *testing.T, ledger *amends.Ledger, o client.Options) *client.Client {
	server := httptest.NewServer(ledger.Handler())
	t.Cleanup(server.Close)
	token := must(ledger.Client().IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Account: "backend"})).Token
	o.Tokens = client.Token(token)
	return must(client.New(server.URL, o))
}

// unhindered fails a test on 429 and 404, which a retry would hide. A stalled machine may cause 503.
type unhindered struct{ t *testing.T }

func (u unhindered) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	switch response.StatusCode {
	case http.StatusTooManyRequests, http.StatusNotFound:
		u.t.Errorf("%s: %s", r.URL.Path, response.Status)
	case http.StatusServiceUnavailable:
		u.t.Logf("%s: %s", r.URL.Path, response.Status)
	}
	return response, nil
}

func openShop(t *testing.T, c *client.Client, n int, profile types.MerchantProfile) client.Merchant {
	ctx, shop := t.Context(), c.Merchant(fmt.Sprint("m", n))
	profile.Zone, profile.Currency = "Asia/Shanghai", cmp.Or(profile.Currency, "CNY")
	must(shop.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: fmt.Sprint(13800130000 + n)}}))
	must(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "5000", Currency: profile.Currency}, Reference: fmt.Sprint("bank-", n)}))
	must(shop.OpenService(ctx, "1.1", asOwner))
	return shop
}

func payoutOn(order int) types.PayoutRequest {
	no := fmt.Sprint("order-", order)
	return types.PayoutRequest{
		Money: cny("12.30"), Reason: "shipping", OrderNo: no, External: "ticket-of-" + no,
		Order: &types.OrderFacts{State: "completed", Customer: "buyer-of-" + no, Total: cny("80.00")},
	}
}

// pay requests, confirms and reads back a payout in the sandbox.
func pay(t *testing.T, shop client.Merchant, request types.PayoutRequest, as client.Option) types.Payout {
	ctx := t.Context()
	no := must(shop.RequestPayout(ctx, request, as)).Value.PayoutNo
	must(shop.Confirm(ctx, no, must(shop.SandboxCode(ctx, no, as)).Code, as))
	return must(shop.AwaitPayout(ctx, no))
}

func errorOf[T any](_ T, err error) error { return err }

func wantError(t *testing.T, err error, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			t.Errorf("got %v, want an error with %q", err, part)
		}
	}
}

// One backend starts 50 payouts a second, and one endpoint receives them. The full size is -shops 200.
func TestMarketplace(t *testing.T) {
	if testing.Short() {
		t.Skip("long: paced payouts")
	}
	t.Parallel()
	ledger := openLedger(t, amends.Options{Settings: map[string]string{"webhooks.networks": "127.0.0.1"}})
	c := backend(t, ledger, client.Options{Transport: unhindered{t}, Patience: 5 * time.Minute})
	var key atomic.Pointer[standardwebhooks.Webhook]
	var received sync.Map
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e bus.CloudEvent
		body := must(io.ReadAll(r.Body))
		if err := errors.Join(key.Load().Verify(body, r.Header), json.Unmarshal(body, &e)); err != nil {
			t.Error(err)
		}
		received.Store(e.OrderNo, e.Source)
	}))
	defer receiver.Close()
	shops := make([]client.Merchant, *shopCount)
	for n := range shops {
		if n == len(shops)/2 {
			endpoint := must(c.Merchant("-").AddWebhook(t.Context(), types.WebhookPut{Address: receiver.URL, Types: []string{"PayoutPaid"}}))
			key.Store(must(standardwebhooks.NewWebhook(endpoint.Secret)))
		}
		shops[n] = openShop(t, c, n, types.MerchantProfile{})
	}
	var payouts sync.WaitGroup
	total, began := 5*len(shops), time.Now()
	for i := range total {
		<-time.After(time.Until(began.Add(time.Duration(i) * time.Second / 50)))
		payouts.Go(func() {
			if p := pay(t, shops[i%len(shops)], payoutOn(i), asOwner); p.Status != "PAID" {
				t.Errorf("payout %d is %s", i, p.Status)
			}
		})
	}
	payouts.Wait()
	for i := range total {
		poll.Until(t, fmt.Sprint("the webhook of payout ", i), func() bool {
			source, _ := received.Load(payoutOn(i).OrderNo)
			return source == "/merchants/"+shops[i%len(shops)].ID()
		})
	}
	t.Logf("%d payouts for %d shops were paid and delivered in %v", total, len(shops), time.Since(began))
}

func TestOnlyThePlatformHasAnEndpointForAll(t *testing.T) {
	t.Parallel()
	ctx, ledger := t.Context(), openLedger(t, amends.Options{Settings: map[string]string{"webhooks.networks": "127.0.0.1"}})
	server := httptest.NewServer(ledger.Handler())
	defer server.Close()
	c, put := ledger.Client(), types.WebhookPut{Address: server.URL, Types: []string{"PayoutPaid"}}
	openShop(t, c, 1, types.MerchantProfile{})
	wantError(t, errorOf(c.Merchant("-").AddWebhook(ctx, put, asOwner)), "NOT_FOUND")
	token := must(c.IssueToken(ctx, types.AccessTokenIssue{Role: "platform", Account: "desk", Merchant: "m1", Abilities: "manage-webhooks"})).Token
	wantError(t, errorOf(must(client.New(server.URL, client.Options{Tokens: client.Token(token)})).Merchant("-").AddWebhook(ctx, put)), "NOT_FOUND")

	id, recorded := must(c.Merchant("-").AddWebhook(ctx, put)).ID, 0
	must(0, c.Merchant("-").RemoveWebhook(ctx, id))
	for e, err := range c.Events(ctx, client.EventFilter{Types: []string{"AccessChanged"}}) {
		recorded += strings.Count(string(must(e, err).Data), id+"@127.0.0.1")
	}
	if recorded != 2 {
		t.Errorf("adding and removing the endpoint left %d events", recorded)
	}
}

func TestOnlyAPersonsWrongCodesAreLimited(t *testing.T) {
	t.Parallel()
	ctx, ledger := t.Context(), openLedger(t, amends.Options{Clock: noon().Now})
	c, once := backend(t, ledger, client.Options{Transport: unhindered{t}}), backend(t, ledger, client.Options{Tries: 1})
	must(c.PublishPolicy(ctx, "open", testpolicy.Only(`{}`)))
	shop, other := openShop(t, c, 1, types.MerchantProfile{Policy: "open"}), openShop(t, c, 2, types.MerchantProfile{Policy: "builtin-CNY"})
	no := must(shop.RequestPayout(ctx, payoutOn(100), asOwner)).Value.PayoutNo
	code := must(shop.SandboxCode(ctx, no, asOwner)).Code
	wrong := string(code[0]^1) + code[1:]
	for i := range 10 {
		pay(t, shop, payoutOn(i), asOwner) // neither uses up a guess nor gives one back
		if _, err := shop.Confirm(ctx, no, wrong, asOwner); !client.IsRefusal(err) {
			t.Fatalf("guess %d: %v", i+1, err)
		}
	}
	for _, owner := range []string{"owner", "owner/boss"} {
		wantError(t, errorOf(once.Merchant("m1").Confirm(ctx, no, wrong, client.As(owner))), "RATE_LIMITED")
	}
	pay(t, other, payoutOn(0), asOwner)
}

func TestBuiltinPolicy(t *testing.T) {
	t.Parallel()
	ctx, c := t.Context(), openLedger(t, amends.Options{}).Client()
	maximum := func(shop client.Merchant) string {
		p := must(policy.ReadJSON(must(c.Policy(ctx, must(shop.Get(ctx)).Profile.Policy)).Policy))
		return p.AmountMax.Amount()
	}
	for n, name := range []string{"", "standard", "builtin-CNY"} {
		shop := openShop(t, c, n, types.MerchantProfile{Policy: name})
		for _, state := range []string{"cancelled", "refunded"} {
			request := payoutOn(1)
			request.Order.State = state
			wantError(t, errorOf(shop.RequestPayout(ctx, request, asOwner)), "ORDER_STATE_FORBIDDEN")
		}
		request := payoutOn(2)
		request.Money = cny("80.01")
		if _, err := shop.RequestPayout(ctx, request, asOwner); !client.IsRefusal(err) {
			t.Errorf("more than the order's total: %v", err)
		}
		pay(t, shop, payoutOn(3), asOwner)
	}
	for n, want := range [][2]string{{"GBP", "200.00"}, {"JPY", "2000"}, {"KWD", "200.000"}, {"VND", "200000"}} {
		if got := maximum(openShop(t, c, 10+n, types.MerchantProfile{Currency: want[0], Policy: "builtin-" + want[0]})); got != want[1] {
			t.Errorf("the maximum is %s, want %v", got, want)
		}
	}

	t.Log("it replaces neither a published version nor a merchant's policy")
	for n, name := range []string{"standard", "builtin-CNY"} {
		must(c.PublishPolicy(ctx, name, testpolicy.Only(`{"amount_max":{"amount":"5.00","currency":"CNY"}}`)))
		shop := openShop(t, c, 20+n, types.MerchantProfile{Policy: name})
		must(shop.Change(ctx, types.MerchantPatch{Zone: new("UTC")}))
		if got := must(shop.Get(ctx)).Profile.Policy; got != name || maximum(shop) != "5.00" {
			t.Errorf("%s became %s, with a maximum of %s", name, got, maximum(shop))
		}
	}

	t.Log("a policy file is the same policy as its JSON")
	file := must(policy.Template("CNY"))
	must(c.PublishPolicy(ctx, "standard", file))
	must(c.PublishPolicy(ctx, "json", must(json.Marshal(policy.Marketplace("CNY")))))
	if got, want := must(c.Policy(ctx, "standard")).Policy, must(c.Policy(ctx, "json")).Policy; string(got) != string(want) {
		t.Errorf("got %s\nwant %s", got, want)
	}
	wantError(t, errorOf(c.PublishPolicy(ctx, "other", file)), "body.name")
	wantError(t, errorOf(c.PublishPolicy(ctx, "p", types.Policy("reasons_allowed: ["+strings.Repeat("a,", 9_000)))), "at most 5000")
	wantError(t, errorOf(c.PublishPolicy(ctx, "p", types.Policy("name: p\namount_maxx: 1"))), "policy:2:1", "amount_maxx")
}
