package server

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/kurrentreads"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/testenv"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

func TestMain(m *testing.M) {
	natstest.Serve()
	kurrentreads.Install()
	users.UseMinimalCost()
	testenv.Clear()
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

const adminPassword = "a long administrator phrase"

// connecting is a service with an administrator who is logged in to its console.
type connecting struct {
	t       *testing.T
	service atomic.Pointer[Service]
	browser *http.Client
	api     *client.Client
	stop    func()
	log     bytes.Buffer // complete after stop
	pages   bytes.Buffer // everything that the browser received
}

// startService starts a service that nobody is logged in to.
func startService(t *testing.T, env map[string]string, open node.Options) *connecting {
	env["AMENDS_NATS"] = settings.NATSOff
	cfg, err := settings.New(settings.File{}, func(name string) string { return env[name] }, func(string) (string, bool) { return "", false })
	c := &connecting{t: t}
	c.must(err)
	cfg.Set("log.level", "debug")
	served, ended := make(chan struct{}), make(chan error, 1)
	o := Options{
		Home: datadir.Home(t.TempDir()), Open: open, Config: cfg, Listen: "127.0.0.1:0", Log: &c.log,
		Front: func(s *Service, api http.Handler) (http.Handler, error) { return s.WithConsole(api, nil, nil) },
		Tell: func(_ context.Context, s *Service) error {
			if c.service.Swap(s) == nil {
				close(served)
			}
			return nil
		},
	}
	ctx, cancel := context.WithCancel(context.Background())
	go func() { ended <- Run(ctx, o) }()
	select {
	case <-served:
	case err := <-ended:
		t.Fatal(err)
	}
	c.stop = sync.OnceFunc(func() { cancel(); c.must(<-ended) })
	t.Cleanup(c.stop)
	return c
}

func startConnecting(t *testing.T, env map[string]string, open node.Options) *connecting {
	c := startService(t, env, open)
	ctx, s := t.Context(), c.service.Load()
	path, err := s.SetUpPath(ctx)
	c.must(err)
	anonymous, err := client.New(s.Address, client.Options{})
	c.must(err)
	session, err := anonymous.AcceptInvitation(ctx, types.InvitationAccept{Code: path[strings.LastIndexAny(path, "=/")+1:], Name: "admin", Password: adminPassword})
	c.must(err)
	c.api, err = client.New(s.Address, client.Options{Tokens: client.Token(session.Token)})
	c.must(err)
	jar, _ := cookiejar.New(nil)
	c.browser = &http.Client{Jar: jar}
	c.read(c.browser.PostForm(s.Address+"/console/login", url.Values{"name": {"admin"}, "password": {adminPassword}}))
	return c
}

func (c *connecting) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *connecting) read(response *http.Response, err error) string {
	c.t.Helper()
	c.must(err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	c.must(err)
	c.pages.Write(body)
	return string(body)
}

func (c *connecting) address(kind string) string {
	return c.service.Load().Address + "/console/platform/connections/" + kind
}

// submit saves a kind's form, and expects a text on the page that follows.
func (c *connecting) submit(kind, want string, fields ...string) string {
	c.t.Helper()
	form := url.Values{"do": {"save"}, "form_name": {"save"}, "password": {adminPassword}}
	for i := 0; i < len(fields); i += 2 {
		form.Set(fields[i], fields[i+1])
	}
	page := c.read(c.browser.PostForm(c.address(kind), form))
	if !strings.Contains(page, want) {
		_, main, _ := strings.Cut(page, "<main")
		c.t.Fatalf("%s %v: want %q in %.1500s", kind, fields, want, main)
	}
	return page
}

const connected = `id="connections"`

// newProvider is a bank, an SMS gateway and a group bot. It repeats a wrong token in its error.
func newProvider(t *testing.T, token string) (address string, calls *atomic.Int64) {
	calls = new(atomic.Int64)
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		calls.Add(1)
		w.Header().Set("Content-Type", "application/json")
		switch given := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "); {
		case !strings.HasPrefix(r.URL.Path, "/bank/"):
			fmt.Fprint(w, `{"errcode":0}`)
		case given != token:
			w.WriteHeader(http.StatusUnauthorized)
			fmt.Fprintf(w, `{"code":"unauthorized","detail":"unknown token %s"}`, given)
		case strings.Contains(r.URL.Path, "/balance"):
			fmt.Fprint(w, `{"balances":[{"available":"900.00","currency":"CNY"}]}`)
		default:
			w.WriteHeader(http.StatusNotFound)
			fmt.Fprint(w, `{"code":"payment_not_found"}`)
		}
	}))
	t.Cleanup(s.Close)
	return s.URL, calls
}

