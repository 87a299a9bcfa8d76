//go:build long

package acceptance

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/bank"
	"github.com/amends-ledger/amends/sms/webhook"
)

const exampleBankToken = "a-token-of-the-example-bank"

var (
	gatewaySecret = "whsec_" + strings.Repeat("abcd", 8)
	byOwner       = client.As("owner")
)

// liveShop is a merchant "shop" with the example bank and an SMS gateway, before it is set up.
type liveShop struct {
	*trialShop
	bank     string
	platform *client.Client
	merchant client.Merchant // as the platform
}

func newLiveShop(t *testing.T) *liveShop {
	s := &liveShop{trialShop: &trialShop{
		claimShop: &claimShop{installation: install(t)}, live: true, codes: map[string]string{}, delivered: map[string]bus.CloudEvent{},
	}}
	gateway := httptest.NewServer(http.HandlerFunc(s.receive))
	t.Cleanup(gateway.Close)
	s.env = []string{"AMENDS_WEBHOOKS_NETWORKS=127.0.0.1", "AMENDS_PANEL_ORIGINS=" + trialOrigin}
	s.write("bank.token", []byte(exampleBankToken))
	s.receiver, s.bank = gateway.URL, "http://"+s.startBank()
	return s
}

func (s *liveShop) ok(_ any, err error) {
	s.t.Helper()
	s.must(err)
}

func (s *liveShop) start() {
	s.service = s.serve("--nats", "off")
	s.token = (&shop{installation: s.installation}).token("platform", "desk")
	s.platform = s.clientOf(s.token)
	s.merchant = s.platform.Merchant("shop")
}

func (s *liveShop) clientOf(token string) *client.Client {
	api, err := client.New(s.service.url, client.Options{Tokens: client.Token(token)})
	s.must(err)
	return api
}

func (s *liveShop) bankRail() rails.Rail {
	rail, err := bank.New(bank.Options{Address: s.bank, Token: exampleBankToken, Client: http.DefaultClient})
	s.must(err)
	return rail
}

func (s *liveShop) railsAdd(flags ...string) []string {
	return append([]string{"rails", "add", "http", "--set", "address=" + s.bank, "--set", "token=file:" + s.dir + "/bank.token"}, flags...)
}

func (s *liveShop) addProviders(railFlags ...string) {
	s.run(s.railsAdd(railFlags...)...)
	s.run("sms", "add", "webhook", "--set", "address="+s.receiver, "--set", "secret=file:"+s.dir+"/"+s.write("sms.secret", []byte(gatewaySecret)))
}

// administrator joins by a link, and connects the providers in the console.
func (s *liveShop) administrator(link string) *tab {
	boss := newTab(s.t, link).do("", "name", "boss", "password", password)
	boss.open("/console/platform/connections/http?new=1").do("save", "set.address", s.bank, "set.token", exampleBankToken, "password", password)
	return boss.open("/console/platform/connections/webhook").do("save", "set.address", s.receiver, "set.secret", gatewaySecret, "phone", "13800138000", "password", password)
}

func (s *liveShop) invitedAdministrator() *tab {
	return s.administrator(s.service.url + "/console/join?code=" + s.api(s.token, "POST /v1/members", "", object{"role": "platform", "account": "admin"}).Code)
}

func (s *liveShop) setUpInConsole() (boss *tab) {
	s.start()
	boss = s.administrator(s.service.url + s.service.setUpPath())
	boss.open("/console/setup").do("start", "name", "Lantern Tea", "phone", "13800138000", "payee_source", "order", "read", "yes", "samples", "yes")
	return boss.open("/console/platform/live").do("go_live", "password", password)
}

func (s *liveShop) register() {
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
	s.ok(s.merchant.Put(s.t.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "owner", Phone: "13800138000"}}))
	s.ok(s.merchant.OpenService(s.t.Context(), "1.1", byOwner))
}

