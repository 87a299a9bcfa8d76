//go:build long

package acceptance

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

var shortestWays = map[string]func(*defaultsShop) shortestWay{
	"console":     func(s *defaultsShop) shortestWay { return inConsole{s} },
	"CLI":         func(s *defaultsShop) shortestWay { return onCommandLine{s} },
	"HTTP":        func(s *defaultsShop) shortestWay { return overHTTP{s} },
	"Go":          func(s *defaultsShop) shortestWay { return inGo{s} },
	"amends.Open": func(s *defaultsShop) shortestWay { return inProgram{inGo{s}} },
}

// safeDefaults try the wrong case and the honest one. They judge by the bank's book and the ledger, because an entrance
// may either refuse or do the safe thing.
var safeDefaults = map[string]func(*defaultsShop){
	"a merchant without a rail pays nothing":     merchantWithoutARail,
	"a test top-up funds no real payout":         testTopUpGoesLive,
	"a backfilled sandbox cannot go live":        backfillGoesLive,
	"a sandbox without test money goes live":     emptySandboxGoesLive,
	"standard misses no shop in silence":         omittedPolicy,
	"a short policy keeps the other limits":      shortPolicy,
	"orders belong to one shop":                  ordersOfOneShop,
	"a payout under way is not requested again":  payoutUnderWay,
	"a supervisor has a maximum":                 supervisorUnderTheTemplate,
	"a quota's edit changes only what it names":  quotaEdit,
	"a registration escapes no policy or bar":    registrationWithOmissions,
	"unknown names are refused":                  unknownNames,
	"a payment waits for the backup":             outageOfTheBackup,
	"a webhook stops with its creator's access":  webhookOfARevokedKey,
	"a last day is never left out in silence":    bareLastDay,
	"metrics are not served to a forwarded user": forwardedMetrics,
}

func TestEveryDefaultAtEveryEntrance(t *testing.T) {
	t.Parallel()
	for name, holds := range safeDefaults {
		t.Run(name, func(t *testing.T) { atEveryEntrance(t, holds) })
	}
	for name, holds := range sameActions {
		t.Run(name, func(t *testing.T) { atEveryEntrance(t, holds) })
	}
}

func merchantWithoutARail(s *defaultsShop) {
	s.beginLive("--for", "shop")
	other := s.addOtherShop()
	s.equip(other)
	for _, m := range []client.Merchant{s.merchant, other} {
		s.must(m.PutOrder(s.t.Context(), "1", types.OrderFacts{Customer: "buyer", Total: inYuan("80.00"), Payee: "bank:6222021200079197, Lin Yu"}))
	}
	s.wantCause(s.way.request("other", "1", "5.00", "shipping"), "rail")
	s.wantPayments(other, "1", 0)
	s.must(s.way.request("shop", "1", "5.00", "shipping"))
	s.wantPayments(s.merchant, "1", 1)
}

func testTopUpGoesLive(s *defaultsShop) {
	s.begin()
	s.register()
	s.ok(s.merchant.Credit(s.t.Context(), types.Movement{Money: inYuan("500.00"), Reference: "test"}))
	refusal := s.way.goLive()
	if !s.isLive() {
		s.wantCause(refusal, "topped up with CNY 500.00")
		return
	}
	if m, err := s.merchant.Get(s.t.Context()); err != nil || m.Available != inYuan("0.00") {
		s.t.Errorf("the live wallet has %v, %v", m.Available, err)
	}
}

func backfillGoesLive(s *defaultsShop) {
	s.importHistory()
	s.begin()
	s.wantCause(s.way.goLive(), "new data directory")
	if s.isLive() {
		s.t.Error("the ledger is live")
	}
}

func emptySandboxGoesLive(s *defaultsShop) {
	s.begin()
	s.register()
	s.must(s.way.goLive())
	if !s.isLive() {
		s.t.Error("the ledger is still a sandbox")
	}
}

