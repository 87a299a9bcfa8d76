package api

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net/http/httptest"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/replica"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/payout/inbox"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/sms"
)

// world is a server with all its parts, in memory, or several servers behind a round-robin proxy.
type world struct {
	t      testing.TB
	server *Server
	http   *httptest.Server
	fs     vfs.FS
	store  eventstore.Store
	keys   *keyindex.Index
	ledger *ledger.Ledger
	views  *projections.DB
	runner *projections.Runner
	inbox  *inbox.Inbox
	vault  *vault.Vault
	log    *logBuffer

	options  Options // before change
	change   func(*Options)
	db       *pgsql.Shared // nil: there is one server
	servers  []*Server     // the first is server
	replicas []*replica.Node

	clock     earlierClock // of the ledger
	textsFail atomic.Bool  // the provider of texts takes none
}

// key32 is a key of the right length.
var key32 = []byte("thirty-two bytes are a good key!")

// testTokens are callers by their token: "role:merchant:subject", and the second at
// which a second factor was proved.
type testTokens struct{}

func (testTokens) Verify(_ context.Context, token string) (identity.Principal, error) {
	part := strings.Split(token, ":")
	p := identity.Principal{}
	switch len(part) {
	case 3:
	case 4: // when a second factor was proved
		at, err := strconv.ParseInt(part[3], 10, 64)
		if err != nil {
			return p, &identity.Refusal{Kind: identity.BadSignature}
		}
		p.SecondFactorAt = time.Unix(at, 0)
	default:
		return p, &identity.Refusal{Kind: identity.BadSignature}
	}
	p.Role, p.Merchant, p.Subject = domain.Role(part[0]), part[1], part[2]
	return p, nil
}

func (testTokens) VerifyLogin(context.Context, string) ([]identity.Principal, error) {
	return nil, &identity.Refusal{Kind: identity.UnknownIssuer}
}

// Tokens of the test's callers.
const (
	asPlatform = "platform::market"
	asAuditor  = "auditor::eve"
	asOwner    = "owner:m1:boss"
	asAgent    = "agent:m1:amy"
	asForeign  = "owner:m2:chief"
)

// logBuffer collects what is logged.
type logBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *logBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *logBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

func newWorld(t testing.TB) *world { return newWorldWith(t, nil) }

// lazyRoutes builds each route on its first use. It is for tests that open a server for each case.
func lazyRoutes(o *Options) { o.Brief = true }

// newWorldWith is a world whose server has changed options.
func newWorldWith(t testing.TB, change func(*Options)) *world {
	t.Helper()
	return openWorld(t, roundrobin.Enabled(), change)
}

// openWorld calls change, which may be nil, for each server.
func openWorld(t testing.TB, several bool, change func(*Options)) *world {
	t.Helper()
	return openMetered(t, several, change, nil)
}

