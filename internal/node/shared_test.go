package node

import (
	"context"
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/problem"
)

// held is what a ledger has outside its log.
type held struct {
	Customer domain.Subject
	Phone    string
	Tokens   []identity.Listed
	Users    []byte
	Factors  []totp.State
	Order    *domain.OrderFacts
}

func heldBy(t *testing.T, m *Node, h datadir.Home) (all held) {
	t.Helper()
	ctx := t.Context()
	subjects, err := m.Vault.Issue(ctx, vault.Customer, "bea")
	if err != nil {
		t.Fatal(err)
	}
	all.Customer = subjects[0]
	if subjects, err = m.Vault.Issue(ctx, vault.Phone, "13812345678"); err != nil {
		t.Fatal(err)
	}
	if all.Phone, _, err = m.Vault.Reveal(ctx, subjects[0].Pseudonym); err != nil {
		t.Fatal(err)
	}
	ring, err := m.OpenRing(ctx, h, clock.Real{})
	if err != nil {
		t.Fatal(err)
	}
	if all.Tokens, err = ring.Tokens(); err != nil {
		t.Fatal(err)
	}
	stores, err := m.OpenUsers(ctx, h, ring)
	if err != nil {
		t.Fatal(err)
	}
	if all.Users, err = stores.Users.Read(); err != nil {
		t.Fatal(err)
	}
	guard, err := m.OpenFactors(ctx, h, clock.Real{})
	if err != nil {
		t.Fatal(err)
	}
	if all.Factors, err = guard.List(ctx); err != nil {
		t.Fatal(err)
	}
	table, err := m.OpenOrders(ctx, h)
	if err != nil {
		t.Fatal(err)
	}
	if all.Order, err = table.Order(ctx, "m1", "1001"); err != nil {
		t.Fatal(err)
	}
	return all
}

func with(t *testing.T, h datadir.Home, o Options, fn func(*Node)) {
	t.Helper()
	m, err := Open(t.Context(), h, o)
	if err != nil {
		t.Fatal(err)
	}
	fn(m)
	if err := m.Close(); err != nil {
		t.Error(err)
	}
}

