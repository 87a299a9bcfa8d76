package cli

import (
	"bytes"
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	library "github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

// writing lists the commands that are not in reading, so that a new command has to be put into one of them.
var writing = strings.Split(`orders paid-elsewhere add,orders paid-elsewhere import,orders paid-elsewhere withdraw,`+
	`approve,cancel,confirm,reject,request,resend,orders import,orders uploads,payouts close,payouts import,payouts link,`+
	`payouts resolve,payouts void-tests,payouts watch,agent add,agent grant,agent rm,customers mark,customers unmark,merchant invite,merchant owner,merchant profile,merchant register,`+
	`merchant reinstate,merchant suspend,phone change,policy allowance,policy publish,quota disable,quota enable,quota rm,quota set,service close,`+
	`service open,service resume,service suspend,sms-exempt off,sms-exempt set,totp confirm,totp enroll,totp rm,totp verify,user invite,user reset,`+
	`user rm,attachments add,attachments get,attachments receipt,breaks close,disputes open,disputes reply,disputes resolve,funds check,refund correct,`+
	`refund observe,refund reverse,statement close,statement fetch,statement import,statement seal,statement withdraw,wallet arrears clear,`+
	`wallet arrears record,wallet credit,wallet debit,wallet reverse,audit witness,erase,findings close,findings raise,people erase,people export,`+
	`people find,reveal,mappings rm,notices add,notices test,rails add,rails cancel,rails sandbox clear,rails sandbox next,rails sandbox settle,`+
	`rails test,sms add,sms test,token issue,token keys revoke,token keys rotate,token revoke,webhooks add,webhooks renew,webhooks replay,webhooks rm,`+
	`webhooks test,anew,backup confirm,backup key,bench,clock confirm,config push,config rm,context add,context rm,context select,context step-up,history accept,`+
	`projections rebuild,recover,restore,serve,store copy,worker,backfill,demo,simulate`, ",")

func TestEveryCommandReadsOrWrites(t *testing.T) {
	unused := maps.Clone(reading)
	for _, cmd := range withSubcommands(helpTree()) {
		name := strings.TrimPrefix(cmd.CommandPath(), "amends ")
		flags, isReading := reading[name]
		delete(unused, name)
		if !cmd.HasSubCommands() && !cmd.Hidden && isReading == slices.Contains(writing, name) {
			t.Errorf("amends %s must be in either reading or writing", name)
		}
		for _, flag := range flags {
			if err := cmd.Flags().Set(flag, "true"); err != nil || reads(cmd) {
				t.Errorf("amends %s --%s counts as reading: %v", name, flag, err)
			}
			_ = cmd.Flags().Set(flag, "false")
		}
	}
	if len(unused) > 0 {
		t.Errorf("reading lists commands that do not exist: %v", unused)
	}
}

// stoppedLedger is a data directory that no process has open.
type stoppedLedger struct {
	t    *testing.T
	home string
	now  *clock.Manual
}

func newStoppedLedger(t *testing.T) stoppedLedger {
	return stoppedLedger{t, filepath.Join(t.TempDir(), "home"), clock.NewManual(time.Date(2026, 3, 2, 4, 0, 0, 0, time.UTC))}
}

// run executes a command line in this process. With noRail, the command leaves its payouts unsubmitted.
func (l stoppedLedger) run(line string, noRail bool) (code int, out string) {
	var printed bytes.Buffer
	env := func(name string) string { return map[string]string{"XDG_CONFIG_HOME": l.home + "-config"}[name] }
	a := &app{Call: &call.Call{Printer: print.Printer{Out: &printed, Err: &printed, Env: env}, In: strings.NewReader(""), Clock: l.now, NoRail: noRail}}
	code = a.execute(l.t.Context(), append(strings.Fields(line), "--home", l.home))
	return code, printed.String()
}

func (l stoppedLedger) must(line string, noRail bool) string {
	l.t.Helper()
	code, out := l.run(line, noRail)
	if code != 0 {
		l.t.Fatalf("amends %s: exit %d: %s", line, code, out)
	}
	return out
}

// appendedAfter lists the types of the events after a position, and returns the last position.
func (l stoppedLedger) appendedAfter(after eventstore.Position) (appended []string, tail eventstore.Position) {
	store := required(datadir.Home(l.home).OpenLog(l.t.Context()))
	defer store.Close()
	tail = required(store.Tail(l.t.Context()))
	for rec, err := range store.ReadAll(l.t.Context(), 0, eventstore.Filter{}, 0) {
		if required(rec, err).Position > after {
			appended = append(appended, rec.Type)
		}
	}
	return appended, tail
}

func required[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// fill leaves a payout at the rail, one that waits for its code, and one whose code was not sent.
func (l stoppedLedger) fill(o library.Options, code func(client.Merchant, string) string, submitted func(client.Merchant, string)) (payout string) {
	ctx, owner := l.t.Context(), client.As("owner")
	o.Clock = l.now.Now
	ledger := required(library.Open(ctx, l.home, o))
	defer ledger.Close()
	shop := ledger.Client().Merchant("m1")
	cny := func(amount string) types.Money { return types.Money{Amount: amount, Currency: "CNY"} }
	required(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	required(shop.Credit(ctx, types.Movement{Money: cny("500.00"), Reference: "bank-1"}))
	required(shop.OpenService(ctx, "1.1", owner))
	request := func(order string) string {
		facts := &types.OrderFacts{State: "completed", Customer: "buyer-" + order, Total: cny("80.00")}
		return required(shop.RequestPayout(ctx, types.PayoutRequest{OrderNo: order, Order: facts, Money: cny("12.30"), Reason: "shipping"}, owner)).Value.PayoutNo
	}
	payout = request("1")
	required(shop.Confirm(ctx, payout, code(shop, payout), owner))
	submitted(shop, payout)
	code(shop, request("2"))
	request("3")
	return payout
}

// stoppedProvider is a program's rail and SMS sender. Its payments stay pending, and its third SMS is never sent.
type stoppedProvider struct {
	codes    chan string
	accepted chan struct{}
	sends    chan struct{}
}

func (stoppedProvider) Name() string { return "own" }

func (p stoppedProvider) Send(_ context.Context, m sms.Message) (string, error) {
	select {
	case p.sends <- struct{}{}:
		p.codes <- m.Code
		return m.Reference, nil
	default:
		return "", sms.ErrSoon
	}
}

func (p stoppedProvider) Pay(context.Context, rails.Payment) (rails.Result, error) {
	p.accepted <- struct{}{}
	return rails.Result{State: rails.Pending}, nil
}

func (stoppedProvider) Query(context.Context, string) (rails.Result, error) {
	return rails.Result{State: rails.Pending}, nil
}

func TestCommandsLeaveAStoppedProgramsPayoutsAlone(t *testing.T) {
	t.Parallel()
	l := newStoppedLedger(t)
	own := stoppedProvider{make(chan string, 2), make(chan struct{}, 1), make(chan struct{}, 2)}
	payout := l.fill(library.Options{Rail: own, SMS: own}, func(client.Merchant, string) string { return <-own.codes }, func(client.Merchant, string) { <-own.accepted })
	_, tail := l.appendedAfter(0)
	l.now.Advance(40 * 24 * time.Hour)

	l.must("audit key", false)
	l.must("wallet credit 10.00 --reference bank-2", false)
	l.run("payouts watch "+payout+" --timeout 1s", false) // the dispatchers run until it gives up

	if appended, _ := l.appendedAfter(tail); !slices.Equal(appended, []string{"WalletCredited"}) {
		t.Errorf("the commands appended %v", appended)
	}
}

func TestReadingCommandsAppendNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens the ledger once for each command")
	}
	t.Parallel()
	l, dir := newStoppedLedger(t), t.TempDir()
	code := func(shop client.Merchant, no string) string {
		return required(shop.SandboxCode(t.Context(), no, client.As("owner"))).Code
	}
	payout := l.fill(library.Options{}, code, func(shop client.Merchant, no string) { required(shop.AwaitPayout(t.Context(), no)) })
	orders, backup := filepath.Join(dir, "orders.csv"), filepath.Join(dir, "backup")
	required(0, os.WriteFile(orders, []byte("order_no,customer_account,total,state\n8,ann,80.00,completed\n9,bea,80.00,completed\n"), 0o600))
	l.must("orders import "+orders, false)
	l.must("disputes open "+payout+" --kind not_received --why late", false)
	l.must("backup "+backup, false)
	l.must("sms-exempt set 20.00", false)
	l.must("request --order 8 --amount 1.00 --reason shipping", true) // any dispatcher would submit it
	_, tail := l.appendedAfter(0)
	l.now.Advance(40 * 24 * time.Hour) // past every deadline

	bundle, key, policy := filepath.Join(dir, "bundle"), filepath.Join(dir, "key"), filepath.Join(dir, "policy.yaml")
	required(0, os.WriteFile(key, []byte(l.must("audit key", false)), 0o600))
	required(0, os.WriteFile(policy, []byte(l.must("policy show --template", false)), 0o600))
	arguments := map[string]string{
		"orders show": "8", "payouts show": payout, "attachments ls": payout, "policy check": policy, "wallet period": "--month 2026-03",
		"audit bundle": "--payout " + payout + " -f " + bundle, "audit extends": bundle, "verify": bundle + " --key " + key,
		"audit page": "-f -", "audit sample": "--month 2026-03 --seed s", "events tail": "--timeout 1s",
		"disputes show": payout + "-D1", "disputes print": payout + "-D1", "backup ls": backup, "backup verify": backup,
		"statement download": "none", "mappings show": "none", "token check": key,
		"request": "--check --order 9 --amount 2.00 --reason shipping",
	}
	arguments["audit replay"] = "--payout " + payout
	arguments["export events"] = "-f " + filepath.Join(dir, "events.jsonl")
	for _, table := range []string{"journal", "payouts", "quota", "trial-balance", "wallet"} {
		arguments["export "+table] = "--month 2026-03 -f " + filepath.Join(dir, table+".csv")
	}
	// These need a service or something that this ledger lacks, or end by their timeout.
	fails := []string{"events tail", "statement download", "mappings show", "token check", "context show", "webhooks ls", "webhooks deliveries"}
	for _, name := range append(slices.Sorted(maps.Keys(reading)), "request") {
		exit, out := l.run(name+" "+arguments[name], false)
		if exit != 0 && !slices.Contains(fails, name) {
			t.Errorf("amends %s: exit %d: %.200s", name, exit, out)
		}
		var appended []string
		appended, tail = l.appendedAfter(tail)
		if len(appended) > 0 {
			t.Errorf("amends %s appended %v", name, appended)
		}
	}

	l.must("wallet credit 10.00 --reference bank-2", false)
	if appended, _ := l.appendedAfter(tail); !slices.Contains(appended, "PayoutExpired") {
		t.Errorf("nothing was overdue: a writing command appended only %v", appended)
	}
}
