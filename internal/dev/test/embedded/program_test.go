package embedded_test

import (
	"context"
	"errors"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/rails"
)

// noon stands at 12:00 in Shanghai.
func noon() *clock.Manual { return clock.NewManual(time.Date(2026, 3, 2, 4, 0, 0, 0, time.UTC)) }

// addAmy adds an agent who may make one payout a day.
func addAmy(t *testing.T, shop client.Merchant) client.Option {
	must(shop.AddAgent(t.Context(), types.Operator{ID: "amy", Phone: "13900139000"}, asOwner))
	must(shop.GrantPermissions(t.Context(), "amy", []string{"view", "initiate", "export"}, asOwner))
	must(shop.SetQuota(t.Context(), "amy", types.QuotaPut{DailyCount: 1}, asOwner))
	return client.As("agent/amy")
}

func TestOwnClock(t *testing.T) {
	t.Parallel()
	ctx, now := t.Context(), noon()
	shop := openShop(t, openLedger(t, amends.Options{Clock: now.Now}).Client(), 1, types.MerchantProfile{})
	amy := addAmy(t, shop)
	for i, jump := range []time.Duration{0, 12 * time.Hour, 20 * 365 * 24 * time.Hour} {
		at := now.Advance(jump)
		if p := pay(t, shop, payoutOn(i), amy); p.Status != "PAID" || !p.PaidAt.Equal(at) {
			t.Fatalf("at %v the payout is %s at %v", at, p.Status, p.PaidAt)
		}
		if over := must(shop.CheckPayout(ctx, payoutOn(9), amy)); over.Status != "AWAITING_APPROVAL" {
			t.Errorf("the day's second payout would be %s", over.Status)
		}
	}
}

func TestEventsAndErrorsStandAlone(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	shop := openShop(t, openLedger(t, amends.Options{Clock: noon().Now}).Client(), 1, types.MerchantProfile{})
	want := types.EventPayout{
		PayoutNo: pay(t, shop, payoutOn(7), asOwner).PayoutNo, Merchant: "m1", OrderNo: "order-7", External: "ticket-of-order-7", Entry: "api",
		Money: cny("12.30"), Reason: "shipping", Requester: "owner/boss", BookingDay: "2026-03-02", NetAmount: "12.30", Standing: "paid",
	}
	want.PromiseNo = want.PayoutNo
	got := map[string]*types.EventPayout{}
	for e, err := range shop.Events(ctx, client.EventFilter{}) {
		got[must(e, err).Type] = e.Payout
	}
	if paid := got["PayoutPaid"]; paid == nil || *paid != want || got["WalletCredited"] != nil {
		t.Errorf("got %+v and %+v, want %+v and none", paid, got["WalletCredited"], want)
	}
	for e, err := range shop.Changes(ctx, client.EventFilter{}) {
		if must(e, err).Payout != nil {
			t.Errorf("a notification has %+v", e.Payout)
		}
	}

	request := payoutOn(8)
	request.Money = types.Money{Amount: "1,5", Currency: "cny"}
	wantError(t, errorOf(shop.RequestPayout(ctx, request, asOwner)), "body.money.amount: ", "body.money.currency: ")
	wantError(t, errorOf(shop.OpenService(ctx, "1.1")), "Amends-Actor: owner")
	request.Money, request.Order.State = cny("81.00"), "refunded"
	_, err := shop.RequestPayout(ctx, request, asOwner)
	p, _ := errors.AsType[*types.Problem](err)
	wantError(t, err, p.PayoutNo, p.RequestID, p.Hint, p.Failures[1].Rule, p.Failures[1].What, p.Failures[1].Why, p.Failures[1].Try)
}

// plainRail has only the methods of rails.Rail.
type plainRail struct {
	*provider
	payments chan rails.Payment
}

func (r plainRail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	r.payments <- p
	return r.provider.Pay(ctx, p)
}

type emailRail struct{ plainRail }

func (emailRail) Accounts() []string { return []string{"email", "member"} }

func newPlainRail() plainRail {
	return plainRail{&provider{name: "own", codes: make(chan string, 8)}, make(chan rails.Payment, 8)}
}

