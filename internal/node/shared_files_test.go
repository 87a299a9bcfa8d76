package node_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/cluster/replication"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

type cluster struct {
	t     *testing.T
	store datadir.Engine
	views string
	first datadir.Home
}

func newCluster(t *testing.T) *cluster {
	t.Parallel()
	return &cluster{t, datadir.Engine{Address: natstest.New(t).URL}, projtest.PostgresURL(t), datadir.Home(t.TempDir())}
}

func (c *cluster) options(id string) node.Options {
	return node.Options{Store: c.store, Views: c.views, Me: members.Member{ID: id}, Serves: true}
}

// emptyHome has nothing but the ledger's secrets.
func (c *cluster) emptyHome() datadir.Home {
	h := datadir.Home(filepath.Join(c.t.TempDir(), "new"))
	check(c.t, h.UseSecrets(c.first.SecretsFile()))
	return h
}

func read(t *testing.T, h datadir.Home, name string) string {
	t.Helper()
	content, err := os.ReadFile(h.Path(name))
	check(t, err)
	return string(content)
}

// A node with an empty directory takes over from one that is gone, with its rail and SMS provider.
func TestEmptyNodeTakesOver(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	c := newCluster(t)
	bank := connectBank(t, c.first, "")
	connectSMS(t, c.first)
	others := map[string]string{"mappings/shop.yaml": "name: shop\n", "agreements/2.en.md": "# Agreement\n"}
	for name, content := range others {
		write(t, c.first, name, content)
	}
	a := open(t, c.first, c.options("a"))
	a.shops("m1")
	a.shopWithCodes(t, "coded")
	madeAt := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	_, err := a.Backups(c.first).BackUp(t.Context(), t.TempDir(), backup.Options{Now: madeAt})
	check(t, err, a.Node.Close())

	h := c.emptyHome()
	b := open(t, h, c.options("b"))
	if _, signed := b.Checkpoints.Latest(); !signed {
		t.Error("the new node has verified the log against no checkpoint")
	}
	for name, content := range others {
		if got := read(t, h, name); got != content {
			t.Errorf("%s is %q, want %q", name, got, content)
		}
	}
	if at, err := b.ClusterBackupAt(t.Context()); err != nil || !at.Equal(madeAt) {
		t.Errorf("the last backup: %v, %v", at, err)
	}
	b.payout(t, "m1", "after")
	b.payout(t, "coded", "after")
	paid := first[domain.PayoutPaid](t, b, "m1")
	bank.mu.Lock()
	defer bank.mu.Unlock()
	if sent := first[domain.SMSSent](t, b, "coded"); sent.Provider != "webhook" || bank.paid[paid.Payout] == "" {
		t.Errorf("the code went to %s, and the bank paid %v", sent.Provider, bank.paid)
	}

	// The checkpoint also keeps a new node off a stream that is not the ledger's.
	mistyped := c.options("c")
	mistyped.Store.Address += "/OTHER"
	if m, err := node.Open(t.Context(), c.emptyHome(), mistyped); err == nil {
		m.Close()
		t.Error("a new node started on an empty stream")
	} else if !errors.Is(err, audit.ErrMismatch) && problem.Of(err).Exit != problem.ExitIntegrity {
		t.Errorf("a new node on an empty stream: %v", err)
	}
}

// In release 8e65822 each node had its own files, and the database none.
func TestNodesWithOwnFilesMigrate(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	c := newCluster(t)
	connectBank(t, c.first, "")
	check(t, open(t, c.first, c.options("a")).Node.Close())
	same, different := c.emptyHome(), c.emptyHome()
	for _, h := range []datadir.Home{same, different} {
		check(t, open(t, h, c.options("b")).Node.Close())
	}
	for _, h := range []datadir.Home{c.first, same, different} {
		check(t, os.RemoveAll(h.Path(settings.SyncDir)))
	}
	db, err := pgsql.OpenShared(t.Context(), c.views)
	check(t, err)
	defer db.Close()
	check(t, db.Tx(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `DROP TABLE ~files, ~file_chunks, ~latest`)
		return err
	}))
	const rail = "rails/http.yaml"
	original := read(t, c.first, rail)
	edited := original + "merchants: [m1]\n"
	write(t, different, rail, edited)

	a := open(t, c.first, c.options("a"))
	check(t, open(t, same, c.options("b")).Node.Close())
	_, err = node.Open(t.Context(), different, c.options("c"))
	if p := problem.Of(err); err == nil || p.Code != settings.CodeDiffer || !strings.Contains(p.Message, rail) {
		t.Fatalf("a node with another rail: %v", err)
	}
	check(t, a.SyncFiles(t.Context()))
	if read(t, c.first, rail) != original || read(t, different, rail) != edited {
		t.Error("the refused node changed a file")
	}

	check(t, replication.Push(t.Context(), different, rail))
	open(t, different, c.options("c"))
	a.Eventually(func() string { return "the running node to get the file" }, func() bool { return read(t, c.first, rail) == edited })
	if unapplied, err := a.Settings.Unapplied(); err != nil || len(unapplied) != 1 {
		t.Errorf("the running node asks for a restart for %v, %v", unapplied, err)
	}
}

func TestNodeWithoutSecret(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	c := newCluster(t)
	write(t, c.first, "rails/token", "t0ken")
	write(t, c.first, "rails/http.yaml", "kind: http\naddress: http://127.0.0.1:1\nmerchants: [real]\ntoken: file:token\n")
	write(t, c.first, "notices/robot", "http://127.0.0.1:1/hook")
	write(t, c.first, "notices/wecom.yaml", "kind: wecom\naddress: file:robot\n")
	a := open(t, c.first, c.options("a"))
	a.shops("m1")
	lacks := func(s *served) bool {
		return slices.ContainsFunc(s.Ready(t.Context()), func(c types.Check) bool { return c.Name == node.SecretsCheck && !c.OK })
	}
	if lacks(a) {
		t.Errorf("the node with all secrets: %+v", a.Ready(t.Context()))
	}
	check(t, a.Node.Close())

	for _, has := range []string{"rails/token", "notices/robot"} {
		h := c.emptyHome()
		write(t, h, has, read(t, c.first, has))
		b := open(t, h, c.options("b"))
		if !lacks(b) || b.Members.Mine("views") || b.Mine()(domain.MerchantStream("m1")) {
			t.Errorf("with only %s, and alone, the node is ready or takes work: %+v", has, b.Ready(t.Context()))
		}
		a = open(t, c.first, c.options("a"))
		if live := a.Members.Live(); len(live) != 1 {
			t.Errorf("the other node shares its work with %v", live)
		}
		check(t, a.Node.Close(), b.Node.Close())
	}
}

func TestSecretsOfAnotherLedger(t *testing.T) {
	t.Parallel()
	one, other := datadir.Home(t.TempDir()), datadir.Home(t.TempDir())
	for _, h := range []datadir.Home{one, other} {
		_, err := h.LoadSecrets(true)
		check(t, err)
	}
	before := read(t, one, "secrets.json")
	check(t, one.UseSecrets(one.SecretsFile()))
	if err := one.UseSecrets(other.SecretsFile()); err == nil || problem.Of(err).Code != "SECRETS_DIFFER" || read(t, one, "secrets.json") != before {
		t.Errorf("got %v, want SECRETS_DIFFER and no change", err)
	}
}
