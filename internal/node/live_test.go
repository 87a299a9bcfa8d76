package node_test

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"iter"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

func check(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, h datadir.Home, o node.Options) *served {
	t.Helper()
	m, err := node.Open(t.Context(), h, o)
	check(t, err)
	t.Cleanup(func() { m.Close() })
	return &served{&ledgertest.World{T: t, Ledger: m.Ledger, Store: m.Store}, m}
}

func write(t *testing.T, h datadir.Home, name, text string) {
	t.Helper()
	file := filepath.Join(string(h), name)
	check(t, os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600))
}

// lose deletes the settings of all providers, and everything under cursors/.
func lose(t *testing.T, h datadir.Home) {
	t.Helper()
	check(t, os.RemoveAll(h.Connections()), os.RemoveAll(h.Texting()), os.RemoveAll(h.Cursors()))
}

// realTopUps lets a rail spend what ledgertest credits when it opens a merchant.
const realTopUps = "keep_top_ups: true\n"

// connectBank writes the settings of the rail http, whose bank pays at once.
func connectBank(t *testing.T, h datadir.Home, more string) *fakeBank {
	t.Helper()
	bank := &fakeBank{paid: map[string]string{}, confirmed: true}
	server := httptest.NewServer(bank)
	t.Cleanup(server.Close)
	write(t, h, "token", "t0ken")
	write(t, h, "rails/http.yaml", "kind: http\naddress: "+server.URL+"\ntoken: file:"+filepath.Join(string(h), "token")+"\n"+realTopUps+more)
	return bank
}

func connectSMS(t *testing.T, h datadir.Home) {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, `{"id":"1"}`) }))
	t.Cleanup(server.Close)
	write(t, h, "sms.secret", "whsec_MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=")
	write(t, h, "sms.yaml", "kind: webhook\naddress: "+server.URL+"\nsecret: file:"+filepath.Join(string(h), "sms.secret")+"\n")
}

// shops opens merchants whose payouts need no code.
func (s *served) shops(merchants ...string) {
	limit := ledgertest.CNY(100_00)
	for _, m := range merchants {
		s.World.Open(m, "ph_"+m, domain.Policy{SMSExemptMax: &limit})
		s.Give(m, "exempt", ledgertest.Owner, time.Time{}, domain.SetSMSExemption{Max: limit})
	}
}

// shopWithCodes opens a merchant whose payouts need a code.
func (s *served) shopWithCodes(t *testing.T, merchant string) {
	t.Helper()
	phone, err := s.Vault.Issue(t.Context(), vault.Phone, "+8613800138000")
	check(t, err)
	limit := ledgertest.CNY(100_00)
	s.World.Open(merchant, phone[0].Pseudonym, domain.Policy{SMSExemptMax: &limit})
}

func (s *served) payout(t *testing.T, merchant, key string) string {
	t.Helper()
	r, err := s.request(merchant, key, "bank:62220001")
	if err != nil || r.Refusal() != nil {
		t.Fatalf("request %s: %v %v", key, err, r.Refusal())
	}
	return r.Payout()
}

// first is the first event of a type in the log.
func first[E domain.Event](t *testing.T, s *served, merchant string) (first E) {
	t.Helper()
	found := false
	s.Eventually(func() string { return domain.TypeName(first) }, func() bool {
		check(t, datadir.EachEvent(t.Context(), s.Node.Store, merchant, func(_ string, e domain.Event, _ domain.Meta) error {
			if !found {
				first, found = e.(E), true
			}
			return nil
		}, first))
		return found
	})
	return first
}

func (s *served) recorded(t *testing.T) int64 {
	t.Helper()
	head, err := s.Node.Store.Head(t.Context(), domain.LiveStream)
	check(t, err)
	return head + 1
}

