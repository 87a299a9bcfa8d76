//go:build long

package vendure

import (
	"bufio"
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders/shop"
)

const vendureVersion, sqlJSVersion = "3.9.1", "1.17.0"

func TestRefundBetweenRequestAndCode(t *testing.T) {
	if os.Getenv("AMENDS_TEST_INTEROP") == "" {
		t.Skip("run make test-interop, which needs Node 26 and npm")
	}
	ctx, owner := t.Context(), client.As("owner")
	password, secret := rand.Text(), "whsec_"+base64.StdEncoding.EncodeToString([]byte(rand.Text()))
	t.Setenv("VENDURE_USER", "amends")
	t.Setenv("VENDURE_PASSWORD", password)
	t.Setenv("SHOP_SECRET", secret)
	vendure := startNode(t, "testdata/shop.cjs", "VENDURE_DISABLE_TELEMETRY=true", "NODE_PATH="+install(t))
	adapter := startNode(t, "../../../../../deploy/vendure/adapter.mjs", "PORT=0", "AMENDS_MERCHANT=m1", "VENDURE_ADMIN_API="+vendure+"/admin-api")
	admin := &session{t: t, url: vendure + "/admin-api"}
	admin.mutate(`login(username: "amends", password: %q) { ... on CurrentUser { id } }`, password)
	if err := must(shop.New(adapter, secret, http.DefaultClient)).Probe(ctx, "m1"); err != nil {
		t.Fatalf("the adapter fails the console's test: %v", err)
	}
	merchant := openLedger(t, adapter)

	var paid string
	for i, c := range []struct {
		refund int
		want   string
	}{{8000, "ORDER_STATE_FORBIDDEN"}, {7550, "ORDER_AMOUNT_EXCEEDED"}, {0, ""}} {
		order := placeOrder(t, vendure, fmt.Sprintf("buyer%d@shop.example", i))
		request := types.PayoutRequest{OrderNo: order.Code, Reason: "shipping", Money: types.Money{Amount: "12.30", Currency: "CNY"}}
		no := must(merchant.RequestPayout(ctx, request, owner)).Value.PayoutNo
		if c.refund > 0 {
			admin.mutate(`refundOrder(input: {paymentId: %q, amount: %d, shipping: 0, adjustment: 0}) { ... on Refund { id } }`, order.Payments[0].ID, c.refund)
		}
		_, err := merchant.Confirm(ctx, no, must(merchant.SandboxCode(ctx, no, owner)).Code, owner)
		t.Logf("refund of %d fen: %v", c.refund, err)
		if c.want == "" && err == nil {
			paid = must(merchant.AwaitPayout(ctx, no)).PayoutNo
		} else if p, ok := errors.AsType[*types.Problem](err); !ok || p.Code != c.want {
			t.Errorf("after a refund of %d fen: got %v, want %q", c.refund, err, c.want)
		}
	}
	if book := must(merchant.SandboxStatement(ctx)).Lines; len(book) != 1 || book[0].Reference != paid || book[0].Money.Amount != "12.30" {
		t.Errorf("the rail paid %+v, want only 12.30 for %s", book, paid)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// install puts Vendure, which is under the GPL, into the user's cache, and returns its node_modules.
func install(t *testing.T) string {
	dir := filepath.Join(must(os.UserCacheDir()), "amends", "vendure-"+vendureVersion)
	npm := exec.CommandContext(t.Context(), "npm", "install", "--prefix", dir, "--ignore-scripts", "--no-audit", "--no-fund", "--save-exact", "--prefer-offline",
		"@vendure/core@"+vendureVersion, "sql.js@"+sqlJSVersion)
	if out, err := npm.CombinedOutput(); err != nil {
		t.Fatalf("npm install: %v\n%s", err, out)
	}
	return filepath.Join(dir, "node_modules")
}

// startNode runs a server until the test ends, and returns the address that it prints.
func startNode(t *testing.T, script string, env ...string) string {
	node := exec.CommandContext(t.Context(), "node", must(filepath.Abs(script)))
	node.Dir, node.Env, node.Stderr = t.TempDir(), append(os.Environ(), env...), os.Stderr
	out := must(node.StdoutPipe())
	if err := node.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = node.Wait() }) // the context has killed it
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if address, ok := strings.CutPrefix(lines.Text(), "listening on "); ok {
			go io.Copy(os.Stderr, out)
			return address
		}
		t.Log(lines.Text())
	}
	t.Fatalf("%s ended before it listened", script)
	return ""
}

// openLedger opens a sandbox with the default policy, connected as docs/order-source.md says.
func openLedger(t *testing.T, adapter string) client.Merchant {
	ctx, home := t.Context(), t.TempDir()
	settings := "kind: shop\nmerchants: [m1]\naddress: " + adapter + "\nsecret: env:SHOP_SECRET\n"
	if err := errors.Join(os.Mkdir(home+"/shops", 0o700), os.WriteFile(home+"/shops/vendure.yaml", []byte(settings), 0o600)); err != nil {
		t.Fatal(err)
	}
	ledger := must(amends.Open(ctx, home, amends.Options{}))
	t.Cleanup(func() { _ = ledger.Close() })
	policy, merchant := testpolicy.Plain("CNY"), ledger.Client().Merchant("m1")
	must(ledger.Client().PublishPolicy(ctx, "standard", testpolicy.JSON(policy)))
	must(merchant.Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "boss", Phone: "13800138000"},
	}))
	must(merchant.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
	must(merchant.OpenService(ctx, policy.AgreementVersion, client.As("owner")))
	return merchant
}

// session is one user of a Vendure API.
type session struct {
	t          *testing.T
	url, token string
}

type entity struct {
	ID, Code string
	Payments []entity
}

// mutate runs a mutation whose result has an ID if it succeeds.
func (s *session) mutate(format string, args ...any) entity {
	s.t.Helper()
	query := must(json.Marshal(map[string]string{"query": "mutation { result: " + fmt.Sprintf(format, args...) + " }"}))
	request := must(http.NewRequestWithContext(s.t.Context(), http.MethodPost, s.url, bytes.NewReader(query)))
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer "+s.token)
	response := must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	if token := response.Header.Get("vendure-auth-token"); token != "" {
		s.token = token
	}
	var got struct{ Data struct{ Result entity } }
	if body := must(io.ReadAll(response.Body)); json.Unmarshal(body, &got) != nil || got.Data.Result.ID == "" {
		s.t.Fatalf("%s: %s", format, body)
	}
	return got.Data.Result
}

// placeOrder buys the shop's product as a guest.
func placeOrder(t *testing.T, vendure, email string) entity {
	const order = " { ... on Order { id code payments { id } } }"
	buyer := &session{t: t, url: vendure + "/shop-api"}
	buyer.mutate(`addItemToOrder(productVariantId: 1, quantity: 1)` + order)
	buyer.mutate(`setCustomerForOrder(input: {firstName: "Test", lastName: "Buyer", emailAddress: %q})`+order, email)
	buyer.mutate(`setOrderShippingAddress(input: {streetLine1: "1 Test Road", countryCode: "CN"})` + order)
	buyer.mutate(`setOrderShippingMethod(shippingMethodId: [1])` + order)
	buyer.mutate(`transitionOrderToState(state: "ArrangingPayment")` + order)
	return buyer.mutate(`addPaymentToOrder(input: {method: "card", metadata: {}})` + order)
}
