//go:build long

package acceptance

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/shopspring/decimal"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/network/port"
)

// Whatever happens to a ledger, each copy that the manual shows equals the report and a full export,
// or its reader is told to start again.
func TestCopiesEqualTheLedger(t *testing.T) {
	t.Parallel()
	for name, goLive := range map[string]func(*copiedShop){"new log": (*copiedShop).goLiveInConsole, "same log": (*copiedShop).goLiveOneByOne} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openCopiedShop(t)
			test := s.pay("shop", "17.00")
			s.repay(s.pay("shop", "9.00"), "1.00")
			s.check("the first day", "25.00", continues)
			s.restart(func() { s.setClock(0); s.run("clock", "confirm") })
			s.comeBack(test)
			s.check("a return days later", "8.00", continues)

			goLive(s)
			s.topUp("shop", "real")
			returned, repaid := s.pay("shop", "11.00"), s.pay("shop", "12.00")
			s.check("real payouts", "23.00", continues)
			s.comeBack(returned)
			s.repay(repaid, "4.00")
			s.check("a return and a repayment", "8.00", continues)
			s.run("people", "erase", fmt.Sprintf("buyer%d@example.com", s.orders), "--why", "request", "--confirm", "--merchant", "shop")
			s.check("an erasure", "8.00", continues)
			s.run("projections", "rebuild")
			survivor := s.pay("shop", "13.00")
			s.check("a rebuild", "21.00", continues)

			s.run("backup", "sets")
			s.comeBack(survivor) // a lost event that overwrites an older row
			s.pay("shop", "14.00")
			s.check("a backup", "22.00", continues)
			s.restore()
			s.pay("shop", "15.00")
			s.check("a restore", "50.00", startsAgain)
			s.comeBack(survivor)
			s.check("a return in the restored ledger", "37.00", continues)
		})
	}
}

// What the daily job must do.
const continues, startsAgain = false, true

// copiedShop has the merchants "shop" and "stall", and a copy of each kind.
type copiedShop struct {
	*practisingShop
	ledger *client.Client
	orders int
	real   []string // the merchants that are live

	warehouse       *warehouse
	nightly         nightlyJob
	overNATS, hooks *recipeConsumer
}

func openCopiedShop(t *testing.T) *copiedShop {
	s := &copiedShop{practisingShop: &practisingShop{liveShop: newLiveShop(t)}}
	s.overNATS, s.hooks = newRecipeConsumer(s), newRecipeConsumer(s)
	s.listen, s.nats = port.Of(t).Address(), port.Of(t).Address()
	s.env = append(s.env, offsetFile+"="+filepath.Join(s.dir, "offset"))
	s.setClock(72 * time.Hour)
	for _, merchant := range []string{"shop", "stall"} {
		s.run("merchant", "register", merchant, "--phone", "13800138000")
		s.run("service", "open", "--agreement", "1.1", "--merchant", merchant)
		s.run("sms-exempt", "set", "20.00", "--merchant", merchant)
	}
	s.start()
	s.topUp("shop", "test")
	s.topUp("stall", "test")
	s.run("webhooks", "add", s.hooks.listenForWebhooks(), "--merchant", "-")
	s.warehouse = newWarehouse(s)
	return s
}

func (s *copiedShop) start() {
	s.trialShop.start("--config", s.write("limits.yaml", []byte("limits: {routes: {create-export: 100/s burst 100}}\n"))) // days pass in seconds
	s.connect()
}

func (s *copiedShop) connect() {
	s.token = strings.Fields(string(s.run("token", "issue", "--role", "platform", "--subject", "desk", "--ttl", "240h")))[0] // NATS has the real time
	var err error
	s.ledger, err = client.New(s.service.url, client.Options{Tokens: client.Token(s.token), Patience: hangTimeout})
	s.must(err)
	s.merchant = s.ledger.Merchant("shop")
}

func (s *copiedShop) restart(meanwhile func()) {
	s.service.stop()
	meanwhile()
	s.start()
}

func (s *copiedShop) topUp(merchant, reference string) {
	s.ok(s.ledger.Merchant(merchant).Credit(s.t.Context(), types.Movement{Money: inYuan("500.00"), Reference: merchant + reference}))
}

func (s *copiedShop) pay(merchant, amount string) (no string) {
	s.t.Helper()
	s.orders++
	const table = "order_no,customer,total,state,item,tracking_numbers,payee\n" +
		`o%d,buyer%[1]d@example.com,80.00,completed,Teapot,SF10000000%02[1]d,"bank:62220212000791%02[1]d, Lin Yu"` + "\n"
	s.run("orders", "import", s.write("orders.csv", fmt.Appendf(nil, table, s.orders)), "--merchant", merchant)
	m := s.ledger.Merchant(merchant)
	receipt, err := m.RequestPayout(s.t.Context(), types.PayoutRequest{OrderNo: fmt.Sprint("o", s.orders), Money: inYuan(amount), Reason: "quality"}, byOwner)
	s.must(err)
	if strings.HasPrefix(receipt.Value.Status, "AWAITING") {
		s.t.Fatalf("the payout of %s is %s", amount, receipt.Value.Status)
	}
	s.ok(m.AwaitPayout(s.waiting(), receipt.Value.PayoutNo))
	return receipt.Value.PayoutNo
}