func (s *served) wantSandbox(t *testing.T, merchant, payouts string, sms bool) {
	t.Helper()
	if got, want := s.Live.Sandbox(merchant), (types.Sandbox{Payouts: payouts, SMS: sms}); got != want {
		t.Errorf("the sandbox of %q is %+v, want %+v", merchant, got, want)
	}
}

// The log alone keeps a ledger live. What was authorized waits for the rail.
func TestLiveWithoutSettings(t *testing.T) {
	h := datadir.Home(t.TempDir())
	connectBank(t, h, "merchants: [m1]")
	s := open(t, h, node.Options{Serves: true, NoRail: true})
	s.shops("m1", "m2")
	waiting := s.payout(t, "m1", "waiting")
	check(t, s.Node.Close())
	lose(t, h)

	s = serve(t, h)
	s.wantSandbox(t, "", types.SandboxNone, true)
	s.wantSandbox(t, "m1", types.SandboxNone, true)
	s.wantNoRail(t, "m2")
	if _, err := s.request("m1", "new", "bank:62220001"); !errors.As(err, new(*domain.Invalid)) || !strings.Contains(err.Error(), "rails/http.yaml") {
		t.Errorf("a new payout: %v", err)
	}
	missing, err := live.MissingProviders(t.Context(), h, s.Node.Store)
	if err != nil || len(missing) != 1 || missing[0].Rail != "http" || !slices.Equal(missing[0].Merchants, []string{"m1"}) {
		t.Errorf("missing are %+v, %v", missing, err)
	}
	if s.Live.DemoOnly() == nil {
		t.Error("a backfill may run")
	}
	check(t, s.Node.Close())

	bank := connectBank(t, h, "merchants: [m1]")
	s = serve(t, h)
	s.Wait("m1", waiting, "PayoutPaid")
	if bank.paid[waiting] == "" || len(s.Missing()) != 0 || s.recorded(t) != 1 {
		t.Errorf("the bank paid %v; missing are %v; %d records", bank.paid, s.Missing(), s.recorded(t))
	}
}

// A rail that paid everybody does not hand merchants to the sandbox by listing fewer.
func TestNarrowedRail(t *testing.T) {
	h := datadir.Home(t.TempDir())
	connectBank(t, h, "")
	check(t, serve(t, h).Node.Close())
	connectBank(t, h, "merchants: [m1]")
	s := serve(t, h)
	s.wantSandbox(t, "m2", types.SandboxNone, true)
	if trouble := s.Troubles()["http"]; !strings.Contains(trouble, "NOT_CONNECTED") {
		t.Errorf("the rail reports %q", trouble)
	}
}

func TestLiveWithoutSMSSettings(t *testing.T) {
	h := datadir.Home(t.TempDir())
	connectSMS(t, h)
	check(t, serve(t, h).Node.Close())
	lose(t, h)
	s := serve(t, h)
	s.wantSandbox(t, "", types.SandboxAll, false)
	s.shopWithCodes(t, "m1")
	s.payout(t, "m1", "code")
	if failed := first[domain.SMSSendFailed](t, s, "m1"); !strings.Contains(failed.Why, "sms.yaml is missing") {
		t.Errorf("the code failed with %q", failed.Why)
	}
}

// Looking at a ledger does not take it live. A command that may change it does.
func TestSubcommandsGoLive(t *testing.T) {
	h := datadir.Home(t.TempDir())
	s := serve(t, h)
	s.shops("m1")
	check(t, s.Node.Close())
	connectBank(t, h, "")
	connectSMS(t, h)
	for range 2 {
		s = open(t, h, node.Options{Idle: true})
		if n := s.recorded(t); n != 0 {
			t.Fatalf("%d records after looking", n)
		}
		check(t, s.Node.Close())
	}
	check(t, open(t, h, node.Options{}).Node.Close())
	lose(t, h)
	open(t, h, node.Options{Idle: true}).wantSandbox(t, "", types.SandboxNone, false)
}