// openMetered counts what the server and the ledger read, unless m is nil.
func openMetered(t testing.TB, several bool, change func(*Options), m *meter) *world {
	t.Helper()
	if change == nil {
		change = func(*Options) {}
	}
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	fs := vfs.NewMem()
	w := &world{t: t, log: &logBuffer{}, fs: fs, change: change}
	if several {
		w.db = roundrobin.Database(t)
	}
	log, err := segment.Open(ctx, segment.Options{Dir: "/log", FS: fs})
	must(err)
	if w.store = log; several {
		w.store = replica.SharedLog{Log: log}
	}
	background := w.store
	if m == nil {
		w.views, err = projections.OpenMemory(projections.Options{})
	} else {
		m.Log, w.store = log, m
		w.views, err = projections.OpenSQLite(m.views, projections.Options{Query: m.query})
	}
	must(err)
	w.vault, err = vault.OpenMemory(key32, nil)
	must(err)
	w.openLedger()
	codes, err := sms.NewCodes(key32)
	must(err)
	w.runner, err = projections.NewRunner(background, w.views, []*projections.View{
		wallet.View(), quota.View(), records.View(), exposure.View(), refusals.View(), statistics.View(),
	}, projections.RunnerOptions{})
	must(err)
	table, err := orders.OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	must(err)
	w.inbox = inbox.New(smsdispatch.Codebook{Store: w.store, Codes: codes}, 0)
	sender := smsdispatch.NewDispatcher(smsdispatch.Options{
		Ledger: w.ledger, Store: background, Keeper: &follow.Memory{}, Sender: texter{w.inbox, &w.textsFail}, Codes: codes, Phones: w.vault, Log: slog.New(slog.DiscardHandler),
	})
	run, stop := context.WithCancel(context.Background())
	var ended sync.WaitGroup
	ended.Go(func() { _ = w.runner.Run(run) })
	ended.Go(func() { _ = sender.Run(run) })
	guard, err := totp.New(totp.Options{Clock: clocktest.Clock{}, Store: totp.OpenFile(fs, "/totp.json"), Key: key32})
	must(err)
	hooks, err := webhooks.Open(ctx, webhooks.Options{Clock: clocktest.Clock{}, Store: w.store, File: ":memory:", Key: key32}) // it does not run: nobody is called
	must(err)
	t.Cleanup(sync.OnceFunc(func() { hooks.Close() }))
	o := Options{
		Webhooks: hooks, Factors: guard, Exports: t.TempDir(), StatementFiles: t.TempDir(), StepUp: func(p identity.Principal) (string, time.Time, error) {
			at := clocktest.Now()
			return string(p.Role) + ":" + p.Merchant + ":" + p.Subject + ":" + number(at.Unix()), at.Add(identity.StepUpTTL), nil
		},
		Clock:  clocktest.Clock{},
		Past:   ledger.NewPast(w.store, fs, "/past"),
		Ledger: w.ledger, Store: w.store, Views: w.views, Runner: w.runner, Vault: w.vault, Orders: table, Tokens: testTokens{},
		NextSend: sender.NextSend, SendVerdict: sender.SendVerdict,
		ClaimURL:    testClaimURL,
		Attachments: attachment.Open(filepath.Join(t.TempDir(), "attachments.db")), FetchReceipt: func(context.Context, string, string) error { return nil },
		Timeout: poll.Timeout, Version: "test", Log: slog.New(slog.NewJSONHandler(w.log, &slog.HandlerOptions{Level: slog.LevelDebug})),
	}
	o.Upkeep.VoidTests = func(ctx context.Context, by ledger.Request) (int, error) { // a node would look for the tests
		by.Key, by.Command = uuid.NewString(), domain.VoidPayout{Payout: domain.PayoutNo(uuid.Nil)}
		_, err := w.ledger.Do(ctx, by)
		return 0, err
	}
	w.addUsers(&o)
	w.options = o
	change(&o)
	w.serve(o)
	// A finished parallel test still holds its cleanups. OnceFunc lets the servers be collected.
	t.Cleanup(sync.OnceFunc(func() {
		if err := w.stopServing(); err != nil {
			t.Error(err)
		}
		stop()
		ended.Wait()
		for _, close := range []func() error{table.Close, w.views.Close, w.ledger.Close, w.keys.Close, w.vault.Close, w.store.Close} {
			if err := close(); err != nil {
				t.Error(err)
			}
		}
	}))
	return w
}

// texter is the inbox, or a provider that takes nothing.
type texter struct {
	*inbox.Inbox
	fails *atomic.Bool
}

func (t texter) Send(ctx context.Context, m sms.Message) (string, error) {
	if t.fails.Load() {
		return "", sms.ErrRejected
	}
	return t.Inbox.Send(ctx, m)
}

// texted waits until it is recorded what became of a payout's code.
func (w *world) texted(no string) {
	w.t.Helper()
	poll.Until(w.t, "the code of "+no+" is sent or has failed", func() (over bool) {
		if err := w.ledger.View(w.t.Context(), "m1", func(m *domain.Merchant) {
			c := m.Payouts[no].Challenge
			over = c.Sent || c.SendFailed
		}); err != nil {
			w.t.Fatal(err)
		}
		return over
	})
}

// earlierClock is some days behind.
type earlierClock struct{ days atomic.Int64 }

func (c *earlierClock) Now() time.Time {
	return clocktest.Now().Add(time.Duration(c.days.Load()) * -24 * time.Hour)
}

// open makes merchant m1 with owner boss and agent amy, who may pay.
func (w *world) open() {
	w.t.Helper()
	w.openAs("m1", "boss", "amy")
}

