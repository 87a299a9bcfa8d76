package node_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

func TestRequestsThatWaitForJetStream(t *testing.T) {
	if testing.Short() {
		t.Skip("long: restarts a NATS server")
	}
	t.Parallel()
	server, h, earlier := natstest.NewDurable(t), datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "earlier")
	s := open(t, h, node.Options{Store: datadir.Engine{Address: server.URL}, Serves: true})
	s.shops("m0", "m1")
	// during returns the error codes of requests that are made while the server is down.
	during := func(outage string, meanwhile func()) []string {
		server.Kill()
		codes := make([]string, 6)
		var started, done sync.WaitGroup
		started.Add(len(codes))
		for i := range codes {
			done.Go(func() {
				key := fmt.Sprint(outage, i)
				started.Done()
				r, err := s.Node.Ledger.Do(t.Context(), ledger.Request{
					Merchant: fmt.Sprint("m", i%2), Key: key, Actor: ledgertest.Owner,
					Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: ledgertest.CNY(100), Reason: "shipping", Entry: "api", OrderNo: key}},
				})
				switch {
				case err != nil && strings.Contains(err.Error(), lossguard.ErrLogBehind.Error()): // also with an unknown outcome, if its write was already sent
					codes[i] = "LOG_BEHIND"
				case err != nil:
					codes[i] = problem.Of(err).Code
				case r.Refusal() != nil:
					codes[i] = "refused"
				}
			})
		}
		started.Wait()
		meanwhile()
		server.Start()
		done.Wait()
		return slices.Compact(codes)
	}

	codes := during("restart", func() { check(t, os.CopyFS(earlier, os.DirFS(server.Dir()))) })
	if !slices.Equal(codes, []string{""}) {
		t.Fatalf("after a restart: %q, want all accepted", codes)
	}
	codes = during("restore", func() { check(t, os.RemoveAll(server.Dir()), os.Rename(earlier, server.Dir())) })
	if !slices.Equal(codes, []string{"LOG_BEHIND"}) {
		t.Errorf("after a restore: %q, want only LOG_BEHIND", codes)
	}
	if !slices.ContainsFunc(s.Ready(t.Context()), func(c types.Check) bool { return c.Name == "history" && !c.OK }) {
		t.Error("the node is ready")
	}
	check(t, s.Failure())
	check(t, s.Node.Close())
}

// To a reader, the older log looks corrupt. The service stays up, and resumes with the newest log.
func TestReaderOutlastsARollback(t *testing.T) {
	t.Parallel()
	s, fake, _ := onKurrent(t, datadir.Home(t.TempDir()))
	earlier := fake.Copy()
	s.shops("m")
	newest, err := s.Node.Store.Tail(t.Context())
	check(t, err)
	later := fake.Copy()
	fake.Restore(earlier)
	ended := make(chan error, 2)
	s.Start("reader", func(ctx context.Context) (err error) {
		for _, err = range s.Node.Store.ReadAll(ctx, newest, eventstore.Filter{}, 1) {
			break
		}
		ended <- err
		if err == nil {
			<-ctx.Done()
		}
		return err
	})
	if err := <-ended; err == nil {
		t.Fatal("a read past the end of the log succeeded")
	}
	poll.Until(t, "the node to stop paying", func() bool { return s.HistoryErr() != nil })
	fake.Restore(later)
	poll.Until(t, "the reader to be restarted", func() bool { return len(ended) > 0 || s.Failure() != nil })
	check(t, s.Failure())
}

// The signer has hashed events that the older log lacks, which must not be reported as corruption.
func TestStopWhileTheLogIsBehind(t *testing.T) {
	t.Parallel()
	s, fake, _ := onKurrent(t, datadir.Home(t.TempDir()))
	earlier := fake.Copy()
	s.shops("m")
	_, err := s.Node.Checkpoints.Sign(t.Context())
	check(t, err)
	fake.Restore(earlier)
	poll.Until(t, "the node to stop paying", func() bool { return s.HistoryErr() != nil })
	check(t, s.Node.Close())
}

// Each waiting command would hold the ledger for a timeout of its own.
func TestStopWhileTheStoreIsAway(t *testing.T) {
	if testing.Short() {
		t.Skip("long: waits for the ledger to give up")
	}
	t.Parallel()
	s, fake, _ := onKurrent(t, datadir.Home(t.TempDir()))
	s.shops("m")
	fake.Stop()
	for i := range 6 {
		credit := domain.CreditWallet{Money: ledgertest.CNY(100), Reference: fmt.Sprint("waits-", i)}
		r := ledger.Request{Merchant: "m", Key: credit.Reference, Actor: domain.Actor{Role: domain.RolePlatform}, Command: credit}
		s.Node.Ledger.DoLater(t.Context(), r, func(ledger.Receipt, error) {})
	}
	check(t, s.Node.Close())
}
