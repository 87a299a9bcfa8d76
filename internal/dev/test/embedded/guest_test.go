package embedded_test

import (
	"errors"
	"fmt"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/go-cmp/cmp"
	"go.opentelemetry.io/otel"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/rails"
)

func processState() map[string]string {
	address := func(v any) string { return fmt.Sprint(reflect.ValueOf(v).Pointer()) }
	gcPercent := debug.SetGCPercent(100)
	debug.SetGCPercent(gcPercent)
	return map[string]string{
		"huma":          fmt.Sprint(address(huma.NewError), address(huma.NewErrorWithContext), huma.ValidateStrictCasing, huma.DefaultArrayNullable),
		"runtime":       fmt.Sprint(gcPercent, debug.SetMemoryLimit(-1), runtime.GOMAXPROCS(0)),
		"logging":       fmt.Sprint(address(slog.Default()), address(log.Writer()), log.Flags()),
		"HTTP":          fmt.Sprint(address(http.DefaultTransport), address(http.DefaultClient)),
		"OpenTelemetry": fmt.Sprint(address(otel.GetErrorHandler()), address(otel.GetTracerProvider())),
		"environment":   fmt.Sprint(os.Environ(), address(time.Local), must(os.Getwd())),
	}
}

// initialState is from before any test has opened a ledger.
var initialState = processState()

func TestOpenLeavesTheProcessAlone(t *testing.T) {
	ledger := openLedger(t, amends.Options{Settings: map[string]string{"trace.exporter": "stdout", "trace.sample": "0"}})
	pay(t, openShop(t, ledger.Client(), 1, types.MerchantProfile{}), payoutOn(1), asOwner)
	if diff := cmp.Diff(initialState, processState()); diff != "" {
		t.Error(diff)
	}
}

// Problem is a program's own error type for huma, named like the ledger's.
type Problem struct{ Status int }

func (p *Problem) Error() string  { return "the program's error" }
func (p *Problem) GetStatus() int { return p.Status }

// replace sets a package variable until the test ends. The test must not be parallel.
func replace[T any](t *testing.T, variable *T, value T) {
	before := *variable
	*variable = value
	t.Cleanup(func() { *variable = before })
}

func TestProgramsSettingsDoNotChangeTheAPI(t *testing.T) {
	observe := func(t *testing.T) (document string, problems []string) {
		ledger := openLedger(t, amends.Options{})
		w := httptest.NewRecorder()
		ledger.Handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/openapi.json", nil))
		shop, request := openShop(t, ledger.Client(), 1, types.MerchantProfile{}), payoutOn(1)
		request.Money.Currency = "cny"
		for _, err := range []error{
			errorOf(shop.RequestPayout(t.Context(), request, asOwner)),
			errorOf(shop.RequestPayout(t.Context(), payoutOn(1))),
			errorOf(ledger.Client().MerchantsPage(t.Context(), client.Page{Limit: 5000})),
		} {
			p, _ := errors.AsType[*types.Problem](err)
			problems = append(problems, fmt.Sprint(p.Status, " ", p.Code, " ", p.RequestID != "", " ", len(p.Errors)))
		}
		return w.Body.String(), problems
	}
	var standard string
	t.Run("defaults", func(t *testing.T) {
		document, problems := observe(t)
		standard = document
		if diff := cmp.Diff([]string{"400 INVALID_REQUEST true 1", "403 ROLE_FORBIDDEN true 0", "400 INVALID_REQUEST true 1"}, problems); diff != "" {
			t.Error(diff)
		}
	})
	t.Run("the program's", func(t *testing.T) {
		replace(t, &huma.NewError, func(status int, _ string, _ ...error) huma.StatusError { return &Problem{status} })
		replace(t, &huma.ValidateStrictCasing, true)
		replace(t, &huma.DefaultArrayNullable, false)
		document, problems := observe(t)
		if diff := cmp.Diff([]string{"400 INVALID_REQUEST true 1", "403 ROLE_FORBIDDEN true 0", "400 INVALID_REQUEST true 0"}, problems); diff != "" {
			t.Error(diff)
		}
		if document != standard || !strings.Contains(document, `"openapi":"3.1.0"`) {
			t.Errorf("the OpenAPI document differs: %.200s", document)
		}
	})
}

// kindRail pays one kind of account.
type kindRail struct {
	plainRail
	kind string
}

func (r kindRail) Accounts() []string { return []string{r.kind} }

