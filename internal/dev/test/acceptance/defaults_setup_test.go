//go:build long

package acceptance

import (
	"crypto/rand"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/rails"
)

var byLan = client.As("agent/lan")

// defaultsShop is set up and judged through the Go client, whichever entrance is under test.
type defaultsShop struct {
	*liveShop
	way    shortestWay
	ledger *amends.Ledger  // nil unless the test embeds it
	tabs   map[string]*tab // of the console's users

	withoutSMS bool     // it goes live without an SMS provider
	stored     []string // see record
}

func newDefaultsShop(t *testing.T, entrance func(*defaultsShop) shortestWay) *defaultsShop {
	s := &defaultsShop{liveShop: newLiveShop(t), tabs: map[string]*tab{}}
	s.way, s.env = entrance(s), nil
	s.configure("")
	return s
}

// configure writes the node's settings, which amends serve and amends.Open both read.
func (s *defaultsShop) configure(more string) {
	s.must(os.MkdirAll(s.home, 0o700))
	s.write("home/amends.yaml", []byte("webhooks: {networks: 127.0.0.1}\n"+more))
}

// begin runs the ledger as its entrance has it.
func (s *defaultsShop) begin() {
	if _, embeds := s.way.(inProgram); !embeds {
		s.start()
		return
	}
	s.must(s.open(nil))
	issued, err := s.platform.IssueToken(s.t.Context(), types.AccessTokenIssue{Role: "platform", Account: "desk"})
	s.must(err)
	s.token = issued.Token
}

func (s *defaultsShop) open(rail rails.Rail) error {
	ledger, err := amends.Open(s.t.Context(), s.home, amends.Options{Rail: rail})
	if err != nil {
		return err
	}
	site := httptest.NewServer(ledger.Handler())
	s.t.Cleanup(func() { s.must(ledger.Close()) })
	s.t.Cleanup(site.Close)
	s.ledger, s.service = ledger, &service{url: site.URL}
	s.platform, s.merchant = ledger.Client(), ledger.Client().Merchant("shop")
	return nil
}

// beginLive starts a live ledger with one funded shop.
func (s *defaultsShop) beginLive(railFlags ...string) {
	s.must(s.open(nil))
	s.register()
	s.must(s.ledger.Close())
	s.addProviders(railFlags...)
	s.begin()
	s.equip(s.merchant)
}

// beginLiveEmpty starts a live ledger without a shop.
func (s *defaultsShop) beginLiveEmpty() {
	s.must(s.open(nil))
	s.must(s.ledger.Close())
	s.addProviders()
	s.begin()
}

// equip gives an open shop its money, and the agent lan.
func (s *defaultsShop) equip(m client.Merchant) {
	ctx := s.t.Context()
	s.ok(m.Credit(ctx, types.Movement{Money: inYuan("9000.00"), Reference: "bank-1"}))
	s.ok(m.AddAgent(ctx, types.Operator{ID: "lan", Phone: "13900139000"}, byOwner))
	s.ok(m.GrantPermissions(ctx, "lan", []string{"view", "initiate", "export"}, byOwner))
	s.ok(m.SetQuota(ctx, "lan", types.QuotaPut{PerPayout: new(inYuan("50.00"))}, byOwner))
}

func (s *defaultsShop) addOtherShop() client.Merchant {
	s.must(inGo{s}.register("other", ""))
	other := s.platform.Merchant("other")
	s.ok(other.OpenService(s.t.Context(), "1.1", byOwner))
	return other
}

// session logs a new administrator in.
func (s *defaultsShop) session() string {
	name := "admin-" + strings.ToLower(rand.Text())
	code := s.api(s.token, "POST /v1/members", "", object{"role": "platform", "account": name}).Code
	return s.api("", "POST /v1/invitations:accept", "", object{"code": code, "name": name, "password": password}).Token
}

// stageProviders saves the providers of a sandbox, and returns the session that may take it live.
func (s *defaultsShop) stageProviders() string {
	s.stagingAdministrator()
	return s.api("", "POST /v1/sessions", "", object{"name": "boss", "password": password}).Token
}

func (s *defaultsShop) stagingAdministrator() *tab {
	if !s.withoutSMS {
		return s.invitedAdministrator()
	}
	code := s.api(s.token, "POST /v1/members", "", object{"role": "platform", "account": "admin"}).Code
	boss := newTab(s.t, s.service.url+"/console/join?code="+code).do("", "name", "boss", "password", password)
	return boss.open("/console/platform/connections/http?new=1").do("save", "set.address", s.bank, "set.token", exampleBankToken, "password", password)
}

func (s *defaultsShop) addSMSProvider() {
	if !s.withoutSMS {
		s.run("sms", "add", "webhook", "--set", "address="+s.receiver, "--set", "secret=file:"+s.dir+"/"+s.write("sms.secret", []byte(gatewaySecret)))
	}
}

func (s *defaultsShop) bankSettings() map[string]string {
	return map[string]string{"address": s.bank, "token": exampleBankToken}
}

func orderFile(no string) string {
	return "order_no,customer,total,currency\n" + no + ",buyer,80.00,CNY\n"
}

func errorOf[T any](_ T, err error) error { return err }

// payoutsIn returns the order's payouts in a status.
func (s *defaultsShop) payoutsIn(m client.Merchant, order, status string) []types.Payout {
	page, err := m.PayoutsPage(s.t.Context(), client.PayoutFilter{OrderNo: order, Statuses: []string{status}}, client.Page{})
	s.must(err)
	return page.Payouts
}

// authorize enters every code that the order's payouts wait for, and returns those payouts.
func (s *defaultsShop) authorize(m client.Merchant, order string) (numbers []string) {
	for _, p := range s.payoutsIn(m, order, "AWAITING_SMS") {
		s.ok(m.Confirm(s.t.Context(), p.PayoutNo, s.code("", p.PayoutNo), byLan))
		numbers = append(numbers, p.PayoutNo)
	}
	return numbers
}

// wantPayments lets the bank pay all that it can of an order, and then counts the payments in its book.
func (s *defaultsShop) wantPayments(m client.Merchant, order string, want int) {
	s.t.Helper()
	for _, no := range s.authorize(m, order) {
		s.ok(m.AwaitPayout(s.t.Context(), no))
	}
	if got := s.bankPayments(); got != want {
		s.t.Errorf("after the order %s, the bank has made %d payments, want %d", order, got, want)
	}
}

// wantCause checks that an entrance has refused, and named one of the causes.
func (s *defaultsShop) wantCause(refusal error, causes ...string) {
	s.t.Helper()
	for _, cause := range causes {
		if refusal != nil && strings.Contains(refusal.Error(), cause) {
			return
		}
	}
	s.t.Errorf("got %v, want a refusal with one of %q", refusal, causes)
}

func (s *defaultsShop) profileOf(merchant string) (types.MerchantProfile, error) {
	m, err := s.platform.Merchant(merchant).Get(s.t.Context())
	return m.Profile, err
}

func (s *defaultsShop) isLive() bool {
	sandbox, err := s.platform.Sandbox(s.t.Context())
	s.must(err)
	return sandbox.Payouts == types.SandboxNone
}