func (s *liveShop) addAgent(id, phone string) {
	ctx := s.t.Context()
	s.ok(s.merchant.AddAgent(ctx, types.Operator{ID: id, Phone: phone}, byOwner))
	s.ok(s.merchant.GrantPermissions(ctx, id, []string{"view", "initiate", "export"}, byOwner))
	s.ok(s.merchant.SetQuota(ctx, id, types.QuotaPut{PerPayout: new(inYuan("50.00"))}, byOwner))
}

// importHistory imports two payouts by the agent Lan, which total all 80.00 of the order "past".
func (s *liveShop) importHistory() {
	day := time.Now().AddDate(0, 0, -20).Format(time.DateOnly)
	s.write("orders.csv", []byte("no,customer,total,at\npast,buyer-past,80.00,"+day+"\n"))
	s.write("payouts.csv", fmt.Appendf(nil, "id,at,no,amount,reason\n1,%s,past,50.00,shipping\n2,%[1]s,past,30.00,quality\n", day))
	s.run("backfill", s.write("plan.yaml", []byte(`orders: {file: orders.csv, id: no, placed_at: at, customer: customer, total: total}
payouts: {file: payouts.csv, id: id, requested_at: at, order: no, amount: amount, currency: {value: CNY}, reason: reason}
merchant: {id: shop}
agent: {id: lan}
timezone: Asia/Shanghai
policy: {sms_exempt_max: "20.00"}
wallet: {initial: "500.00"}
`)))
}

func (s *liveShop) wantTasks(want ...string) {
	s.t.Helper()
	tasks, err := s.merchant.Tasks(s.t.Context(), byOwner)
	s.must(err)
	var kinds []string
	for _, task := range tasks.Tasks {
		kinds = append(kinds, task.Kind)
	}
	if diff := cmp.Diff(want, kinds); diff != "" {
		s.t.Errorf("To do (-want +got):\n%s", diff)
	}
}

func inYuan(amount string) types.Money { return types.Money{Amount: amount, Currency: "CNY"} }

func (s *liveShop) putOrder(no, state, total string) {
	s.t.Helper()
	facts := types.OrderFacts{State: state, Customer: "buyer-" + no, Total: inYuan(total), Payee: "bank:6222021200079197, Lin Yu"}
	s.must(s.merchant.PutOrder(s.t.Context(), no, facts))
}

// outcome requests a payout as the owner, and returns the refusal's code or the status at which it rests.
func (s *liveShop) outcome(order, amount string) string {
	s.t.Helper()
	ctx := s.t.Context()
	receipt, err := s.merchant.RequestPayout(ctx, types.PayoutRequest{OrderNo: order, Money: inYuan(amount), Reason: "activity"}, byOwner)
	if refusal, refused := errors.AsType[*types.Problem](err); refused {
		return refusal.Code
	}
	no := receipt.Value.PayoutNo
	if err == nil && receipt.Value.Status == "AWAITING_SMS" {
		receipt, err = s.merchant.Confirm(ctx, no, s.code("", no), byOwner)
	}
	s.must(err)
	if receipt.Value.Status == "AWAITING_APPROVAL" {
		return receipt.Value.Status
	}
	payout, err := s.merchant.AwaitPayout(ctx, no)
	s.must(err)
	return payout.Status
}

var waysToGoLive = map[string]func(*liveShop){
	"console": func(s *liveShop) { s.setUpInConsole() },
	"CLI": func(s *liveShop) {
		s.run("merchant", "register", "shop", "--phone", "13800138000")
		s.run("service", "open", "--agreement", "1.1")
		s.addProviders()
		s.start()
	},
	"HTTP": func(s *liveShop) {
		s.start()
		s.register()
		s.ok(s.merchant.Credit(s.t.Context(), types.Movement{Money: inYuan("900.00"), Reference: "test"}))
		s.invitedAdministrator()
		session := s.api("", "POST /v1/sessions", "", object{"name": "boss", "password": password}).Token
		s.api(session, "POST /v1/connections:go-live", "", object{"password": password})
	},
	"amends.Open": func(s *liveShop) {
		sender, err := webhook.New(webhook.Options{Address: s.receiver, Secret: gatewaySecret, Client: http.DefaultClient})
		s.must(err)
		ledger, err := amends.Open(s.t.Context(), s.home, amends.Options{Rail: s.bankRail(), SMS: sender})
		s.must(err)
		s.t.Cleanup(func() { s.must(ledger.Close()) })
		s.merchant = ledger.Client().Merchant("shop")
		s.register()
	},
}