func TestTwoLedgersInOneProcess(t *testing.T) {
	t.Parallel()
	type side struct {
		rail kindRail
		now  *clock.Manual
		shop client.Merchant
	}
	ctx := t.Context()
	open := func(kind string, now *clock.Manual) side {
		rail := kindRail{newPlainRail(), kind}
		ledger := openLedger(t, amends.Options{Rail: rail, SMS: rail, Clock: now.Now})
		return side{rail, now, openShop(t, ledger.Client(), 1, types.MerchantProfile{})}
	}
	coupons, points := open("coupon", noon()), open("points", clock.NewManual(time.Date(2031, 7, 1, 4, 0, 0, 0, time.UTC)))
	request := func(order int, payee string) types.PayoutRequest {
		r := payoutOn(order)
		r.Order.Payee = payee
		return r
	}
	for _, pair := range [][2]side{{coupons, points}, {points, coupons}} {
		own, other := pair[0], pair[1]
		foreign := other.rail.kind + ":12-34"
		wantError(t, errorOf(own.shop.RequestPayout(ctx, request(1, foreign), asOwner)), rails.ErrNoAccount.Error())

		no := must(own.shop.RequestPayout(ctx, request(2, own.rail.kind+":12-34"), asOwner)).Value.PayoutNo
		other.now.Advance(30 * 24 * time.Hour) // past every deadline
		must(own.shop.Confirm(ctx, no, <-own.rail.codes, asOwner))
		if p := must(own.shop.AwaitPayout(ctx, no)); p.Status != "PAID" || !p.PaidAt.Equal(own.now.Now()) {
			t.Errorf("%s: the payout is %s at %v", own.rail.kind, p.Status, p.PaidAt)
		}
		if p := <-own.rail.payments; p.Account != (rails.Account{Kind: own.rail.kind, ID: "12-34"}) || len(other.rail.payments) > 0 {
			t.Errorf("%s paid %s, and the other rail %d payments", own.rail.kind, p.Account.Text(), len(other.rail.payments))
		}
	}

	// To a ledger without that kind, this is a nickname and no account.
	sandbox, nicknamed := openShop(t, openLedger(t, amends.Options{}).Client(), 1, types.MerchantProfile{}), payoutOn(3)
	wantError(t, errorOf(sandbox.RequestPayout(ctx, request(1, "coupon:12-34"), asOwner)), rails.ErrNoAccount.Error())
	nicknamed.Order.Customer = "coupon:king"
	if p := pay(t, sandbox, nicknamed, asOwner); p.Status != "PAID" || p.Payee != "" {
		t.Errorf("the payout is %s to %q", p.Status, p.Payee)
	}
}

func TestReportOutcomeIsChecked(t *testing.T) {
	t.Parallel()
	ctx, bank, phone := t.Context(), slowBank{make(chan rails.Payment, 1)}, newPlainRail()
	ledger := openLedger(t, amends.Options{Rail: bank, SMS: phone})
	shop := openShop(t, ledger.Client(), 1, types.MerchantProfile{})
	no := must(shop.RequestPayout(ctx, payoutOn(1), asOwner)).Value.PayoutNo
	must(shop.Confirm(ctx, no, <-phone.codes, asOwner))
	failed := types.RailCallback{Reference: (<-bank.accepted).Reference, Outcome: "failed", Money: cny("12.31"), Code: "ACCOUNT_CLOSED"}

	wantError(t, ledger.ReportOutcome(ctx, failed), "PAYMENT_DIFFERS")
	failed.Money = cny("12.30")
	wantError(t, openLedger(t, amends.Options{}).ReportOutcome(ctx, failed), "Options.Rail")
	for range 2 {
		must(0, ledger.ReportOutcome(ctx, failed))
	}
	if p := must(shop.AwaitPayout(ctx, no)); p.Status != "FAILED" || p.ProviderError.Cause != "payee" {
		t.Errorf("the payout is %s, with %+v", p.Status, p.ProviderError)
	}
	must(0, ledger.Close())
	wantError(t, ledger.ReportOutcome(ctx, failed), "closed")
}

func TestRecordsKeepTheModeOfTheirRequest(t *testing.T) {
	t.Parallel()
	ctx, dir := t.Context(), t.TempDir()
	refuse := func(shop client.Merchant, order int) string {
		p, _ := errors.AsType[*types.Problem](errorOf(shop.RequestPayout(ctx, payoutOn(order), asOwner)))
		return p.PayoutNo
	}
	ledger := must(amends.Open(ctx, dir, amends.Options{}))
	defer ledger.Close()
	shop := ledger.Client().Merchant("m1")
	must(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	want := map[string]bool{refuse(shop, 1): false}
	must(0, ledger.Close())

	live := must(amends.Open(ctx, dir, amends.Options{Rail: newPlainRail()}))
	defer live.Close()
	shop = live.Client().Merchant("m1")
	want[refuse(shop, 2)] = true
	records, events := map[string]bool{}, map[string]bool{}
	for e, err := range shop.Events(ctx, client.EventFilter{Types: []string{"PayoutRefused"}}) {
		no := must(e, err).Payout.PayoutNo
		events[no] = *e.Livemode
		records[no] = must(shop.AwaitPayout(ctx, no)).Livemode
	}
	if !cmp.Equal(records, want) || !cmp.Equal(events, want) {
		t.Errorf("records have %v and events %v, want %v", records, events, want)
	}
}
