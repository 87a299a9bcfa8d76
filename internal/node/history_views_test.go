package node_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/server"
	"github.com/amends-ledger/amends/projections"
)

// apiNode is a node with the operator's API.
type apiNode struct {
	*served
	handler http.Handler
}

func openAPINode(t *testing.T, h datadir.Home, o node.Options, name string) apiNode {
	o.Me = members.Member{ID: name}
	s := open(t, h, o)
	api := server.Own(s.Node, h, nil, clock.Real{}, "test", nil)
	s.AtEnd("api", api.Close)
	return apiNode{s, api.Owned()}
}

// send returns the status and the body. A request with a body is a command.
func (n apiNode) send(path, body string) (int, string) {
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	r := httptest.NewRequestWithContext(n.World.T.Context(), method, path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Idempotency-Key", "later")
	w := httptest.NewRecorder()
	n.handler.ServeHTTP(w, r)
	return w.Code, w.Body.String()
}

// complete reports whether a read contains want. Any other response must be a retryable 503.
func (n apiNode) complete(t *testing.T, path, want string) bool {
	t.Helper()
	status, body := n.send(path, "")
	var p types.Problem
	_ = json.Unmarshal([]byte(body), &p) // most responses are none
	has := status == http.StatusOK && strings.Contains(body, want)
	refused := status == http.StatusServiceUnavailable && p.Retryable
	if !has && !refused {
		t.Fatalf("%s: got %d %s, want %s or a retryable 503", path, status, body, want)
	}
	return has
}

// generations tells a rebuilt view from one that was kept.
func (n apiNode) generations(t *testing.T) map[string]int64 {
	all, err := projections.Inspect(t.Context(), n.DB, node.Views(), 0)
	check(t, err)
	numbers := map[string]int64{}
	for _, s := range all {
		numbers[s.View] = s.Generation
	}
	return numbers
}

// takeOverViews does what a node does when the views fall to it, and returns once that has failed or succeeded.
func (n apiNode) takeOverViews(t *testing.T) {
	r, stop := projtest.Start(t, n.Node.Store, n.DB, node.Views(), projections.RunnerOptions{})
	defer stop()
	poll.Until(t, "the attempt to take over the views", func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		err := r.WaitFor(ctx, 1)
		return err == nil || errors.Is(err, lossguard.ErrLogBehind)
	})
}

// Two nodes get an older log and then the newest one again. No view is rebuilt, and no read is wrong.
func TestOlderLogAndBack(t *testing.T) {
	if testing.Short() {
		t.Skip("long: restarts a NATS server")
	}
	t.Parallel()
	nats, copies := natstest.NewDurable(t), t.TempDir()
	o := node.Options{Store: datadir.Engine{Address: nats.URL}, Views: projtest.PostgresURL(t), Serves: true}
	first, second := datadir.Home(t.TempDir()), datadir.Home(t.TempDir())
	a := openAPINode(t, first, o, "a")
	a.shops("m")
	secrets, err := os.ReadFile(filepath.Join(string(first), "secrets.json"))
	check(t, err)
	write(t, second, "secrets.json", string(secrets))
	swap := func(out, in string) {
		nats.Kill()
		check(t, os.CopyFS(filepath.Join(copies, out), os.DirFS(nats.Dir())), os.RemoveAll(nats.Dir()))
		check(t, os.CopyFS(nats.Dir(), os.DirFS(filepath.Join(copies, in))))
		nats.Start()
	}
	swap("older", "older")

	const topUp = `{"money":{"amount":"777.00","currency":"CNY"},"reference":"later"}`
	repeatTopUp := func(n apiNode, want int) func() error {
		return func() error {
			if status, body := n.send("/v1/merchants/m/wallet/credits", topUp); status != want {
				return fmt.Errorf("the top-up: got %d %s, want %d", status, body, want)
			}
			return nil
		}
	}
	poll.For(t, repeatTopUp(a, http.StatusCreated))
	check(t, a.Node.Close()) // else its cache of recent events would hide the loss from the views
	a = openAPINode(t, first, o, "a")
	nodes := []apiNode{a, openAPINode(t, second, o, "b")}
	var available int64
	check(t, a.Node.Ledger.View(t.Context(), "m", func(m *domain.Merchant) { available = m.Wallet.Available }))
	balance := `"` + ledgertest.CNY(available).Amount() + `"`
	const entries = "/v1/merchants/m/wallet/entries"
	reads := map[string]string{"/v1/merchants/m/wallet": balance, "/v1/merchants/m": balance, entries: `"777.00"`, "/v1/merchants/m/events": `"later"`}
	allComplete := func() bool {
		all := true
		for _, n := range nodes {
			for path, want := range reads {
				all = n.complete(t, path, want) && all
			}
		}
		return all
	}
	poll.Until(t, "both nodes to have the top-up", allComplete)
	poll.For(t, nodes[0].MarkIsCurrent(first))
	poll.For(t, nodes[1].MarkIsCurrent(second))
	before := a.generations(t)

	swap("newest", "older")
	allComplete() // perhaps before the periodic check
	for _, n := range nodes {
		poll.Until(t, "the node to notice the loss", func() bool { return n.HistoryErr() != nil })
		n.takeOverViews(t)
		allComplete()
		check(t, repeatTopUp(n, http.StatusServiceUnavailable)())
		if !n.complete(t, entries+"?min_position=0", reads[entries]) || !n.complete(t, "/v1/projections", `"wallet"`) {
			t.Error("the operator cannot list the lost top-up and the views that have it")
		}
	}

	swap("outdated", "newest")
	poll.Until(t, "both nodes to have the top-up again", allComplete)
	for _, n := range nodes {
		poll.For(t, repeatTopUp(n, http.StatusCreated))
	}
	no := a.payout(t, "m", "afterwards")
	reads = map[string]string{"/v1/merchants/m/payouts": no}
	poll.Until(t, "the views to follow the log again", allComplete)
	if diff := cmp.Diff(before, a.generations(t)); diff != "" {
		t.Errorf("views were rebuilt (-before +after):\n%s", diff)
	}
}

// The node was killed before it signed the lost events, so only its mark shows the loss.
func TestStartOnAnOlderLogDiscardsNothing(t *testing.T) {
	t.Parallel()
	h := datadir.Home(t.TempDir())
	s, fake, _ := onKurrent(t, h)
	o := node.Options{Store: datadir.Engine{Address: fake.URL()}, Serves: true}
	s.shops("kept")
	check(t, s.Node.Close())
	older, signed := fake.Copy(), filepath.Join(t.TempDir(), "checkpoints")
	check(t, os.CopyFS(signed, os.DirFS(h.Checkpoints())))
	s = open(t, h, o)
	s.shops("lost")
	poll.For(t, s.MarkIsCurrent(h))
	check(t, s.Node.Close())
	check(t, open(t, h, o).Node.Close()) // a start notes where the log ends
	check(t, os.RemoveAll(h.Checkpoints()), os.Rename(signed, h.Checkpoints()))

	fake.Restore(older)
	if _, err := node.Open(t.Context(), h, o); !errors.Is(err, lossguard.ErrLogBehind) {
		t.Fatalf("got %v, want %v", err, lossguard.ErrLogBehind)
	}
	for _, path := range []string{h.Keys(), h.Snapshots(), h.Views()} {
		if _, err := os.Stat(path); err != nil {
			t.Error(err)
		}
	}
}