// Every group is connected in the console and used without a restart, and no secret shows anywhere.
func TestConnectInConsole(t *testing.T) {
	const token, wrongToken, botKey, bucketKey = "bank-token-5f1c9a7e", "wrong-token-77d0b3aa", "bot-key-0c4e61d2", "test-secret-key"
	const pem = "-----BEGIN PRIVATE KEY-----\nbm90IGEga2V5IGF0IGFsbA\n-----END PRIVATE KEY-----"
	signing := base64.StdEncoding.EncodeToString([]byte("twenty-four bytes of key"))
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	ctx, home := t.Context(), c.service.Load().Home
	provider, calls := newProvider(t, token)
	objects := s3test.New(t)
	s3, _ := url.Parse(objects.Address("p"))

	bank := []string{"set.address", provider + "/bank", "set.token", token}
	c.submit("http", `id="save"`, append(bank, "password", "not the password")...)
	if calls.Load() != 0 {
		t.Error("the provider was called without the password")
	}
	c.submit("http", `id="findings"`, "set.address", provider+"/bank", "set.token", wrongToken)
	c.submit("alipay", `id="findings"`, "set.app_id", "2021000000000001", "set.key", pem, "set.address", provider)
	c.submit("alipay", `id="save"`, "do", "unknown", "set.key", pem)
	c.submit("http", connected, bank...)
	c.submit("http", connected, "set.address", provider+"/bank") // the token is kept
	// An empty field would now keep the old token unnoticed.
	refused := c.submit("http", `id="e-password"`, append(bank, "password", "not the password")...)
	if !regexp.MustCompile(`<input id="f-set.token"[^>]* required`).MatchString(refused) {
		t.Error("a secret that was not saved need not be entered again")
	}
	c.submit("http", "enter this secret again", "set.address", provider+"/elsewhere")
	c.submit("webhook", connected, "set.address", provider+"/sms", "set.secret", "whsec_"+signing, "phone", "+8613800138000")

	bucket := []string{"set.bucket", s3.Host, "set.endpoint", s3.Query().Get("endpoint"), "set.key_id", "test-access-key", "set.key_secret", bucketKey}
	c.submit("s3", "download the recovery key first", bucket...)
	var key datadir.Secrets
	c.must(json.Unmarshal([]byte(c.submit("s3", `"vault"`, "do", "recovery_key", "key_password", adminPassword)), &key))
	c.submit("s3", connected, bucket...)
	own, err := home.ReadSecrets()
	c.must(err)
	if key.Checksum() != own.Sum {
		t.Error("the recovery key is not the ledger's secrets")
	}

	c.submit("wecom", connected, "set.address", provider+"/bot?key="+botKey)
	c.submit("claims", "does not lead to this ledger", "set.url", provider)
	c.submit("claims", connected, "set.url", strings.Replace(c.service.Load().Address, "127.0.0.1", "localhost", 1))
	sandbox, err := c.api.Sandbox(ctx)
	if err != nil || sandbox != (types.Sandbox{Payouts: types.SandboxAll, SMS: true}) || len(objects.Objects()) > 0 {
		t.Errorf("a staged connection is in use: %+v, %d objects, %v", sandbox, len(objects.Objects()), err)
	}

	c.must(<-c.service.Load().Reopen(func(context.Context) (err error) {
		for _, name := range []string{"rails", "sms.yaml", "backup.yaml"} {
			if err == nil {
				err = os.Rename(home.Staged().Path(name), home.Path(name))
			}
		}
		return err
	}))
	poll.Until(t, "the backup starts", func() bool { return len(objects.Objects()) > 0 })
	c.submit("http", "pays from another account", "set.address", provider+"/bank/2", "set.token", token)
	c.submit("http", connected, "set.address", provider+"/bank", "closed", "yes")
	if rails, err := c.api.Rails(ctx, false); err != nil || rails.Rails[0].Rail != "http" || !rails.Rails[0].Closed || rails.Rails[0].Trouble != "" {
		t.Errorf("the change is not in effect: %+v, %v", rails, err)
	}
	all, err := c.api.Connections(ctx)
	c.must(err)
	fmt.Fprint(&c.pages, all)
	for _, k := range all.Kinds {
		if page := c.read(c.browser.Get(c.address(k.Kind))); !strings.Contains(page, "<li>") || strings.Contains(page, "connect.set.") || !strings.Contains(page, `id="save"`) {
			t.Errorf("the form of %s lacks its checklist or a label", k.Kind)
		}
	}
	c.submit("wecom", connected, "do", "remove", "remove_password", adminPassword)
	c.submit("http", "no removable connection", "do", "remove", "remove_password", adminPassword)

	changes, err := c.api.AccessChanges(ctx, client.Page{Limit: 9})
	c.must(err)
	var recorded []string
	for _, change := range changes.Changes {
		recorded = append(recorded, change.Action+" "+change.ID)
	}
	const saved = "connection_saved "
	at := func(address string) string { return "@" + strings.TrimPrefix(address, "http://") }
	host, claimHost := at(provider), at(strings.Replace(c.service.Load().Address, "127.0.0.1", "localhost", 1))
	if diff := cmp.Diff([]string{
		"connection_removed wecom/wecom" + host, saved + "http/http" + host, saved + "claims/claims" + claimHost, saved + "wecom/wecom" + host, saved + "s3/backup" + at(s3.Query().Get("endpoint")),
		"recovery_key_downloaded " + key.Sum, saved + "webhook/sms" + host, saved + "http/http" + host, saved + "http/http" + host,
	}, recorded); diff != "" {
		t.Errorf("recorded (-want +got):\n%s", diff)
	}

	c.submit("wecom", connected, "set.address", provider+"/bot?key="+botKey)
	c.read(c.browser.Get(c.address("wecom")))
	c.stop()
	if c.service.Load().Claims == nil {
		t.Error("claim links are not enabled")
	}
	places := map[string][]byte{"a page": c.pages.Bytes(), "the service log": c.log.Bytes()}
	c.must(filepath.WalkDir(string(home), func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			places[name], err = os.ReadFile(name)
		}
		return err
	}))
	if !bytes.Contains(places[home.Path("rails/http.yaml")], []byte("encrypted:")) || c.log.Len() == 0 {
		t.Error("the search misses the rail's file or the service log")
	}
	for place, content := range places {
		for _, secret := range []string{token, wrongToken, botKey, bucketKey, signing, strings.Fields(pem)[3], adminPassword} {
			if bytes.Contains(content, []byte(secret)) || bytes.Contains(content, []byte(base64.RawStdEncoding.EncodeToString([]byte(secret)))) {
				t.Errorf("%s contains %s", place, secret)
			}
		}
	}
}