func (w *world) openAs(merchant, owner, agent string) {
	w.t.Helper()
	w.want(w.send(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(testpolicy.Plain("CNY")), "Idempotency-Key", "policy"), 200, nil)
	m := "/v1/merchants/" + merchant
	boss := "owner:" + merchant + ":" + owner
	w.want(w.send(asPlatform, "PUT", m, map[string]any{
		"profile": types.MerchantProfile{
			Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard",
		},
		"owner": types.Operator{ID: owner, Phone: "+8613800138000"},
	}, "Idempotency-Key", "register"), 200, nil)
	w.want(w.send(boss, "PUT", m+"/service", types.ServiceOpen{Agreement: "1"}), 200, nil)
	w.want(w.send(asPlatform, "POST", m+"/wallet/credits", types.Movement{Money: cny("1000.00"), Reference: "bank-1"}, "Idempotency-Key", "credit"), 201, nil)
	w.want(w.send(boss, "POST", m+"/agents", types.Operator{ID: agent, Phone: "+8613900139000"}), 200, nil)
	w.want(w.send(boss, "PATCH", m+"/agents/"+agent, types.AgentPatch{Permissions: []string{"view", "initiate", "export"}}), 200, nil)
	daily := cny("500.00")
	w.want(w.send(boss, "PUT", m+"/quotas/"+agent, types.QuotaPut{DailyAmount: &daily, DailyCount: 30}), 200, nil)
}

// order states the facts of an order of m1.
func (w *world) order(no string) {
	w.t.Helper()
	placed := clocktest.Now().Add(-24 * time.Hour)
	w.want(w.send(asPlatform, "PUT", "/v1/merchants/m1/orders/"+no, types.OrderFacts{
		State: "completed", Customer: "buyer-" + no, Total: cny("300.00"), PlacedAt: &placed, CompletedAt: &placed,
	}), 204, nil)
}

// tail is the position of the log's last event.
func (w *world) tail() string {
	w.t.Helper()
	tail, err := w.store.Tail(w.t.Context())
	if err != nil {
		w.t.Fatal(err)
	}
	return number(int64(tail))
}

// restart closes the ledger and opens it again on the same log, with another server
// on the same other parts.
func (w *world) restart() {
	w.t.Helper()
	if err := errors.Join(w.stopServing(), w.ledger.Close(), w.keys.Close()); err != nil {
		w.t.Fatal(err)
	}
	w.openLedger()
	o := w.server.o
	o.Ledger, o.Metrics = w.ledger, nil
	o.NextSend, o.SendVerdict = w.idleSender(w.ledger)
	w.serve(o)
}

// idleSender returns Options.NextSend and Options.SendVerdict of a dispatcher that sends nothing.
func (w *world) idleSender(l *ledger.Ledger) (next, verdict func(context.Context, string, domain.SMSChallengeIssued) (time.Time, error)) {
	w.t.Helper()
	codes, err := sms.NewCodes(key32)
	if err != nil {
		w.t.Fatal(err)
	}
	idle := smsdispatch.NewDispatcher(smsdispatch.Options{Ledger: l, Store: w.store, Keeper: &follow.Memory{}, Sender: w.inbox, Codes: codes, Phones: w.vault})
	return idle.NextSend, idle.SendVerdict
}

// openLedger opens the ledger and its keys on the world's log.
func (w *world) openLedger() {
	w.t.Helper()
	var err error
	if w.keys, err = keyindex.Open(keyindex.Options{Dir: "/keys", FS: w.fs}); err != nil {
		w.t.Fatal(err)
	}
	codes, err := sms.NewCodes(key32)
	if err != nil {
		w.t.Fatal(err)
	}
	if w.ledger, err = ledger.Open(w.t.Context(), ledger.Options{
		Store: w.store, Keys: w.keys, Codes: codes, Clock: &w.clock, FingerprintKey: key32,
	}); err != nil {
		w.t.Fatal(err)
	}
}

func cny(amount string) types.Money { return types.Money{Amount: amount, Currency: "CNY"} }

func number(n int64) string { return strconv.FormatInt(n, 10) }

// submitted is a payout that is with a rail.
func (w *world) submitted(order, rail string) (no string) {
	w.t.Helper()
	w.order(order)
	var asked types.PayoutReceipt
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: order}, "Idempotency-Key", order), 201, &asked)
	code, err := w.inbox.Code(w.t.Context(), "m1", asked.PayoutNo)
	if err != nil {
		w.t.Fatal(err)
	}
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts/"+asked.PayoutNo+":confirm", types.Deed{Code: code}, "Idempotency-Key", order+"c"), 200, nil)
	w.process(domain.SubmitPayout{Payout: asked.PayoutNo, Rail: rail}, "submit "+order)
	return asked.PayoutNo
}

// process gives a command as what pays does.
func (w *world) process(c domain.Command, key string) {
	w.t.Helper()
	receipt, err := w.ledger.Do(w.t.Context(), ledger.Request{Merchant: "m1", Key: key, Actor: domain.Actor{Role: domain.RoleProcessor}, Command: c})
	if err != nil || receipt.Refusal() != nil {
		w.t.Fatalf("%T: %v %+v", c, err, receipt)
	}
}
