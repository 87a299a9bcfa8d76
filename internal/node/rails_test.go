package node_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/kurrentreads"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// fakeBank is a fake of what the rail http calls. A payment is pending until the test says
// that its payee has confirmed.
type fakeBank struct {
	mu        sync.Mutex
	paid      map[string]string // the account that each reference went to
	confirmed bool
}

func (b *fakeBank) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	defer b.mu.Unlock()
	reference := strings.TrimPrefix(r.URL.Path, "/payments/")
	if r.Method == http.MethodPost {
		var o struct {
			Reference string
			Payee     struct{ Account string }
		}
		_ = json.NewDecoder(r.Body).Decode(&o)
		reference = o.Reference
		b.paid[reference] = o.Payee.Account
	}
	if b.paid[reference] == "" {
		w.WriteHeader(404)
		io.WriteString(w, `{"code":"payment_not_found"}`)
		return
	}
	state := "pending"
	if b.confirmed {
		state = "paid"
	}
	fmt.Fprintf(w, `{"reference":%q,"amount":"5.00","currency":"CNY","state":%q,"id":"B1","confirm_url":"https://bank.example/c"}`, reference, state)
}

func (b *fakeBank) confirm() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.confirmed = true
}

// served is a node in a folder, as the tests of dispatchers see a ledger.
type served struct {
	*ledgertest.World
	*node.Node
}

func serve(t *testing.T, home datadir.Home) *served {
	t.Helper()
	return open(t, home, node.Options{Serves: true})
}

func (s *served) request(merchant, key, payee string) (ledger.Receipt, error) {
	of := ""
	if payee != "" {
		var err error
		if of, err = s.Vault.IssuePayee(s.World.T.Context(), "", payee); err != nil {
			s.World.T.Fatal(err)
		}
	}
	return s.requestRouted(merchant, key, domain.PayoutTerms{
		Money: ledgertest.CNY(500), Reason: "shipping", Entry: "api", OrderNo: "o-" + key, Customer: &domain.Subject{Pseudonym: "cu_" + key}, Payee: of,
	})
}

// Merchants are paid for by the rail that is theirs, what the demo rail has is finished there,
// and nobody is asked to pay who can't.
func TestRails(t *testing.T) {
	home, token := datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("t0ken\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := serve(t, home)
	limit := ledgertest.CNY(100_00)
	for _, merchant := range []string{"m1", "m2"} {
		s.World.Open(merchant, "ph_"+merchant, domain.Policy{SMSExemptMax: &limit})
		s.Give(merchant, "exempt", ledgertest.Owner, time.Time{}, domain.SetSMSExemption{Max: limit})
	}
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	demo, err := s.request("m1", "demo", "")
	if err != nil {
		t.Fatal(err)
	}
	s.Wait("m1", demo.Payout(), "PayoutSubmitted")
	s.Eventually(func() string { return "the demo rail to have it" }, func() bool {
		totals, err := s.Bank.Query(t.Context(), demo.Payout())
		return err == nil && totals.State == 1
	})
	if err := s.Node.Close(); err != nil {
		t.Fatal(err)
	}

	// One rail for everybody, one for m2 alone, whose secret is missing at first.
	banks := []*fakeBank{{paid: map[string]string{}}, {paid: map[string]string{}}}
	for i, c := range []connection.Connection{
		{Name: "http", Kind: "http"}, {Name: "http-m2", Kind: "http", Merchants: []string{"m2"}},
	} {
		server := httptest.NewServer(banks[i])
		t.Cleanup(server.Close)
		c.Settings = map[string]string{"address": server.URL, "token": "file:" + []string{token, token + "-m2"}[i]}
		c.File, c.KeepTopUps = filepath.Join(home.Connections(), c.Name+".yaml"), true
		if err := c.Create(); err != nil {
			t.Fatal(err)
		}
	}
	s = serve(t, home)
	if decided, err := s.Bank.Settle(t.Context(), demo.Payout(), true); !decided || err != nil {
		t.Fatalf("settle: %v, %v", decided, err)
	}
	s.Wait("m1", demo.Payout(), "PayoutVoided") // whatever the sandbox decides
	var no *domain.Invalid
	for what, payee := range map[string]string{"no account": "", "another kind": "wechat:o-MYE42l80oelYMDE34nYD456Xoy"} {
		if _, err := s.request("m1", what, payee); !errors.As(err, &no) || no.Field != "payee" || !strings.Contains(no.Why, "rail http") || strings.Contains(no.Why, "MYE42") {
			t.Errorf("%s: %v", what, err)
		}
	}
	if _, err := s.request("m1", "no number", "bank:6222 0212 李四"); !errors.As(err, &no) || !strings.Contains(no.Why, "bank account number") || strings.Contains(no.Why, "李四") {
		t.Errorf("a name in the number: %v", err)
	}
	if again, err := s.request("m1", "demo", ""); err != nil || !again.Repeated {
		t.Errorf("what was answered before: %+v, %v", again, err)
	}
	if _, err := s.request("m2", "early", "bank:62220001"); !errors.As(err, &no) || !strings.Contains(no.Why, "not connected") {
		t.Errorf("a rail without its secret: %v", err)
	}
	first, err := s.request("m1", "first", "bank:6222 0212 3456, 李四")
	if err != nil {
		t.Fatal(err)
	}
	s.Wait("m1", first.Payout(), "PayeeAsked")
	banks[0].confirm()
	s.Wait("m1", first.Payout(), "PayoutPaid")
	if got := banks[0].paid[first.Payout()]; got != "622202123456" {
		t.Errorf("the bank paid to %q", got)
	}
	if known, err := s.Rails(t.Context(), true); err != nil || len(known) != 3 || known[0].Rail != "http" || known[1].Rail != "http-m2" || !slices.Equal(known[1].Merchants, []string{"m2"}) || !known[2].Closed {
		t.Errorf("rails are %+v, %v", known, err)
	}
	if err := s.Node.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(token+"-m2", []byte("t0ken"), 0o600); err != nil {
		t.Fatal(err)
	}
	s = serve(t, home)
	banks[1].confirm()
	own, err := s.request("m2", "own", "bank:63330001")
	if err != nil {
		t.Fatal(err)
	}
	s.Wait("m2", own.Payout(), "PayoutPaid")
	if len(banks[0].paid) != 1 || banks[1].paid[own.Payout()] != "63330001" {
		t.Errorf("the banks paid %v and %v", banks[0].paid, banks[1].paid)
	}
}

func TestMain(m *testing.M) {
	natstest.Serve()
	kurrentreads.Install()
	slog.SetDefault(slog.New(slog.DiscardHandler))
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}