func TestLowBalanceIsReadInTheShopsCurrency(t *testing.T) {
	t.Parallel()
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	provider, _ := newProvider(t, "")
	bot := provider + "/bot?key=k"
	c.submit("wecom", `id="e-set.low"`, "set.address", bot, "set.low", "500") // no shop says which currency
	_, err := c.api.Merchant("shop").Put(t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY"}, Owner: &types.Operator{ID: "owner", Phone: "+8613800138000"},
	})
	c.must(err)
	poll.Until(t, "the console lists the shop", func() bool {
		return strings.Contains(c.read(c.browser.Get(c.service.Load().Address+"/console/platform")), "/merchants/shop")
	})
	c.submit("wecom", `id="e-set.low"`, "set.address", bot, "set.low", "500 yuan each")
	c.submit("wecom", connected, "set.address", bot, "set.low", "1,500")
	all, err := c.api.Connections(t.Context())
	c.must(err)
	if low := all.Connections[0].Settings["low"]; low != "1500 CNY" {
		t.Errorf("the threshold is %q", low)
	}
}

// Another node takes the connection over, and no real rail gets a wallet that the sandbox has filled.
func TestConnectOnCluster(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	open := node.Options{Store: datadir.Engine{Address: natstest.New(t).URL}, Views: projtest.PostgresURL(t)}
	a := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, open)
	b := startService(t, map[string]string{"AMENDS_SERVE_LEDGER_KEYS": a.service.Load().Home.SecretsFile()}, open)
	ctx := t.Context()
	policy := testpolicy.JSON(testpolicy.Plain("CNY"))
	_, err := a.api.PublishPolicy(ctx, "standard", policy)
	a.must(err)
	for id, phone := range map[string]string{"tried": "+8613800138001", "new": "+8613800138002"} {
		_, err = a.api.Merchant(id).Put(ctx, types.MerchantPut{
			Profile: types.MerchantProfile{Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"},
			Owner:   &types.Operator{ID: "boss", Phone: phone},
		})
		a.must(err)
	}
	_, err = a.api.Merchant("tried").Credit(ctx, types.Movement{Money: types.Money{Amount: "100.00", Currency: "CNY"}, Reference: "sample"})
	a.must(err)

	provider, _ := newProvider(t, "token-1")
	bank := []string{"set.address", provider + "/bank", "set.token", "token-1"}
	a.submit("http", "was topped up with", bank...)
	a.submit("http", "no merchant has the id", append(bank, "merchants", "nwe")...)
	a.submit("http", connected, append(bank, "merchants", "new")...)
	poll.Until(t, "the other node has the rail", func() bool { return b.service.Load().Connected.Rail("http") != nil })
	if trouble := b.service.Load().Troubles()["http"]; trouble != "" {
		t.Errorf("the other node cannot use the rail: %s", trouble)
	}
	a.submit("http", connected, append(bank, "name", "second", "merchants", "tried", "keep_top_ups", "yes")...)
}

