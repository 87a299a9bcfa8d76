package node_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/rollback"
)

// JetStream comes back without its last messages while a node runs. The wallet is not spent again,
// before or after a restart, until the operator accepts the loss.
func TestLogRolledBackUnderNode(t *testing.T) {
	if testing.Short() {
		t.Skip("long: restarts a NATS server")
	}
	t.Parallel()
	server, h, earlier := natstest.NewDurable(t), datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "earlier")
	o := node.Options{Store: datadir.Engine{Address: server.URL}, Serves: true}
	bank := connectBank(t, h, "")
	s := open(t, h, o)
	s.shops("m")
	s.Wait("m", s.payout(t, "m", "kept"), "PayoutPaid")
	common, err := s.Node.Store.Tail(t.Context())
	check(t, err, s.Node.Close())
	server.Kill()
	check(t, os.CopyFS(earlier, os.DirFS(server.Dir())))
	server.Start()

	s = open(t, h, o)
	s.Wait("m", s.payout(t, "m", "lost"), "PayoutPaid")
	poll.For(t, s.MarkIsCurrent(h))
	server.Kill()
	check(t, os.RemoveAll(server.Dir()), os.Rename(earlier, server.Dir()))
	server.Start()

	s.Eventually(func() string { return "the node to turn unready" }, func() bool {
		return slices.ContainsFunc(s.Ready(t.Context()), func(c types.Check) bool { return c.Name == "history" && !c.OK })
	})
	if _, err := s.request("m", "again", "bank:62220001"); problem.Of(err).Code != "LOG_BEHIND" {
		t.Errorf("a payout after the rollback: %v", err)
	}
	_ = s.Node.Close() // the checkpoint cannot be signed
	if _, err := node.Open(t.Context(), h, o); err == nil || problem.Of(err).Exit != problem.ExitIntegrity {
		t.Fatalf("a restart after the rollback: %v", err)
	}
	if len(bank.paid) != 2 {
		t.Errorf("the bank has paid %d payouts, want 2", len(bank.paid))
	}

	done, err := rollback.Accept(t.Context(), h, rollback.Options{Store: o.Store, Views: o.Views, Now: time.Now()})
	if err != nil || done.Cause != domain.EpochLogRolledBack || done.Epoch.Common != common {
		t.Fatalf("accept: %+v, %v; want a new epoch after position %d", done, err, common)
	}
	if again, err := rollback.Accept(t.Context(), h, rollback.Options{Store: o.Store, Views: o.Views, Now: time.Now()}); err != nil || again != (rollback.Accepted{Epoch: done.Epoch}) {
		t.Errorf("accept again: %+v, %v", again, err)
	}
	if err := open(t, h, o).HistoryErr(); err != nil {
		t.Error(err)
	}
}