func (s *copiedShop) comeBack(no string) {
	s.ok(s.merchant.ResolvePayout(s.t.Context(), no, types.Outcome{Outcome: "returned", Evidence: "a letter"}))
}

func (s *copiedShop) repay(no, amount string) {
	s.ok(s.merchant.RecordRecovery(s.t.Context(), no, types.Recovered{Money: inYuan(amount)}))
}

func (s *copiedShop) goLiveInConsole() {
	s.invitedAdministrator().open("/console/platform/live").do("go_live", "password", password)
	s.real = []string{"shop", "stall"}
	s.check("going live", "0.00", startsAgain)
}

func (s *copiedShop) goLiveOneByOne() {
	addRail := func(merchant, bank string) {
		s.restart(func() {
			s.run("rails", "add", "http", "--name", merchant, "--for", merchant, "--keep-top-ups", "--set", "address="+bank, "--set", "token=file:"+s.dir+"/bank.token")
		})
		s.real = append(s.real, merchant)
	}
	addRail("shop", s.bank)
	s.check("going live", "0.00", continues)
	addRail("stall", newLiveShop(s.t).bank)
	s.check("the second rail", "0.00", continues)
}

// restore keeps the NATS stream with its lost events, as a server of the user's own would.
func (s *copiedShop) restore() {
	s.restart(func() {
		old := s.home
		s.home = filepath.Join(s.dir, "restored")
		s.must(os.Mkdir(s.home, 0o700))
		s.write("restored/identity.json", s.read("home/identity.json"))
		s.run("restore", "sets", "--home", s.home, "--secrets", filepath.Join(old, "secrets.json"))
		s.must(os.Rename(filepath.Join(old, "nats"), filepath.Join(s.home, "nats")))
	})
	s.run("recover", "--merchant", "shop", "--resume", "--force") // the stall's bank has no statement
	s.run("recover", "--checked")
	s.connect()
	s.run("webhooks", "replay", "--merchant", "-")
	s.run("context", "rm", "warehouse")
	s.warehouse.setUp()
}

// dailyNet has no zeros.
type dailyNet map[string]decimal.Decimal

func (d dailyNet) add(day, amount string) {
	if d[day] = d[day].Add(decimal.RequireFromString(amount)); d[day].IsZero() {
		delete(d, day)
	}
}

type copyFigures struct {
	Net    dailyNet
	Unpaid []string
}

// report returns the ledger's own figures. No payout is replaced here, so each is its own promise.
func (s *copiedShop) report(withSimulated bool, merchants ...string) copyFigures {
	f := copyFigures{Net: dailyNet{}}
	for _, id := range merchants {
		m := s.ledger.Merchant(id)
		days, err := m.Statistics(s.t.Context(), client.StatisticsFilter{By: "day"})
		s.must(err)
		for _, day := range days.Groups {
			f.Net.add(day.Group, day.Booked.Net.Amount)
		}
		unpaid, err := m.PayoutsPage(s.t.Context(), client.PayoutFilter{Unpaid: true}, client.Page{})
		s.must(err)
		for _, p := range unpaid.Payouts {
			if withSimulated || !p.Voided {
				f.Unpaid = append(f.Unpaid, p.PayoutNo)
			}
		}
	}
	return f
}

func (s *copiedShop) check(after, net string, mustStartAgain bool) {
	s.t.Helper()
	same := func(name string, want, got any) {
		s.t.Helper()
		if diff := cmp.Diff(want, got, cmpopts.EquateEmpty(), cmpopts.SortSlices(strings.Compare)); diff != "" {
			s.t.Errorf("after %s, %s (-ledger +copy):\n%s", after, name, diff)
		}
	}
	all, live := s.report(true, "shop", "stall"), s.report(false, s.real...)
	if got := decimal.Sum(decimal.Zero, slices.Collect(maps.Values(all.Net))...).StringFixed(2); got != net {
		s.t.Fatalf("after %s, the report has %s, want %s", after, got, net)
	}

	printed := s.warehouse.load()
	refused, told := strings.Contains(printed, "✗"), strings.Contains(printed, "full export")
	if refused != mustStartAgain || told != mustStartAgain {
		s.t.Errorf("after %s, the job must be told to start again: %t. It got:\n%s", after, mustStartAgain, printed)
	}
	for table := range s.warehouse.keys {
		same("the table "+table, s.warehouse.fullExport(table), s.warehouse.table(table))
	}
	same("the warehouse", all, s.warehouse.figures())
	same("Subscribe", all, s.nightly.run(s))

	s.overNATS.readNATS(s.nightly.latest)
	same("the NATS consumer", live, s.overNATS.figures(s.nightly.latest))
	same("the webhook receiver", live, s.hooks.figures(s.nightly.latest))
}