// Without the operator's leave, the console reaches neither this machine's servers nor its files.
func TestConnectIsGuarded(t *testing.T) {
	allowed, other := t.TempDir(), t.TempDir()
	c := startConnecting(t, map[string]string{"AMENDS_CONSOLE_REFERENCES": "file:" + allowed + "/"}, node.Options{})
	provider, calls := newProvider(t, "token")
	const refused = "webhooks.networks"
	c.submit("http", refused, "set.address", provider+"/bank", "set.token", "token-1")
	c.submit("wecom", refused, "set.address", provider+"/bot")
	c.submit("claims", refused, "set.url", provider)
	c.submit("shop", refused, "set.address", provider, "set.secret", shopSecret)
	c.submit("mail", refused, "set.server", strings.TrimPrefix(provider, "http://"), "set.from", "a@shop.example", "set.to", "b@shop.example")
	c.submit("s3", `"vault"`, "do", "recovery_key", "key_password", adminPassword)
	c.submit("s3", refused, "set.bucket", "backups", "set.endpoint", provider, "set.key_id", "id", "set.key_secret", "secret-1")

	for _, dir := range []string{allowed, other} {
		c.must(os.WriteFile(filepath.Join(dir, "token"), []byte("token-2"), 0o600))
	}
	t.Setenv("BANK_TOKEN", "token-3")
	for reference, want := range map[string]string{
		"file:" + allowed + "/token":                                 refused, // it was read, and the call was made
		"file:" + other + "/token":                                   "not allowed: paste",
		"file:" + allowed + "/../" + filepath.Base(other) + "/token": "not allowed: paste",
		"env:BANK_TOKEN":                                             "not allowed: paste",
	} {
		c.submit("http", want, "set.address", provider+"/bank", "set.token", reference)
	}
	c.submit("http", "not allowed: paste", "set.address", "file:"+allowed+"/token", "set.token", "token-1")
	if calls.Load() != 0 {
		t.Errorf("the provider was called %d times", calls.Load())
	}
}

// Saving in the console reopens the ledger, which must not take it live with a rail that was added by hand.
func TestReopeningKeepsTheSandbox(t *testing.T) {
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	provider, _ := newProvider(t, "token")
	t.Setenv("BANK_TOKEN", "token")
	rail := connection.Connection{
		Name: "http", Kind: "http", File: c.service.Load().Home.Path("rails/http.yaml"), Settings: map[string]string{"address": provider + "/bank", "token": "env:BANK_TOKEN"},
	}
	c.must(rail.Create())
	c.submit("wecom", connected, "set.address", provider+"/bot")
	poll.Until(t, "the ledger has reopened", func() bool { return c.service.Load().Reopened })
	s := c.service.Load()
	if head, err := s.Store.Head(t.Context(), domain.LiveStream); err != nil || head >= 0 || !strings.HasPrefix(s.Troubles()["http"], "RESTART_NEEDED") {
		t.Errorf("the live stream is at %d (%v), and the rail reports %q", head, err, s.Troubles()["http"])
	}
}
