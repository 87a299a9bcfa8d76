//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// agentsDay is the number of payouts that the suggested quota allows in a day.
const agentsDay = 30

// firstDay is how a shop's first day ends.
type firstDay struct {
	Policy         []string
	Profile        types.MerchantProfile
	Cover          *types.SMSCover
	Quota          []string
	Available      types.Money
	Codes          int
	PaymentsAtBank []string
}

// With the same answers, the console and the CLI lead from an empty directory to the owner's first real payout, and
// on to an agent's last of the day.
func TestFirstDayEndsAlikeInConsoleAndCLI(t *testing.T) {
	t.Parallel()
	var mu sync.Mutex
	ends := map[string]firstDay{}
	t.Cleanup(func() { wantSame(t, ends) })
	for entrance, play := range map[string]func(*defaultsShop){"console": firstDayInConsole, "CLI": firstDayOnCommandLine} {
		t.Run(entrance, func(t *testing.T) {
			t.Parallel()
			s := &defaultsShop{liveShop: newLiveShop(t)}
			s.atNoon = true
			play(s)
			end := s.endOfFirstDay()
			if len(end.PaymentsAtBank) != 1+agentsDay || end.Codes != 2 {
				t.Errorf("%d payments took %d codes, want %d and one code for each person", len(end.PaymentsAtBank), end.Codes, 1+agentsDay)
			}
			mu.Lock()
			defer mu.Unlock()
			ends[entrance] = end
		})
	}
}

// firstDayOrders has the order 0 for the owner, and one for each payout of the agent.
func firstDayOrders() string {
	table := "order_no,customer,total,currency,payee\n"
	for n := range 1 + agentsDay {
		table += fmt.Sprintf("order-%d,buyer-%[1]d,80.00,CNY,\"bank:62220200000%08[1]d, Lin Yu\"\n", n)
	}
	return table
}

func firstDayInConsole(s *defaultsShop) {
	s.start()
	boss := s.administrator(s.service.url + s.service.setUpPath())
	boss.open("/console/setup").do("start", "name", shopName, "phone", ownerPhone, "zone", "Asia/Shanghai", "payee_source", "order", "sms_cover", "yes", "read", "yes")
	boss.open("/console/platform/live").do("go_live", "password", password)
	boss.open("/console/wallet?book=credit").do("credit", "amount", "1000.00", "reference", "bank-1")
	boss.open("/console/upload/orders").upload("orders.csv", firstDayOrders()).do("import")
	pay := func(b *tab, n int) {
		b.open(fmt.Sprint("/console/pay?order=order-", n)).do("ask", "amount", "12.00", "reason", "shipping")
		no := path.Base(b.at.Path)
		if s.awaitsCode(no) {
			b.open("/console/records/"+no).do("confirm", "code", s.code("", no))
		}
		s.ok(s.merchant.AwaitPayout(s.t.Context(), no))
	}
	pay(boss, 0)
	boss.open("/console/team").do("add", "id", "lan", "phone", lanPhone).do("invite")
	lan := newTab(s.t, boss.text("#link")).do("", "name", "lan", "password", password)
	for n := range agentsDay {
		pay(lan, 1+n)
	}
}

func firstDayOnCommandLine(s *defaultsShop) {
	cli := onCommandLine{s}
	s.must(cli.openShop(true))
	s.addProviders()
	s.start()
	s.run("wallet", "credit", "1000.00", "--reference", "bank-1")
	s.run("orders", "import", s.write("orders.csv", []byte(firstDayOrders())))
	pay := func(actor string, n int) {
		var asked reply
		s.decode(&asked, "request", "--order", fmt.Sprint("order-", n), "--amount", "12.00", "--reason", "shipping", "--as", actor, "--session", "desk")
		if s.awaitsCode(asked.Payout) {
			s.run("confirm", asked.Payout, s.code("", asked.Payout), "--as", actor, "--session", "desk")
		}
		s.ok(s.merchant.AwaitPayout(s.t.Context(), asked.Payout))
	}
	pay("owner", 0)
	s.must(cli.addPayingAgent())
	for n := range agentsDay {
		pay("agent/lan", 1+n)
	}
}

func (s *defaultsShop) awaitsCode(no string) bool {
	p, err := s.merchant.Payout(s.t.Context(), no)
	s.must(err)
	return p.Status == "AWAITING_SMS"
}

func (s *defaultsShop) endOfFirstDay() firstDay {
	ctx := s.t.Context()
	shop, err := s.merchant.Get(ctx)
	s.must(err)
	policy, err := s.platform.Policy(ctx, shop.Profile.Policy)
	s.must(err)
	quota, err := s.merchant.Quota(ctx, "lan")
	s.must(err)
	if quota.DailyCount == nil || *quota.DailyCount != agentsDay || quota.Today.Count != agentsDay {
		s.t.Errorf("the agent has not used up the day's quota: %+v", quota)
	}
	limits, err := json.Marshal(quota)
	s.must(err)
	s.mu.Lock()
	defer s.mu.Unlock()
	codes := 0
	for no := range s.codes {
		if errorOf(s.merchant.Payout(ctx, no)) == nil { // the console also sends a test SMS to a new provider
			codes++
		}
	}
	return firstDay{
		Policy: s.comparableFields(policy.Policy), Profile: shop.Profile, Cover: shop.SMSCover, Quota: s.comparableFields(limits),
		Available: shop.Available, Codes: codes, PaymentsAtBank: s.bankBook(),
	}
}

// bankBook lists what the bank has paid to whom.
func (s *defaultsShop) bankBook() (paid []string) {
	for line := range bytes.Lines(s.read("bank.jsonl")) {
		var p struct {
			State, Amount string
			Payee         struct{ Account, Name string }
		}
		if s.must(json.Unmarshal(line, &p)); p.State == "paid" {
			paid = append(paid, fmt.Sprint(p.Amount, p.Payee))
		}
	}
	slices.Sort(paid)
	return paid
}