func TestEveryLiveShopHasItsLimits(t *testing.T) {
	t.Parallel()
	for name, goLive := range waysToGoLive {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newLiveShop(t)
			goLive(s)
			s.putOrder("cancelled", "cancelled", "80.00")
			s.putOrder("large", "completed", "5000.00")
			s.putOrder("usual", "completed", "80.00")
			got := []string{s.outcome("usual", "5.00")}
			s.ok(s.merchant.Credit(t.Context(), types.Movement{Money: inYuan("3000.00"), Reference: "bank-1"}))
			got = append(got, s.outcome("cancelled", "5.00"), s.outcome("large", "200.01"), s.outcome("usual", "5.00"))
			if want := []string{"INSUFFICIENT_BALANCE", "ORDER_STATE_FORBIDDEN", "AWAITING_APPROVAL", "PAID"}; !slices.Equal(got, want) {
				t.Errorf("unfunded, on a cancelled order, above the maximum, and as usual: %v, want %v", got, want)
			}
			if n := s.bankPayments(); n != 1 {
				t.Errorf("the bank made %d payments, want 1", n)
			}
		})
	}
}

// waysToAddARail are those beside the shortest, which TestEveryDefaultAtEveryEntrance takes. They try to take a
// stopped sandbox live in place, and return what they were told.
var waysToAddARail = map[string]func(*liveShop) string{
	"rails add beside a service": func(s *liveShop) string {
		s.start()
		defer s.service.stop()
		return s.tryRailsAdd()
	},
	"a rail's file": func(s *liveShop) string {
		s.must(os.MkdirAll(filepath.Join(s.home, "rails"), 0o700))
		s.write("home/rails/http.yaml", []byte("kind: http\naddress: "+s.bank+"\ntoken: file:"+s.dir+"/bank.token\n"))
		s.start()
		defer s.service.stop()
		s.putOrder("new", "completed", "80.00")
		_, err := s.merchant.RequestPayout(s.t.Context(), types.PayoutRequest{OrderNo: "new", Money: inYuan("5.00"), Reason: "activity"}, byOwner)
		return fmt.Sprint(err)
	},
}

func (s *liveShop) tryRailsAdd() string {
	out, err := s.command(s.waiting(), s.railsAdd()...).CombinedOutput()
	if err == nil {
		s.t.Error("the rail was added")
	}
	return string(out)
}

func (s *liveShop) wantRefused(told, cause string) {
	s.t.Helper()
	if !strings.Contains(told, cause) {
		s.t.Errorf("got %q, want %q", told, cause)
	}
	if events := string(s.run("events", "ls", "-o", "jsonl")); strings.Contains(events, "RailWentLive") {
		s.t.Error("the ledger is live")
	}
}

func TestSandboxMoneyNeverGoesLive(t *testing.T) {
	t.Parallel()
	for cause, prepare := range map[string]func(*liveShop){
		"new data directory": (*liveShop).importHistory,
		"topped up with CNY 500.00": func(s *liveShop) {
			s.run("merchant", "register", "shop", "--phone", "13800138000")
			s.run("service", "open", "--agreement", "1.1")
			s.run("wallet", "credit", "500.00", "--reference", "test")
		},
	} {
		for name, add := range waysToAddARail {
			t.Run(cause+", "+name, func(t *testing.T) {
				t.Parallel()
				s := newLiveShop(t)
				prepare(s)
				s.wantRefused(add(s), cause)
			})
		}
	}
}
