package client_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// world is a service behind a connection.
type world struct {
	*apitest.World
	server *api.Server
	http   *httptest.Server
}

// Tokens of the callers here.
const (
	platform = apitest.Platform
	auditor  = apitest.Auditor
	owner    = apitest.Owner
	agent    = apitest.Agent
	foreign  = apitest.Foreign
)

func openWorld(ctx context.Context) (*world, error) {
	w, err := apitest.OpenWithClock(ctx, clocktest.Clock{}, 1, nil, nil)
	if err != nil {
		return nil, err
	}
	return &world{w, w.Server, httptest.NewServer(w.Server)}, nil
}

func (w *world) Close() error {
	w.http.CloseClientConnections()
	w.http.Close()
	return w.World.Close()
}

// opened is a world with its merchant.
func opened(t testing.TB) *world {
	t.Helper()
	w := newWorld(t)
	if err := w.open(t.Context()); err != nil {
		t.Fatal(err)
	}
	return w
}

// newWorld opens a world for a test.
func newWorld(t testing.TB) *world {
	t.Helper()
	w, err := openWorld(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.Close(); err != nil {
			t.Error(err)
		}
	})
	return w
}

func (w *world) open(ctx context.Context) error { return w.Shop(ctx) }

func (w *world) code(ctx context.Context, payout string) (string, error) { return w.Code(ctx, payout) }

// as is a client of the world's server.
func (w *world) as(token client.Token) *client.Client { return at(w.http.URL, token) }

// at is a client that does not wait long for an unreachable server.
func at(address string, token client.Token) *client.Client {
	c, err := client.New(address, client.Options{Tokens: token, Patience: poll.Timeout, ConnectPatience: time.Second})
	if err != nil {
		panic(err)
	}
	return c
}

func cny(amount string) types.Money { return apitest.CNY(amount) }

// shipping is a request that is accepted.
func shipping(order, amount string) types.PayoutRequest {
	return types.PayoutRequest{Money: cny(amount), Reason: "shipping", Entry: "order_detail", OrderNo: order}
}

// front is a server in front of the world's, whose handler does as it likes.
func (w *world) front(t testing.TB, handle func(w http.ResponseWriter, r *http.Request, behind http.Handler)) string {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) { handle(rw, r, w.server) }))
	t.Cleanup(func() { s.CloseClientConnections(); s.Close() })
	return s.URL
}

// took is the answer of a command that must be taken.
func took[T any](a client.Answer[T], err error) func(*testing.T) client.Answer[T] {
	return func(t *testing.T) client.Answer[T] {
		t.Helper()
		must(t, err)
		if a.Key == "" || a.Tries != 1 {
			t.Errorf("key %q, %d tries", a.Key, a.Tries)
		}
		return a
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func equal[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%v, want %v", got, want)
	}
}
