//go:build long

package acceptance

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/rails/bank"
	"github.com/amends-ledger/amends/sms/webhook"
)

// practisingShop has practised on real orders in two past months.
type practisingShop struct {
	*liveShop
	flags  []string          // of amends serve
	store  string            // the URL of a shared one
	tests  map[string]string // payout numbers, by order
	months []string          // the two, and the present one
	closed func()            // ends a program that has the ledger open; nil for a service
}

var byAmy = client.As("agent/amy")

// testedOrders are named after what became of their tests.
var testedOrders = strings.Fields("paid repaid failed expired returned disputed held waiting")

func (s *practisingShop) start() {
	s.service = s.serve(append([]string{"--nats", "off"}, s.flags...)...)
	api, err := client.New(s.service.url, client.Options{Tokens: client.Token(s.token), Patience: hangTimeout})
	s.must(err)
	s.merchant = api.Merchant("shop")
}

func (s *practisingShop) setClock(ago time.Duration) {
	s.must(os.Rename(filepath.Join(s.dir, s.write("next", []byte((-ago).String()))), filepath.Join(s.dir, "offset")))
}

// moveTo stops the service while the days pass.
func (s *practisingShop) moveTo(ago time.Duration) {
	s.service.stop()
	s.setClock(ago)
	s.run("clock", "confirm")
	s.start()
}

func (s *practisingShop) request(order string) types.PayoutReceipt {
	s.t.Helper()
	receipt, err := s.merchant.RequestPayout(s.t.Context(), types.PayoutRequest{OrderNo: order, Money: inYuan("15.00"), Reason: "quality"}, byAmy)
	s.must(err)
	return receipt.Value
}

// try requests a test, and lets it reach a status. fault is that of amends rails sandbox next, or "".
func (s *practisingShop) try(order, fault, status string) string {
	s.t.Helper()
	if fault != "" {
		s.run("rails", "sandbox", "next", fault)
	}
	receipt := s.request(order)
	no := receipt.PayoutNo
	if *receipt.Livemode {
		s.t.Errorf("the response to test %s says livemode: true", order)
	}
	if status != "AWAITING_SMS" {
		sms, err := s.merchant.SandboxCode(s.t.Context(), no, byAmy)
		s.must(err)
		s.ok(s.merchant.Confirm(s.t.Context(), no, sms.Code, byAmy))
	}
	s.await(no, status)
	s.tests[order] = no
	return no
}

func (s *practisingShop) await(no, status string) {
	poll.Until(s.t, no+" is "+status, func() bool {
		p, err := s.merchant.Payout(s.t.Context(), no)
		return err == nil && p.Status == status
	})
}

// practise leaves the service running at the present time. setUp runs before its first start.
func practise(t *testing.T, setUp func(*practisingShop)) *practisingShop {
	s := &practisingShop{liveShop: newLiveShop(t), tests: map[string]string{}}
	s.env = append(s.env, offsetFile+"="+filepath.Join(s.dir, "offset"))
	shanghai, err := time.LoadLocation("Asia/Shanghai")
	s.must(err)
	now := time.Now().In(shanghai)
	var ago []time.Duration
	for _, back := range []time.Month{2, 1} {
		noon := time.Date(now.Year(), now.Month()-back, 15, 12, 0, 0, 0, shanghai)
		ago, s.months = append(ago, now.Sub(noon)), append(s.months, noon.Format("2006-01"))
	}
	s.setClock(ago[0])
	setUp(s)
	s.token = strings.Fields(string(s.run("token", "issue", "--role", "platform", "--subject", "desk", "--ttl", "2160h")))[0]
	s.start()
	ctx := t.Context()
	s.addAgent("amy", "13900139000")
	s.ok(s.merchant.Credit(ctx, types.Movement{Money: inYuan("500.00"), Reference: "test"}))
	for _, order := range testedOrders {
		s.putOrder(order, "completed", "80.00")
	}
	s.try("paid", "", "PAID")
	s.try("repaid", "", "PAID")
	s.try("failed", "fail", "FAILED")
	s.try("expired", "", "AWAITING_SMS")
	s.moveTo(ago[1])
	s.await(s.tests["expired"], "EXPIRED")
	s.ok(s.merchant.RecordRecovery(ctx, s.tests["repaid"], types.Recovered{Money: inYuan("4.00")}))
	s.ok(s.merchant.ResolvePayout(ctx, s.try("returned", "", "PAID"), types.Outcome{Outcome: "returned", Evidence: "a letter"}))
	s.ok(s.merchant.Contest(ctx, s.try("disputed", "", "PAID"), types.DisputeOpen{Kind: "wrong_payee", Why: "not my card"}))
	s.try("held", "hold", "SUBMITTED")
	s.moveTo(0)
	s.try("waiting", "", "AWAITING_SMS")
	return s
}

func (s *practisingShop) register() {
	s.run("merchant", "register", "shop", "--phone", "13800138000")
	s.run("service", "open", "--agreement", "1.1")
}

func (s *practisingShop) registerOnSharedStore() {
	s.store = natstest.New(s.t).URL
	s.env = append(s.env, "AMENDS_STORE="+s.store, "AMENDS_VIEWS="+projtest.PostgresURL(s.t))
	s.register()
}

func (s *practisingShop) restartWithProviders() {
	s.service.stop()
	s.addProviders("--keep-top-ups")
	s.start()
}