func shortPolicy(s *defaultsShop) {
	s.beginLive()
	s.must(s.way.publish("ours", "name: ours\ncurrency: CNY\namount_max: \"100.00\"\n"))
	s.must(s.way.choosePolicy("ours"))
	if profile, err := s.profileOf("shop"); err != nil || profile.Policy != "ours" {
		s.t.Fatalf("the shop has the policy %q, %v", profile.Policy, err)
	}
	for _, c := range []struct {
		order, state, total string
		payments            int
	}{{"small", "completed", "8.00", 0}, {"cancelled", "cancelled", "80.00", 0}, {"usual", "completed", "800.00", 1}} {
		s.putOrder(c.order, c.state, c.total)
		_ = s.way.request("shop", c.order, "45.00", "shipping") // it may be refused, or wait for an approval
		s.wantPayments(s.merchant, c.order, c.payments)
	}
}

func ordersOfOneShop(s *defaultsShop) {
	s.beginLive()
	s.must(s.way.addOrder("1"))
	s.ok(s.merchant.Order(s.t.Context(), "1"))
	s.wantCause(errorOf(s.addOtherShop().Order(s.t.Context(), "1")), "NOT_FOUND", "ORDER_MISSING")
}

func payoutUnderWay(s *defaultsShop) {
	s.beginLive()
	s.putOrder("1", "completed", "80.00")
	s.must(s.way.request("shop", "1", "5.00", "shipping"))
	_ = s.way.request("shop", "1", "6.00", "quality") // the console asks, and the others refuse
	s.wantPayments(s.merchant, "1", 1)
}

func supervisorUnderTheTemplate(s *defaultsShop) {
	ctx := s.t.Context()
	s.beginLive()
	s.must(s.way.publish("standard", string(s.run("policy", "show", "--template"))))
	s.ok(s.merchant.Change(ctx, types.MerchantPatch{Policy: new("standard"), Mode: new("POP-SOP"), SelfAfterSales: new(true), WalletOpen: new(true)}))
	s.addAgent("bo", "13900139001")
	s.ok(s.merchant.GrantPermissions(ctx, "bo", []string{"view", "initiate", "export", "approve"}, byOwner))
	for payments, amount := range []string{"4000.00", "300.00"} {
		s.putOrder(amount, "completed", "9000.00")
		s.must(inGo{s}.request("shop", amount, amount, "quality"))
		s.authorize(s.merchant, amount)
		no := s.payoutsIn(s.merchant, amount, "AWAITING_APPROVAL")[0].PayoutNo
		if s.way.approve(no) == nil {
			s.authorize(s.merchant, amount)
			s.ok(s.merchant.AwaitPayout(ctx, no))
		}
		s.wantPayments(s.merchant, amount, payments)
	}
}

func quotaEdit(s *defaultsShop) {
	s.beginLive()
	s.ok(s.merchant.DisableQuota(s.t.Context(), "lan", byOwner))
	s.must(s.way.setDailyQuota("100.00"))
	q, err := s.merchant.Quota(s.t.Context(), "lan")
	s.must(err)
	if q.State != "disabled" || q.PerPayout == nil || q.DailyAmount == nil || q.PerPayout.Amount+" "+q.DailyAmount.Amount != "50.00 100.00" {
		s.t.Errorf("the quota is %s, with %v per payout and %v a day", q.State, q.PerPayout, q.DailyAmount)
	}
}

func registrationWithOmissions(s *defaultsShop) {
	s.begin()
	s.must(inGo{s}.publish("strict", "name: strict\ncurrency: CNY\namount_max: \"25.00\"\n"))
	_ = s.way.register("other", "") // the console offers the platform's policy, and the others refuse
	if profile, err := s.profileOf("other"); err == nil && profile.Policy != "strict" {
		s.t.Errorf("a merchant that named no policy has %s", profile.Policy)
	}
	s.must(s.way.register("shop", "strict"))
	s.ok(s.merchant.Change(s.t.Context(), types.MerchantPatch{EntityType: new("individual")}))
	s.wantCause(s.way.register("shop", "strict"), "MERCHANT_EXISTS", "already registered")
	if profile, err := s.profileOf("shop"); err != nil || profile.EntityType != "individual" {
		s.t.Errorf("after a second registration, the entity type is %q, %v", profile.EntityType, err)
	}
}

func unknownNames(s *defaultsShop) {
	s.beginLive()
	s.wantCause(s.way.choosePolicy("standrad"), "standrad")
	s.wantCause(s.way.register("other", "standrad"), "standrad")
	s.wantCause(s.way.addRailFor("shpo"), "shpo")
	s.must(s.way.addRailFor("shop"))
}