func TestOwnRailGetsAccountAndOrder(t *testing.T) {
	t.Parallel()
	for _, account := range []rails.Account{
		{Kind: "alipay", ID: "bea@example.com", Name: "Bea Li"}, {Kind: "email", ID: "Bea@example.com"}, {Kind: "member", ID: "12-34"},
	} {
		ctx, own := t.Context(), newPlainRail()
		o := amends.Options{Rail: own, SMS: own, Settings: map[string]string{"claims.url": "https://claims.example"}}
		declares := account.Kind != rails.KindAlipay
		if declares {
			o.Rail = emailRail{own}
		}
		shop, request := openShop(t, openLedger(t, o).Client(), 1, types.MerchantProfile{}), payoutOn(7)
		if declares {
			for _, request.Order.Payee = range []string{"", "alipay:bea@example.com"} {
				wantError(t, errorOf(shop.RequestPayout(ctx, request, asOwner)), "body.payee", "email")
			}
		}
		request.Order.Payee = account.Text()
		no := must(shop.RequestPayout(ctx, request, asOwner)).Value.PayoutNo
		must(shop.Confirm(ctx, no, <-own.codes, asOwner))
		if record := must(shop.AwaitPayout(ctx, no)); record.Status != "PAID" || strings.Contains(record.Payee, account.ID) {
			t.Fatalf("the payout is %s to %s", record.Status, record.Payee)
		}
		if p := <-own.payments; p.Account != account || p.OrderNo != "order-7" {
			t.Errorf("the rail got %s for %q, want %s", p.Account.Text(), p.OrderNo, account.Text())
		}
	}
	if a, b := must(rails.ParseAccount("email:Bea@example.com")), must(rails.ParseAccount("email:bea@example.com")); a.Identity() != b.Identity() {
		t.Error("a capital letter evades the limits of an account")
	}
}

func TestPanelStepFetchesTheOrderOnce(t *testing.T) {
	t.Parallel()
	const desk = "https://desk.example"
	var fetches atomic.Int64
	own := newPlainRail()
	ledger := openLedger(t, amends.Options{
		Rail: emailRail{own}, SMS: own, Settings: map[string]string{"panel.origins": desk}, Clock: noon().Now,
		Orders: func(context.Context, string, string) (*types.OrderFacts, error) {
			fetches.Add(1)
			return &types.OrderFacts{State: "completed", Customer: "bea", Payee: "email:bea@example.com", Total: cny("80.00")}, nil
		},
	})
	shop := openShop(t, ledger.Client(), 1, types.MerchantProfile{})
	_, link, _ := strings.Cut(must(shop.CreatePanelLink(t.Context(), types.PanelLinkRequest{OrderNo: "o1", Origin: desk}, addAmy(t, shop))).URL, "#")
	path, form := "/console/pay", url.Values{"amount": {"12.30"}, "reason": {"shipping"}}
	step := func(method, action string, want int64) {
		t.Helper()
		form.Set("do", action)
		w, r := httptest.NewRecorder(), httptest.NewRequest(method, path, strings.NewReader(form.Encode()))
		r.Header.Set("Amends-Panel", link+"."+strings.Repeat("1", 32))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		ledger.Handler().ServeHTTP(w, r)
		if got := fetches.Swap(0); got != want || w.Code >= http.StatusBadRequest || strings.Contains(w.Body.String(), "kind.email") {
			t.Fatalf("%s %s %s: %d fetches, want %d; status %d: %s", method, path, action, got, want, w.Code, w.Body)
		}
		for _, field := range regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(w.Body.String(), -1) {
			form.Set(field[1], html.UnescapeString(field[2]))
		}
		if to := w.Header().Get("Location"); to != "" {
			path = to
		}
	}
	step(http.MethodGet, "", 1)
	step(http.MethodPost, "check", 1)
	step(http.MethodPost, "ask", 1)
	step(http.MethodGet, "", 1) // the page says what the code would do now
	form.Set("code", <-own.codes)
	step(http.MethodPost, "confirm", 1)
	if p := <-own.payments; p.OrderNo != "o1" {
		t.Errorf("paid on %q", p.OrderNo)
	}
}