// openAsProgram is refused until the top-up of the sandbox is reversed.
func (s *practisingShop) openAsProgram() {
	rail, err := bank.New(bank.Options{Address: s.bank, Token: exampleBankToken, Client: http.DefaultClient})
	s.must(err)
	sender, err := webhook.New(webhook.Options{Address: s.receiver, Secret: gatewaySecret, Client: http.DefaultClient})
	s.must(err)
	s.service.stop()
	if _, err := amends.Open(s.t.Context(), s.home, amends.Options{Rail: rail, SMS: sender}); err == nil || !strings.Contains(err.Error(), "CNY 500.00") {
		s.t.Fatalf("opening with a test top-up: %v", err)
	}
	s.run("wallet", "reverse", "500.00", "--reference", "test")
	ledger, err := amends.Open(s.t.Context(), s.home, amends.Options{Rail: rail, SMS: sender})
	s.must(err)
	s.merchant, s.closed = ledger.Client().Merchant("shop"), func() { s.must(ledger.Close()) }
}

var inPlace = map[string]struct{ setUp, goLive func(*practisingShop) }{
	"rails add": {(*practisingShop).register, (*practisingShop).restartWithProviders},
	"rails add --for, and a request as the first command": {(*practisingShop).register, func(s *practisingShop) {
		s.service.stop()
		s.run("rails", "add", "http", "--for", "shop", "--keep-top-ups", "--set", "address="+s.bank, "--set", "token=file:"+s.dir+"/bank.token")
		var first struct {
			No       string `json:"payout_no"`
			Livemode bool
		}
		s.decode(&first, "request", "--order", "paid", "--amount", "15.00", "--reason", "quality")
		if s.run("cancel", first.No); !first.Livemode {
			s.t.Error("the first request is a test")
		}
		s.run("sms", "add", "webhook", "--set", "address="+s.receiver, "--set", "secret=file:"+s.dir+"/"+s.write("sms.secret", []byte(gatewaySecret)))
		s.start()
	}},
	"amends.Open": {(*practisingShop).register, (*practisingShop).openAsProgram},
	"a kill halfway": {(*practisingShop).registerOnSharedStore, func(s *practisingShop) {
		s.service.stop()
		s.addProviders("--keep-top-ups")
		s.killHalfway()
		s.start()
	}},
	"two nodes": {
		(*practisingShop).registerOnSharedStore,
		func(s *practisingShop) {
			other := install(s.t)
			other.env = s.env
			second := other.serve("--nats", "off", "--secrets", filepath.Join(s.home, "secrets.json"))
			s.restartWithProviders() // beside a node that knows only the sandbox
			second.stop()
		},
	},
}

func TestTestsNeverCountAsReal(t *testing.T) {
	t.Parallel()
	for name, entrance := range inPlace {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := practise(t, entrance.setUp)
			entrance.goLive(s)
			s.live = true
			s.ok(s.merchant.Credit(t.Context(), types.Movement{Money: inYuan("3000.00"), Reference: "bank-1"}))
			s.wantTasks()
			s.wantTestsVoided()
			s.ok(s.merchant.SetSMSExemption(t.Context(), inYuan("20.00"), byOwner)) // a phone gets only so many codes
			for _, order := range testedOrders {
				s.payWithoutQuestion(order)
			}
			s.wantTasks()
			s.wantBooksOfTheBank()
			if s.closed != nil {
				s.closed()
			}
			s.run("fsck")
			s.run("projections", "verify")
			for _, order := range []string{"repaid", "held"} {
				s.run("audit", "bundle", "--payout", s.tests[order], "-f", order+".json")
				s.run("verify", order+".json", "--key", s.write("key.txt", s.run("audit", "key")))
			}
		})
	}
}

func (s *practisingShop) wantTestsVoided() {
	for order, no := range s.tests {
		p, err := s.merchant.Payout(s.t.Context(), no)
		s.must(err)
		if !p.Voided || p.Livemode || p.Replaceable != "" || p.Status == "PAID" {
			s.t.Errorf("the %s test is %+v", order, p)
		}
		again := types.PayoutRequest{OrderNo: order, Money: inYuan("15.00"), Reason: "quality", Replaces: no}
		_, err = s.merchant.CheckPayout(s.t.Context(), again, byAmy)
		if refusal, _ := errors.AsType[*types.Problem](err); refusal == nil || refusal.Code != "REPLACEMENT_FORBIDDEN" {
			s.t.Errorf("paying the %s test again: %v", order, err)
		}
	}
}

func (s *practisingShop) payWithoutQuestion(order string) {
	s.t.Helper()
	ctx := s.t.Context()
	check, err := s.merchant.CheckPayout(ctx, types.PayoutRequest{OrderNo: order, Money: inYuan("15.00"), Reason: "quality"}, byAmy)
	s.must(err)
	receipt := s.request(order)
	if len(check.EarlierPayouts) > 0 || receipt.Status == "AWAITING_APPROVAL" || !*receipt.Livemode {
		s.t.Fatalf("order %s: asked about %+v, and got %+v", order, check.EarlierPayouts, receipt)
	}
	if receipt.Status == "AWAITING_SMS" {
		s.ok(s.merchant.Confirm(ctx, receipt.PayoutNo, s.code("", receipt.PayoutNo), byAmy))
	}
	s.await(receipt.PayoutNo, "PAID")
}