// A subcommand may be killed at any moment, so the record precedes the provider's first use.
func TestRecordedBeforeFirstUse(t *testing.T) {
	for name, use := range map[string]func(*served){
		"rail": func(s *served) { s.shops("m1"); s.Wait("m1", s.payout(t, "m1", "p"), "PayoutPaid") },
		"SMS":  func(s *served) { s.shopWithCodes(t, "m1"); s.Wait("m1", s.payout(t, "m1", "p"), "SMSSent") },
	} {
		h := datadir.Home(t.TempDir())
		connectBank(t, h, "")
		connectSMS(t, h)
		s := open(t, h, node.Options{})
		use(s)
		if n := s.recorded(t); n != 2 {
			t.Errorf("%s: %d records", name, n)
		}
	}
}

// submitByHand leaves a payout of m1 submitted to a rail that was never called, and no record that
// the ledger is live: that is what an earlier release may leave.
func submitByHand(t *testing.T, h datadir.Home, rail string) string {
	t.Helper()
	s := open(t, h, node.Options{NoRail: true})
	s.shops("m1", "m2")
	no := s.payout(t, "m1", "old")
	s.Give("m1", "submit", domain.Actor{Role: domain.RoleProcessor}, time.Time{}, domain.SubmitPayout{Payout: no, Rail: rail})
	check(t, s.Node.Close(), os.RemoveAll(h.Cursors()))
	return no
}

func TestInferredFromEarlierRelease(t *testing.T) {
	t.Run("list of rails", func(t *testing.T) {
		h := datadir.Home(t.TempDir())
		submitByHand(t, h, sandbox.Name)
		write(t, h, "cursors/rails.json", `[{"rail":"http","merchants":["m2"]}]`)
		check(t, serve(t, h).Node.Close())
		if _, err := os.Stat(filepath.Join(h.Cursors(), "rails.json")); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("the file is still there: %v", err)
		}
		s := serve(t, h)
		s.wantNoRail(t, "m1")
		s.wantSandbox(t, "m2", types.SandboxNone, true)
	})
	t.Run("payout through a rail that is gone", func(t *testing.T) {
		h := datadir.Home(t.TempDir())
		submitByHand(t, h, "http")
		s := serve(t, h)
		s.wantSandbox(t, "m2", types.SandboxNone, true)
		if n := s.recorded(t); n != 1 {
			t.Errorf("%d records", n)
		}
	})
	t.Run("payout through a rail that goes after a look", func(t *testing.T) {
		h := datadir.Home(t.TempDir())
		submitByHand(t, h, "http")
		connectBank(t, h, "merchants: [m1]")
		s := open(t, h, node.Options{Idle: true})
		s.wantNoRail(t, "m2")
		check(t, s.Node.Close(), os.RemoveAll(h.Connections()))
		serve(t, h).wantSandbox(t, "m1", types.SandboxNone, true)
	})
	t.Run("SMS", func(t *testing.T) {
		h := datadir.Home(t.TempDir())
		s := serve(t, h)
		s.shopWithCodes(t, "m1")
		s.Wait("m1", s.payout(t, "m1", "inbox"), "SMSSent")
		check(t, s.Node.Close(), os.RemoveAll(h.Cursors()))
		s = open(t, h, node.Options{Idle: true}) // it sends nothing
		s.wantSandbox(t, "", types.SandboxAll, true)
		r, err := s.request("m1", "real", "")
		check(t, err)
		issued := r.Events[len(r.Events)-1].(domain.SMSChallengeIssued)
		s.Give("m1", "sent", domain.Actor{Role: domain.RoleSender}, time.Time{},
			domain.RecordSMSSent{Payout: issued.Payout, Challenge: issued.Challenge, Send: 1, Provider: "aliyun"})
		check(t, s.Node.Close(), os.RemoveAll(h.Cursors()))
		serve(t, h).wantSandbox(t, "", types.SandboxAll, false)
	})
}

