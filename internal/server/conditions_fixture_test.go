package server

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// outside is what all nodes of a watched ledger share: the time, a bank that follows
// rails/bank/openapi.yaml, an SMS gateway and a WeCom bot.
type outside struct {
	url     string
	skipped atomic.Int64 // added to the machine's time
	orders  atomic.Int64
	fault   atomic.Pointer[func(http.ResponseWriter, *http.Request) (handled bool)]

	mu          sync.Mutex
	payments    map[string]map[string]any
	days        map[string]string // the rows of each statement
	uploadsOnly bool              // the bank offers no daily statements
	titles      []string          // of the bot's messages
}

func (o *outside) now() time.Time { return time.Now().Add(time.Duration(o.skipped.Load())) }

// fail replaces the responses under a path until repair.
func (o *outside) fail(path string, status int, body string) {
	o.fault.Store(new(func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasPrefix(r.URL.Path, path) {
			return false
		}
		w.WriteHeader(status)
		fmt.Fprint(w, body)
		return true
	}))
}

func (o *outside) repair() { o.fault.Store(nil) }

func (o *outside) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	if fault := o.fault.Load(); fault != nil && (*fault)(w, r) {
		return
	}
	var body map[string]any
	_ = json.NewDecoder(r.Body).Decode(&body) // a GET has none
	o.mu.Lock()
	defer o.mu.Unlock()
	reference, queries := strings.CutPrefix(r.URL.Path, "/bank/payments/")
	switch {
	case r.URL.Path == "/bot":
		title, _, _ := strings.Cut(body["text"].(map[string]any)["content"].(string), "\n")
		o.titles = append(o.titles, title)
		fmt.Fprint(w, `{"errcode":0}`)
	case r.URL.Path == "/bank/payments" && strings.Contains(fmt.Sprint(body), closedAccount):
		body["state"], body["code"] = "failed", "account_closed"
		o.payments[body["reference"].(string)] = body
		_ = json.NewEncoder(w).Encode(body)
	case r.URL.Path == "/bank/payments":
		body["state"], body["id"] = "paid", fmt.Sprint("B-", body["reference"])
		o.payments[body["reference"].(string)] = body
		at := o.now().UTC()
		o.days[at.Format(time.DateOnly)] += fmt.Sprintf("%s,paid,%s,CNY,%s,,%s\n", body["reference"], body["amount"], body["id"], at.Format(time.RFC3339))
		_ = json.NewEncoder(w).Encode(body)
	case queries && o.payments[reference] != nil:
		_ = json.NewEncoder(w).Encode(o.payments[reference])
	case queries:
		http.Error(w, `{"code":"payment_not_found"}`, http.StatusNotFound)
	case r.URL.Path == "/bank/balances":
		fmt.Fprint(w, `{"balances":[{"available":"9000.00","currency":"CNY"}]}`)
	case strings.HasPrefix(r.URL.Path, "/bank/statements/"):
		o.statement(w, path.Base(r.URL.Path))
	default:
		fmt.Fprint(w, `{"id":"1"}`)
	}
}

func (o *outside) statement(w http.ResponseWriter, day string) {
	if o.days[day] == "" || o.uploadsOnly {
		http.Error(w, `{"code":"no_statement"}`, http.StatusNotFound)
		return
	}
	w.Header().Set("Content-Type", "text/csv")
	fmt.Fprint(w, "reference,outcome,amount,currency,rail_id,code,settled_at\n", o.days[day])
}

func (o *outside) messages() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Clone(o.titles)
}

// told counts the notifications of a condition's start and of its end.
func (o *outside) told(name string) (count [2]int) {
	en := texts.In("en")
	for _, title := range o.messages() {
		switch what := en.Say("condition." + name); title {
		case what:
			count[0]++
		case en.Say("condition.cleared", "what", what):
			count[1]++
		}
	}
	return count
}