// A ledger that had everything in files hands it over when its log is on servers and its views
// in a database. Another node has the same then, and so have verbs that name no database.
func TestHandOver(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	views := projtest.PostgresURL(t)
	server := natstest.New(t)
	h := datadir.Home(t.TempDir())
	var before held
	with(t, h, Options{}, func(m *Node) {
		if err := publish(m, "one"); err != nil {
			t.Fatal(err)
		}
		table, err := m.OpenOrders(t.Context(), h)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := table.Put(t.Context(), "m1", domain.OrderFacts{ID: "1001", Total: domain.Money{Minor: 100, Currency: "CNY"}}); err != nil {
			t.Fatal(err)
		}
		ring, err := m.OpenRing(t.Context(), h, clock.Real{})
		if err != nil {
			t.Fatal(err)
		}
		if _, _, err := ring.Issue(t.Context(), identity.Grant{Subject: "ops", Role: domain.RolePlatform}); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(h.Path(datadir.UsersFile), []byte("the migration copies it unread"), 0o600); err != nil {
			t.Fatal(err)
		}
		guard, err := m.OpenFactors(t.Context(), h, clock.Real{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := guard.Begin(t.Context(), totp.Account{Merchant: "m1", Owner: "boss"}, ""); err != nil {
			t.Fatal(err)
		}
		if err := webhooks.Begin(t.Context(), h.Webhooks()); err != nil {
			t.Fatal(err)
		}
		before = heldBy(t, m, h)
	})
	servers := Options{Store: datadir.Engine{Address: server.URL}, Views: views}
	copyTo(t, h, server.URL)
	for range 2 {
		with(t, h, servers, func(m *Node) {
			if diff := cmp.Diff(before, heldBy(t, m, h)); diff != "" {
				t.Errorf("(-files +database):\n%s", diff)
			}
			if lost, err := h.Lost(t.Context(), m.Store); err != nil || len(lost) > 0 {
				t.Errorf("lost: %v, %v", lost, err)
			}
		})
	}
	for _, name := range []string{"vault.db", "orders.db", "webhooks.db", "totp.json", "identity.json", datadir.UsersFile} {
		if _, err := os.Stat(filepath.Join(string(h), name)); err == nil {
			t.Errorf("%s is still there", name)
		}
		if _, err := os.Stat(filepath.Join(string(h), datadir.MovedFolder, name)); err != nil {
			t.Errorf("%s was not kept: %v", name, err)
		}
	}
	with(t, h, Options{}, func(m *Node) {
		if diff := cmp.Diff(before, heldBy(t, m, h)); diff != "" {
			t.Errorf("without --views (-files +database):\n%s", diff)
		}
	})
	second := datadir.Home(t.TempDir())
	joins(t, h, second)
	with(t, second, servers, func(m *Node) {
		if diff := cmp.Diff(before, heldBy(t, m, second)); diff != "" {
			t.Errorf("the second node (-files +database):\n%s", diff)
		}
	})
	// So has a copy of the folder, as a backup is one, where the log is in files again.
	var copied datadir.Home
	with(t, h, servers, func(m *Node) {
		name, err := m.Backups(h).FreezeWithin(t.Context(), false)
		if err != nil {
			t.Fatal(err)
		}
		copied = datadir.Home(filepath.Join(string(h), name))
	})
	if _, err := Open(t.Context(), copied, Options{}); !errors.Is(err, datadir.ErrSharedWhere) {
		t.Errorf("a copy that knows no database: %v", err)
	}
	if _, err := copied.OpenRing(t.Context(), clock.Real{}); !errors.Is(err, datadir.ErrSharedWhere) {
		t.Errorf("its tokens: %v", err)
	}
	with(t, copied, Options{Views: views}, func(m *Node) {
		if diff := cmp.Diff(before, heldBy(t, m, copied)); diff != "" {
			t.Errorf("a copy (-files +database):\n%s", diff)
		}
	})
	ring, err := h.OpenRing(t.Context(), clock.Real{})
	if err != nil {
		t.Fatal(err)
	}
	if got, err := ring.Tokens(); err != nil || !cmp.Equal(got, before.Tokens) {
		t.Errorf("a verb has the tokens %v, %v", got, err)
	}

	// Where neither has a vault, none is begun.
	third := datadir.Home(t.TempDir())
	joins(t, h, third)
	elsewhere, err := url.Parse(projtest.PostgresURL(t))
	if err != nil {
		t.Fatal(err)
	}
	_, err = Open(t.Context(), third, Options{Store: servers.Store, Views: elsewhere.String()})
	if !errors.Is(err, datadir.ErrNotShared) || problem.Of(err).Code != "VAULT_LOST" {
		t.Errorf("a database without the vault: %v", err)
	}
}

// copyTo copies the log of a folder to a server.
func copyTo(t *testing.T, h datadir.Home, address string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	from, err := datadir.OpenAnywhere(ctx, datadir.Engine{Address: string(h)}, true)
	if err != nil {
		t.Fatal(err)
	}
	to, err := datadir.OpenAnywhere(ctx, datadir.Engine{Address: address}, false)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := logcopy.Copy(ctx, from, to, func(int64) {}); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(from.Close(), to.Close()); err != nil {
		t.Fatal(err)
	}
}

// joins gives a new folder what a node of the ledger begins with.
func joins(t *testing.T, of, h datadir.Home) {
	t.Helper()
	if err := os.MkdirAll(h.Checkpoints(), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"secrets.json", "checkpoints/latest", "checkpoints/public-key"} {
		if err := datadir.CopyPlain(filepath.Join(string(of), name), filepath.Join(string(h), name)); err != nil {
			t.Fatal(err)
		}
	}
}