// scans counts how often the whole log is read.
type scans struct {
	eventstore.Store
	n int
}

func (s *scans) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	s.n++
	return s.Store.ReadAll(ctx, after, f, limit)
}

func TestLogIsSearchedOnce(t *testing.T) {
	h := datadir.Home(t.TempDir())
	submitByHand(t, h, sandbox.Name)
	store := &scans{Store: open(t, h, node.Options{Idle: true}).Node.Store}
	for _, want := range []int{0, 1} { // the start has searched; then its checkpoint is lost
		for range 2 {
			_, err := live.MissingProviders(t.Context(), h, store)
			check(t, err)
		}
		if store.n != want {
			t.Errorf("%d searches, want %d", store.n, want)
		}
		check(t, os.Remove(filepath.Join(h.Cursors(), "live.cursor")))
	}
}

// The sandbox pays nothing new once the ledger is live, also if the submission is older.
func TestSubmittedToSandboxBeforeLive(t *testing.T) {
	h := datadir.Home(t.TempDir())
	no := submitByHand(t, h, sandbox.Name)
	connectBank(t, h, "")
	s := serve(t, h)
	if failed := first[domain.PayoutFailed](t, s, "m1"); failed.Code != "SANDBOX_CLOSED" {
		t.Errorf("the payout failed with %+v", failed)
	}
	if r, err := s.Bank.Query(t.Context(), no); err != nil || r.State != rails.NotFound {
		t.Errorf("the sandbox has %+v, %v", r, err)
	}
}

// A node that was running when another one went live neither pays through the sandbox nor keeps
// codes, and the other one gets all the work.
func TestNodeWithoutProviders(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	store, views := datadir.Engine{Address: natstest.New(t).URL}, projtest.PostgresURL(t)
	stale, complete := datadir.Home(t.TempDir()), datadir.Home(t.TempDir())
	join := func(h datadir.Home, id string) *served {
		return open(t, h, node.Options{Store: store, Views: views, Me: members.Member{ID: id}, Serves: true})
	}
	merchants := []string{"m1", "m2", "m3", "m4", "m5", "m6"}
	b := join(stale, "b")
	b.shops(merchants...)
	b.shopWithCodes(t, "coded")
	check(t, b.Node.Close())
	for _, name := range []string{"secrets.json", "checkpoints/latest", "checkpoints/public-key"} {
		text, err := os.ReadFile(filepath.Join(string(stale), name))
		check(t, err)
		write(t, complete, name, string(text))
	}
	b = join(stale, "b")
	bank := connectBank(t, complete, "")
	connectSMS(t, complete)
	a := join(complete, "a")

	for _, m := range merchants { // at once: b still takes some of them for its own
		a.payout(t, m, "after")
	}
	a.payout(t, "coded", "after")
	for _, m := range merchants {
		paid := first[domain.PayoutPaid](t, a, m)
		bank.mu.Lock()
		if bank.paid[paid.Payout] == "" {
			t.Errorf("the payout of %s is paid, and the bank does not know it", m)
		}
		bank.mu.Unlock()
	}
	if sent := first[domain.SMSSent](t, a, "coded"); sent.Provider != "webhook" {
		t.Errorf("the code went to %s", sent.Provider)
	}
	unready := func(s *served) bool {
		return slices.ContainsFunc(s.Ready(t.Context()), func(c types.Check) bool { return c.Name == node.ProvidersCheck && !c.OK })
	}
	b.Eventually(func() string { return "b to stand by" }, func() bool { return unready(b) })
	if unready(a) || len(b.Missing()) != 2 {
		t.Errorf("a is %v; b lacks %v", a.Ready(t.Context()), b.Missing())
	}

	// Alone, it does what it can.
	check(t, a.Node.Close())
	b.Eventually(func() string { return "b to take over" }, func() bool { return !unready(b) && b.Members.Mine("views") })
}