// watched is a node of a live ledger with one merchant, a continuous backup and a notification channel.
type watched struct {
	*outside
	t    *testing.T
	home datadir.Home
	free atomic.Int64 // bytes on its disk

	// These apply at the next start.
	options Options
	env     map[string]string
	file    settings.File

	service *Service
	stop    func()
	api     *client.Client // over the socket
	m1      client.Merchant
	browser *http.Client

	// What the steps of a case share.
	undo     func()
	kurrent  *kurrenttest.Fake
	nats     *natstest.Server
	bucket   *s3test.Server
	database *database
}

func newWatched(t *testing.T) *watched {
	o := &outside{payments: map[string]map[string]any{}, days: map[string]string{}}
	server := httptest.NewServer(o)
	t.Cleanup(server.Close)
	o.url = server.URL
	w := o.node(t, map[string]string{
		"AMENDS_NATS": settings.NATSOff, "AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1",
		"AMENDS_BACKUP_TO": t.TempDir(), "AMENDS_BACKUP_INTERVAL": "1s",
	})
	w.write("rails/http.yaml", "kind: http\naddress: "+o.url+"/bank\ntoken: "+w.secret("token", "the bank's token"))
	w.write("sms.yaml", "kind: webhook\naddress: "+o.url+"/sms\nsecret: "+w.secret("sms", shopSecret))
	w.write("notices/wecom.yaml", "kind: wecom\naddress: "+w.secret("bot", o.url+"/bot?key=1"))
	return w
}

// secret returns the end of a line of settings that refers to the value.
func (w *watched) secret(name, value string) string {
	path := filepath.Join(w.t.TempDir(), name)
	w.must(os.WriteFile(path, []byte(value), 0o600))
	return "file:" + path + "\n"
}

func (o *outside) node(t *testing.T, env map[string]string) *watched {
	dir := valueOf(os.MkdirTemp("", "amends")) // t.TempDir is too long for a socket
	t.Cleanup(func() { os.RemoveAll(dir) })
	w := &watched{outside: o, t: t, home: datadir.Home(dir), env: maps.Clone(env), browser: &http.Client{Jar: valueOf(cookiejar.New(nil))}}
	w.free.Store(100 << 30)
	return w
}

func (w *watched) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *watched) write(name, content string) {
	w.must(os.MkdirAll(filepath.Dir(w.home.Path(name)), 0o700))
	w.must(os.WriteFile(w.home.Path(name), []byte(content), 0o600))
}

func (w *watched) read(name string) string { return string(valueOf(os.ReadFile(w.home.Path(name)))) }

func (w *watched) start() {
	w.t.Helper()
	o := w.options
	o.Config = valueOf(settings.New(w.file, func(name string) string { return w.env[name] }, func(string) (string, bool) { return "", false }))
	o.Home, o.Listen, o.Log, o.Open.Clock = w.home, "127.0.0.1:0", io.Discard, clock.Movable(w.now)
	o.freeBytes = func(string) (int64, error) { return w.free.Load(), nil }
	o.Front = func(s *Service, api http.Handler) (http.Handler, error) { return s.WithConsole(api, nil, nil) }
	served, ended := make(chan *Service, 1), make(chan error, 1)
	o.Tell = func(_ context.Context, s *Service) error { served <- s; return nil }
	ctx, cancel := context.WithCancel(context.Background())
	go func() { ended <- Run(ctx, o) }()
	select {
	case w.service = <-served:
	case err := <-ended:
		w.t.Fatal(err)
	}
	w.stop = sync.OnceFunc(func() { cancel(); <-ended })
	w.t.Cleanup(w.stop)
	socket := &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", w.home.Path("serve.sock"))
	}}
	w.api = valueOf(client.New("http://localhost", client.Options{Transport: socket}))
	w.m1 = w.api.Merchant("m1")
}

// restart makes changes while the service is stopped.
func (w *watched) restart(changes ...func()) {
	w.stop()
	for _, change := range changes {
		change()
	}
	w.start()
}

// openShop starts the service, and pays once. Payouts up to 20.00 need no code.
func (w *watched) openShop() {
	w.start()
	if w.env["AMENDS_BACKUP_TO"] != "" {
		w.saveRecoveryKey()
	}
	w.registerShop()
	w.pay()
}

