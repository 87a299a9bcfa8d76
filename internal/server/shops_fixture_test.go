package server

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/node"
)

var (
	shopSecret = "whsec_" + base64.StdEncoding.EncodeToString([]byte("twenty-four bytes of key"))
	asOwner    = client.As("owner")
)

// shopping is a service with two merchants, of which m1 is connected to a shop that follows
// docs/order-source.md.
type shopping struct {
	*connecting
	m1, m2    client.Merchant
	shop      *httptest.Server
	responses sync.Map // by order number: a body, a status, or a function that returns a body
	calls     atomic.Int64
}

func startShopping(t *testing.T, open node.Options) *shopping {
	s := &shopping{connecting: startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, open)}
	s.shop = httptest.NewServer(s)
	t.Cleanup(s.shop.Close)
	ctx, platform := t.Context(), s.platform()
	valueOf(platform.PublishPolicy(ctx, "standard", testpolicy.Only(`{"order_states_denied":["refunded"],"code_before_approval":true,
		"amount_max":{"amount":"20.00","currency":"CNY"},"approval_rules":["AMOUNT_ABOVE_MAX"]}`)))
	s.m1, s.m2 = platform.Merchant("m1"), platform.Merchant("m2")
	for i, m := range []client.Merchant{s.m1, s.m2} {
		profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
		valueOf(m.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: fmt.Sprint("1380013800", i)}}))
		valueOf(m.Credit(ctx, types.Movement{Money: yuan("500.00"), Reference: "bank-1"}))
		valueOf(m.OpenService(ctx, "1.1", asOwner))
	}
	s.connect(connected)
	return s
}

func (c *connecting) platform() *client.Client {
	s := c.service.Load()
	return valueOf(client.New(s.Address, client.Options{Tokens: client.Token(valueOf(s.EmbeddedToken(domain.RolePlatform, "embedded")))}))
}

func (s *shopping) connect(want string, fields ...string) {
	s.t.Helper()
	s.submit("shop", want, append([]string{"set.address", s.shop.URL + "/order/", "set.secret", shopSecret, "merchants", "m1"}, fields...)...)
}

func (s *shopping) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.calls.Add(1)
	response, found := s.responses.Load(r.FormValue("order_no"))
	switch {
	case r.Method != http.MethodGet || r.URL.Path != "/order/":
		response = http.StatusNotFound
	case valueOf(standardwebhooks.NewWebhook(shopSecret)).Verify([]byte(r.URL.RawQuery), r.Header) != nil:
		response = http.StatusUnauthorized
	case !found || r.FormValue("merchant") != "m1":
		response = http.StatusNotFound
	}
	switch response := response.(type) {
	case int:
		w.Header().Set("Location", "/elsewhere")
		w.WriteHeader(response)
	case func() string:
		fmt.Fprint(w, response())
	default:
		fmt.Fprint(w, response)
	}
}

func orderJSON(no, state string) string {
	return fmt.Sprintf(`{"order_no":%q,"state":%q,"version":"1","customer_account":"buyer","total":{"amount":"80.00","currency":"CNY"}}`, no, state)
}

func (s *shopping) set(no, state string) { s.responses.Store(no, orderJSON(no, state)) }

func payoutOn(order string) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: order, Reason: "shipping", Money: yuan("5.00")}
}

func yuan(amount string) types.Money { return types.Money{Amount: amount, Currency: "CNY"} }

func (s *shopping) request(q types.PayoutRequest) string {
	return valueOf(s.m1.RequestPayout(s.t.Context(), q, asOwner)).Value.PayoutNo
}

func (s *shopping) confirm(no string) (client.Answer[types.PayoutReceipt], error) {
	return s.m1.Confirm(s.t.Context(), no, valueOf(s.m1.SandboxCode(s.t.Context(), no, asOwner)).Code, asOwner)
}

// refuses returns a check that a call fails with a code, and with a cause in its detail.
func (s *shopping) refuses(code, cause string) func(any, error) {
	return func(_ any, err error) {
		s.t.Helper()
		p, _ := errors.AsType[*types.Problem](err)
		if p == nil || p.Code != code || !strings.Contains(p.Detail, cause) || p.Retryable != (code == "ORDER_SOURCE_UNAVAILABLE") {
			s.t.Errorf("got %v, want %s with %q", err, code, cause)
		}
	}
}

// recorded checks that a command's events have the fetched order that it was decided on.
func (s *shopping) recorded(answer client.Answer[types.PayoutReceipt], state string) {
	s.t.Helper()
	for _, e := range answer.Value.Events {
		var data struct{ Order domain.OrderFacts }
		if s.must(json.Unmarshal(e.Data, &data)); data.Order.State == state && !data.Order.FetchedAt.IsZero() {
			return
		}
	}
	s.t.Errorf("no event has a fetched order that is %s: %s", state, valueOf(json.Marshal(answer.Value.Events)))
}

func valueOf[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
