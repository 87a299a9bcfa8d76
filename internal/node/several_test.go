package node_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// TestTwoNodes has a second node join a ledger whose first one had everything in its folder.
func TestTwoNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	store, views := datadir.Engine{Address: natstest.New(t).URL}, projtest.PostgresURL(t)
	first, second := datadir.Home(t.TempDir()), datadir.Home(t.TempDir())
	open := func(h datadir.Home, views, name string) (*served, error) {
		m, err := node.Open(t.Context(), h, node.Options{Store: store, Views: views, Me: members.Member{ID: name}})
		if err != nil {
			return nil, err
		}
		t.Cleanup(func() { m.Close() })
		return &served{&ledgertest.World{T: t, Ledger: m.Ledger, Store: m.Store}, m}, nil
	}
	must := func(s *served, err error) *served {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	alone := must(open(first, "", ""))
	limit := ledgertest.CNY(100_00)
	alone.World.Open("m", "ph", domain.Policy{SMSExemptMax: &limit})
	alone.Give("m", "exempt", ledgertest.Owner, time.Time{}, domain.SetSMSExemption{Max: limit})
	before, err := alone.request("m", "before", "bank:6222 0212")
	if err != nil {
		t.Fatal(err)
	}
	alone.Wait("m", before.Payout(), "PayoutPaid")
	ring, err := first.OpenRing(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	want, err := ring.Derive("test") // now: its file is handed over
	if err != nil {
		t.Fatal(err)
	}
	if err := alone.Node.Close(); err != nil {
		t.Fatal(err)
	}

	// What a new node lacks is told, one by one.
	lacks := func(code string) {
		t.Helper()
		if _, err := open(second, views, "b"); problem.Of(err).Code != code {
			t.Errorf("got %v, want %s", err, code)
		}
	}
	lacks("SECRETS_LOST")
	give := func(name string) {
		t.Helper()
		b, err := os.ReadFile(filepath.Join(string(first), name))
		if err == nil {
			err = os.MkdirAll(filepath.Dir(filepath.Join(string(second), name)), 0o700)
		}
		if err == nil {
			err = os.WriteFile(filepath.Join(string(second), name), b, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	give("secrets.json")
	lacks("VAULT_LOST")
	a := must(open(first, views, "a"))
	b := must(open(second, views, "b"))

	// Each has what the folder had.
	for name, s := range map[string]*served{"a": a, "b": b} {
		again, err := s.request("m", "before", "bank:6222 0212")
		if err != nil || !again.Repeated || again.Payout() != before.Payout() {
			t.Errorf("%s: the first payout again: %+v, %v", name, again, err)
		}
		common, err := s.OpenRing(t.Context(), map[string]datadir.Home{"a": first, "b": second}[name], nil)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := common.Derive("test"); err != nil || string(got) != string(want) {
			t.Errorf("%s has other keys of tokens: %v", name, err)
		}
	}
	tables := map[*served]*orders.File{}
	for s, h := range map[*served]datadir.Home{a: first, b: second} {
		if tables[s], err = s.OpenOrders(t.Context(), h); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := tables[a].Put(t.Context(), "m", domain.OrderFacts{ID: "o1", Total: ledgertest.CNY(900)}); err != nil {
		t.Fatal(err)
	}
	if o, err := tables[b].Order(t.Context(), "m", "o1"); err != nil || o == nil || o.Total != ledgertest.CNY(900) {
		t.Errorf("an order that the other node was given: %+v, %v", o, err)
	}

	// Payouts of either are paid once, and both read the same views.
	pay := func(s *served, key string) {
		t.Helper()
		r, err := s.request("m", key, "bank:6222 0212")
		if err != nil {
			t.Fatal(err)
		}
		s.Wait("m", r.Payout(), "PayoutPaid")
	}
	pay(a, "by a")
	pay(b, "by b")
	paid := func(s *served, want int64) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		tail, err := s.World.Store.Tail(ctx)
		if err == nil {
			err = s.Runner.WaitFor(ctx, tail)
		}
		if err != nil {
			t.Fatal(err)
		}
		if w, err := wallet.Balances(ctx, s.DB, "m", projections.PageOptions{}); err != nil || len(w.Rows) != 1 || w.Rows[0].Paid != want {
			t.Errorf("the view shows %+v, %v, want %d paid", w, err, want)
		}
		known, err := s.Rails(ctx, true)
		if err != nil || len(known) != 1 || len(known[0].Book) != 1 || known[0].Book[0].Payments != int(want/500) {
			t.Errorf("the demo rail's book: %+v, %v", known, err)
		}
	}
	paid(a, 1500)
	paid(b, 1500)

	// Who stays does what the other did.
	if err := a.Node.Close(); err != nil {
		t.Fatal(err)
	}
	pay(b, "by b alone")
	paid(b, 2000)
	if err := b.Node.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := first.OpenFactors(t.Context(), nil); err != nil { // a verb, which knows the folder alone
		t.Errorf("second factors: %v", err)
	}
}