func outageOfTheBackup(s *defaultsShop) {
	disk, away := filepath.Join(s.dir, "disk"), filepath.Join(s.dir, "away")
	s.must(os.MkdirAll(disk+"/backup", 0o700))
	s.configure("backup: {to: '" + disk + "/backup'}\n")
	s.beginLive()
	s.putOrder("before", "completed", "80.00")
	s.must(s.way.request("shop", "before", "5.00", "shipping"))
	s.wantPayments(s.merchant, "before", 1)

	s.must(os.Rename(disk, away))
	s.write("disk", nil)
	s.putOrder("during", "completed", "80.00")
	s.must(s.way.request("shop", "during", "6.00", "shipping"))
	no := s.authorize(s.merchant, "during")[0]
	poll.Until(s.t, "the payout is held or paid", func() bool {
		health, err := s.platform.Health(s.t.Context())
		s.must(err)
		return s.bankPayments() > 1 || slices.ContainsFunc(health.Conditions, func(c types.Condition) bool { return c.Name == "backup_waiting" })
	})
	s.wantPayments(s.merchant, "during", 1)

	s.must(os.Remove(disk))
	s.must(os.Rename(away, disk))
	s.ok(s.merchant.AwaitPayout(s.t.Context(), no))
	s.wantPayments(s.merchant, "during", 2)
}

func webhookOfARevokedKey(s *defaultsShop) {
	ctx := s.t.Context()
	s.beginLive()
	var deliveries atomic.Int64
	vendor := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { deliveries.Add(1) }))
	defer vendor.Close()
	key, err := s.platform.IssueToken(ctx, types.AccessTokenIssue{Role: "platform", Account: "vendor", Abilities: "manage-webhooks"})
	s.must(err)
	hook, err := s.clientOf(key.Token).Merchant("shop").AddWebhook(ctx, types.WebhookPut{Address: vendor.URL, Types: []string{"WalletCredited"}})
	s.must(err)
	s.ok(s.merchant.Credit(ctx, types.Movement{Money: inYuan("1.00"), Reference: "before"}))
	poll.Until(s.t, "the vendor has the first top-up", func() bool { return deliveries.Load() == 1 })

	s.must(s.way.revoke(key.ID))
	poll.Until(s.t, "the key has ended", func() bool { return errorOf(s.clientOf(key.Token).Merchant("shop").Webhook(ctx, hook.ID)) != nil })
	s.ok(s.merchant.Credit(ctx, types.Movement{Money: inYuan("1.00"), Reference: "after"}))
	poll.Until(s.t, "the webhook has stopped or delivered", func() bool {
		now, err := s.merchant.Webhook(ctx, hook.ID)
		s.must(err)
		return now.State == "stopped" || deliveries.Load() > 1
	})
	if deliveries.Load() != 1 {
		s.t.Error("the vendor got an event after its last key was revoked")
	}
}

func bareLastDay(s *defaultsShop) {
	s.beginLive()
	s.putOrder("of-that-day", "completed", "80.00")
	s.must(inGo{s}.request("shop", "of-that-day", "5.00", "shipping"))
	requested := s.payoutsIn(s.merchant, "of-that-day", "AWAITING_SMS")[0].RequestedAt
	listing, refusal := s.way.payoutsTo(requested.In(time.FixedZone("Shanghai", 8*60*60)).Format(time.DateOnly))
	if !strings.Contains(listing, "of-that-day") {
		s.wantCause(refusal, "through")
	}
}

// forwardedMetrics has only one way in, but two that serve it.
func forwardedMetrics(s *defaultsShop) {
	s.begin()
	direct, _ := s.send("GET /metrics", "")
	forwarded, _ := s.send("GET /metrics", "", "X-Forwarded-For", "192.0.2.1")
	withToken, _ := s.send("GET /metrics", "", "X-Forwarded-For", "192.0.2.1", "Authorization", "Bearer "+s.token)
	if got, want := []int{direct, forwarded, withToken}, []int{200, 401, 200}; !slices.Equal(got, want) {
		s.t.Errorf("direct, forwarded, and with a token: %v, want %v", got, want)
	}
}
