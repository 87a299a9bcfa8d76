package embedded_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

const module = "github.com/amends-ledger/amends"

// checkout is the root of the module.
const checkout = "../../../../"

// goBlock is the first Go block of a page.
func goBlock(page string) string {
	_, rest, _ := strings.Cut(string(must(os.ReadFile(checkout+page))), "```go\n")
	code, _, _ := strings.Cut(rest, "```")
	return code
}

// The manual's program builds in another module, offline, and pays its order only once.
func TestProgramInAnotherModule(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds a program")
	}
	t.Parallel()
	program := goBlock("docs/library.md")
	if lines, imports := strings.Count(program, "\n"), strings.Count(program, module); lines > 42 || imports > 3 {
		t.Errorf("the program has %d lines and %d imports of this module, want at most 42 and 3", lines, imports)
	}
	if strings.Contains(program, `":`) {
		t.Error("the program has a JSON literal")
	}
	dir := t.TempDir()
	// In a workspace this module has no version, so the packages that are already compiled are reused.
	goLine := regexp.MustCompile(`(?m)^go .*\n`).FindString(string(must(os.ReadFile(checkout + "go.mod"))))
	for name, text := range map[string]string{
		"main.go": program,
		"go.mod":  "module shop.example/pay\n" + goLine,
		"go.work": goLine + "use .\nuse " + strconv.Quote(must(filepath.Abs(checkout))) + "\n",
	} {
		must(0, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	// A workspace needs more modules to resolve the imports than this module does, so download them first.
	resolve := exec.CommandContext(t.Context(), "go", "list", "-deps", ".")
	resolve.Dir, resolve.Env = dir, append(os.Environ(), "GOWORK="+filepath.Join(dir, "go.work"))
	if out, err := resolve.CombinedOutput(); err != nil {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	run := func(name string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), name, args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOPROXY=off", "GOWORK="+filepath.Join(dir, "go.work"))
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", name, err, out)
		}
		return string(out)
	}
	run("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", "pay", ".")
	const want = "balance: 487.70\nquota used: 12.30\nrecord: PAID 12.30 shipping agent/amy\n"
	if !strings.Contains(string(must(os.ReadFile(checkout+"docs/library.md"))), want) {
		t.Errorf("the page does not show the output\n%s", want)
	}
	for i := range 2 {
		if got := run(filepath.Join(dir, "pay")); !strings.Contains(got, want) {
			t.Errorf("run %d printed\n%s\nwant\n%s", i+1, got, want)
		}
	}
}

// provider is a program's own rail and SMS sender.
type provider struct {
	name  string
	codes chan string
	paid  sync.Map
}

func (p *provider) Name() string { return p.name }

func (p *provider) Send(_ context.Context, m sms.Message) (string, error) {
	p.codes <- m.Code
	return m.Reference, nil
}

func (p *provider) Pay(ctx context.Context, payment rails.Payment) (rails.Result, error) {
	p.paid.Store(payment.Reference, payment.Money.Minor)
	return p.Query(ctx, payment.Reference)
}

func (p *provider) Query(_ context.Context, reference string) (rails.Result, error) {
	if _, paid := p.paid.Load(reference); !paid {
		return rails.Result{State: rails.NotFound}, nil
	}
	return rails.Result{State: rails.Paid, RailID: "own-" + reference}, nil
}

