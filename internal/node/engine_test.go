package node

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

func publish(m *Node, name string) error { return publishWithin(m, name, poll.Timeout) }

func publishWithin(m *Node, name string, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	r, err := m.Ledger.Do(ctx, ledger.Request{
		Key: name, Actor: domain.Actor{Role: domain.RolePlatform}, Command: domain.PublishPolicy{Name: name, Policy: testpolicy.Plain("CNY")},
	})
	if err == nil && len(r.Events) == 0 {
		err = errors.New("nothing happened")
	}
	return err
}

// The servers of a log go away and come back: nothing ends, and the ledger takes commands again
// by itself.
func TestLogAway(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	for name, engine := range map[string]func(*testing.T) (address string, stop, start func()){
		"JetStream": func(t *testing.T) (string, func(), func()) {
			s := natstest.New(t)
			return s.URL, s.Kill, s.Start
		},
		"a fake of KurrentDB": func(t *testing.T) (string, func(), func()) {
			f := kurrenttest.New(t, 1)
			return f.URL(), f.Stop, f.Start
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address, stop, start := engine(t)
			h := datadir.Home(t.TempDir())
			m, err := Open(t.Context(), h, Options{Store: datadir.Engine{Address: address}})
			if err != nil {
				t.Fatal(err)
			}
			defer func() {
				if err := m.Close(); err != nil {
					t.Error(err)
				}
			}()
			if err := publish(m, "before"); err != nil {
				t.Fatal(err)
			}
			stop()
			if err := publishWithin(m, "meanwhile", 5*time.Second); err == nil {
				t.Error("a command was taken by a log that is away")
			}
			start()
			poll.For(t, func() error { return publish(m, "after") })
			if err := m.Failure(); err != nil {
				t.Errorf("a part has ended: %v", err)
			}
			if _, err := h.OpenLog(t.Context()); !errors.Is(err, eventstore.ErrLocked) {
				t.Errorf("a second process: %v", err)
			}
		})
	}
}

// What can't be a ledger's log is refused within seconds, with what to do about it.
func TestWrongStores(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	server := natstest.New(t)
	conn, err := nats.Connect(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "OTHER", Subjects: []string{"other"}}); err != nil {
		t.Fatal(err)
	}
	fake := kurrenttest.New(t, 1)
	used := datadir.Home(t.TempDir())
	m, err := Open(t.Context(), used, Options{Store: datadir.Engine{Address: server.URL}})
	if err == nil {
		err = errors.Join(publish(m, "one"), m.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		address, code string
		home          datadir.Home
	}{
		"nobody there":           {"nats://127.0.0.1:1", "STORE_UNREACHABLE", ""},
		"somebody else's stream": {server.URL + "/OTHER", "STORE_UNFIT", ""},
		"a wrong password":       {strings.Replace(fake.URL(), kurrenttest.Password, "wrong", 1), "STORE_DENIED", ""},
		"another ledger's log":   {server.URL, "SECRETS_LOST", ""},
		"an empty one instead":   {server.URL + "/EMPTY", "CHECKPOINT_MISMATCH", used},
	} {
		h := c.home
		if h == "" {
			h = datadir.Home(t.TempDir())
		}
		m, err := Open(t.Context(), h, Options{Store: datadir.Engine{Address: c.address}})
		if err == nil {
			m.Close()
			t.Errorf("%s: it was opened", name)
			continue
		}
		if got := problem.Of(err); got.Code != c.code || got.Try == "" {
			t.Errorf("%s: got %s (%v), want %s", name, got.Code, err, c.code)
		}
	}
	if m, err = Open(t.Context(), used, Options{}); err != nil { // and what was refused has changed nothing
		t.Fatal(err)
	}
	if err := m.Close(); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(used.Log()); err == nil {
		t.Error("there is a log in the folder")
	}
}