func (w *watched) registerShop() {
	ctx := w.t.Context()
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
	valueOf(w.m1.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	valueOf(w.api.PublishPolicy(ctx, "standard", testpolicy.Only(`{"sms_exempt_max":{"amount":"20.00","currency":"CNY"}}`)))
	valueOf(w.m1.Credit(ctx, types.Movement{Money: yuan("500.00"), Reference: "bank-1"}))
	valueOf(w.m1.OpenService(ctx, "1.1", asOwner))
	valueOf(w.m1.SetSMSExemption(ctx, yuan("20.00"), asOwner))
}

const (
	somePayee     = "bank:6222020000000000007, Lin Yu"
	closedAccount = "6200000000000013"
)

func (w *watched) request(amount, payee string) (payout string) {
	no := fmt.Sprint("o", w.orders.Add(1))
	w.must(w.m1.PutOrder(w.t.Context(), no, types.OrderFacts{Total: yuan("80.00"), Customer: "buyer-" + no, Payee: payee}))
	q := types.PayoutRequest{OrderNo: no, Reason: "shipping", Money: yuan(amount)}
	return valueOf(w.m1.RequestPayout(w.t.Context(), q, asOwner)).Value.PayoutNo
}

func (w *watched) pay() {
	w.t.Helper()
	w.awaitStatus(w.request("5.00", somePayee), "PAID")
}

func (w *watched) awaitStatus(payout, status string) {
	w.t.Helper()
	poll.Until(w.t, payout+" to be "+status, func() bool { return valueOf(w.m1.Payout(w.t.Context(), payout)).Status == status })
}

// pass moves the clock. Each node checks before and after that, and sends what is due.
func (w *watched) pass(d time.Duration, others ...*watched) {
	all := append(others, w)
	for _, step := range []time.Duration{0, d} {
		w.skipped.Add(int64(step))
		var nodes sync.WaitGroup
		for _, n := range all {
			nodes.Go(func() {
				n.service.conditions.Round(w.t.Context())
				for _, channel := range n.service.notifiers {
					_ = channel.Deliver(w.t.Context()) // the tests count what arrives
				}
			})
		}
		nodes.Wait()
	}
}

// await waits until Health has a condition or not, and moves the clock by step after each look.
func (w *watched) await(name string, present bool, step time.Duration) (found types.Condition) {
	w.t.Helper()
	poll.For(w.t, func() error {
		health, err := w.api.Health(w.t.Context())
		i := slices.IndexFunc(health.Conditions, func(c types.Condition) bool { return c.Name == name })
		if err != nil || (i >= 0) != present {
			w.skipped.Add(int64(step))
			return fmt.Errorf("Health has %s: want %t; got %+v, %v", name, present, health.Conditions, err)
		}
		if present {
			found = health.Conditions[i]
		}
		return nil
	})
	return found
}

func (w *watched) get(path string) string {
	response := valueOf(w.browser.Get(w.service.Address + path))
	defer response.Body.Close()
	return string(valueOf(io.ReadAll(response.Body)))
}

// scrape reads the metrics from this machine.
func (w *watched) scrape(token string) (status int, page string) {
	r := valueOf(http.NewRequestWithContext(w.t.Context(), http.MethodGet, w.service.Address+"/metrics", nil))
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	response := valueOf(w.browser.Do(r))
	defer response.Body.Close()
	return response.StatusCode, string(valueOf(io.ReadAll(response.Body)))
}

func (w *watched) addOwner() {
	code := valueOf(w.m1.InviteMember(w.t.Context(), types.MemberInvite{Role: "owner"})).Code
	anonymous := valueOf(client.New(w.service.Address, client.Options{}))
	valueOf(anonymous.AcceptInvitation(w.t.Context(), types.InvitationAccept{Code: code, Name: "mei", Password: adminPassword}))
	w.logIn()
}

func (w *watched) logIn() {
	form := url.Values{"name": {"mei"}, "password": {adminPassword}}
	w.must(valueOf(w.browser.PostForm(w.service.Address+"/console/login", form)).Body.Close())
}