func TestOwnProviders(t *testing.T) {
	t.Parallel()
	ctx, dir, logger := t.Context(), t.TempDir(), slog.Default()
	own := &provider{name: "own", codes: make(chan string, 8)}
	ledger := must(amends.Open(ctx, dir, amends.Options{Rail: own, SMS: own}))
	defer ledger.Close()
	if slog.Default() != logger {
		t.Error("Open replaced the program's logger")
	}
	if _, err := amends.Open(ctx, dir, amends.Options{}); err == nil {
		t.Fatal("the directory was opened twice")
	}
	c, owner := ledger.Client(), client.As("owner")
	shop := c.Merchant("m1")
	must(c.PublishPolicy(ctx, "standard", testpolicy.Only(`{}`)))
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
	must(shop.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	must(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
	must(shop.OpenService(ctx, "1.1", owner))
	request := types.PayoutRequest{Money: types.Money{Amount: "12.30", Currency: "CNY"}, Reason: "shipping"}
	no := must(shop.RequestPayout(ctx, request, owner)).Value.PayoutNo
	must(shop.Confirm(ctx, no, <-own.codes, owner))
	status := must(shop.AwaitPayout(ctx, no)).Status
	if minor, _ := own.paid.Load(no); status != "PAID" || minor != int64(12_30) {
		t.Errorf("the payout is %s, and the rail paid %v", status, minor)
	}
	if got := must(c.SMSProvider(ctx)); got != (types.SMSProvider{Kind: "own"}) {
		t.Errorf("SMS provider: %+v", got)
	}
	no = must(shop.RequestPayout(ctx, request, owner)).Value.PayoutNo
	must(shop.Cancel(ctx, no, "", owner))
	if status := must(shop.AwaitPayout(ctx, no)).Status; status != "CANCELLED" {
		t.Errorf("a cancelled payout is %s", status)
	}

	expect := func(path string, want int) {
		w := httptest.NewRecorder()
		if ledger.Handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil)); w.Code != want {
			t.Errorf("GET %s: %d, want %d: %s", path, w.Code, want, w.Body)
		}
	}
	expect("/readyz", http.StatusOK)
	expect("/console/login", http.StatusOK)
	expect("/v1/merchants/m1", http.StatusUnauthorized)

	var paid int
	for _, err := range c.Events(ctx, client.EventFilter{Follow: true, Types: []string{"PayoutPaid"}}) {
		if err == nil { // the subscription must end with the ledger
			paid++
			must(0, ledger.Close())
		}
	}
	if paid != 1 {
		t.Errorf("the subscription delivered %d payments", paid)
	}
	expect("/readyz", http.StatusServiceUnavailable)

	again := must(amends.Open(ctx, dir, amends.Options{}))
	defer again.Close()
	if got := must(again.Client().Sandbox(ctx)); got.SMS || got.Payouts != types.SandboxNone {
		t.Errorf("without its providers, the live ledger simulates %+v", got)
	}
}

func TestInvalidOptions(t *testing.T) {
	t.Parallel()
	for want, o := range map[string]amends.Options{
		"unknown setting": {Settings: map[string]string{"store": "folder"}},
		"gate.in_flight":  {Settings: map[string]string{"gate.in_flight": "many"}},
		"reserved":        {Rail: &provider{name: "sandbox"}},
		"invalid name":    {Rail: &provider{name: "My Bank"}},
		"SMS sender":      {SMS: &provider{}},
	} {
		if _, err := amends.Open(t.Context(), t.TempDir(), o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}

func TestOwnRailNeverSpendsSandboxMoney(t *testing.T) {
	t.Parallel()
	own := amends.Options{Rail: &provider{name: "own"}}
	for _, first := range []amends.Options{{}, own} {
		ctx, dir := t.Context(), t.TempDir()
		ledger := must(amends.Open(ctx, dir, first))
		shop := ledger.Client().Merchant("m1")
		must(ledger.Client().PublishPolicy(ctx, "standard", testpolicy.Only(`{}`)))
		profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
		must(shop.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
		must(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
		if err := ledger.Close(); err != nil {
			t.Fatal(err)
		}
		ledger, err := amends.Open(ctx, dir, own)
		if err == nil {
			err = ledger.Close()
		}
		if sandbox := first.Rail == nil; sandbox != (err != nil) || sandbox && !strings.Contains(err.Error(), "sandbox") {
			t.Errorf("credited in the sandbox: %v; opening with a rail: %v", sandbox, err)
		}
	}
}
