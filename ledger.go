package amends

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/server"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

// Options configure a Ledger. The zero value is valid.
type Options struct {
	// Settings override amends.yaml in the data directory, by the names that amends config reference
	// lists. For a remote store, set "store.url" and "views". Unlike amends serve, Open reads no
	// AMENDS_ environment variables, and "nats.url" defaults to "off".
	Settings map[string]string
	// Rail pays for all merchants that have no rail of their own in the data directory. It takes the
	// ledger live for good: the sandbox never pays in its place again. Pay receives the account and
	// the order number. With a method Accounts() []string, the rail gets only those kinds of account,
	// which may be its own, such as "email". If it is a rails.Biller, its daily statements are imported.
	// It reports late results and returns with [Ledger.ReportOutcome].
	Rail rails.Rail
	// SMS sends verification codes. It too ends their simulation for good.
	SMS sms.Sender
	// Orders returns a merchant's order as it is now, or nil if there is none. It is called
	// concurrently, at a payout's request and again before its confirmation, and must return when ctx
	// ends. After an error nothing is paid, and the call can be retried. Without it, put orders
	// through the client.
	Orders func(ctx context.Context, merchant, orderNo string) (*types.OrderFacts, error)
	// Clock replaces the machine's clock in a test. It is called concurrently, and may stand still or
	// jump forward. A jump starts the background jobs that have become due, such as expiry, reminders,
	// retention, the funds check, daily statements and backup pruning. Network timeouts stay on the
	// machine's clock.
	//
	// Never set it where real money moves: the ledger then cannot notice a wrong clock,
	// and the settings limits.person, limits.system and limits.merchant do not apply.
	Clock func() time.Time
}

// Ledger is an open ledger. Its methods may be called concurrently.
type Ledger struct {
	client  *client.Client
	rail    string // the name of Options.Rail
	door    http.Handler
	service atomic.Pointer[server.Service] // replaced when new settings reopen the ledger

	running context.Context
	stop    context.CancelFunc
	stopped chan struct{} // closed when err is set
	err     error
}

var errClosed = errors.New("the ledger is closed")

// Open opens the ledger in a data directory, or creates one there. Only one process can have a
// directory open. ctx limits the opening; the ledger then runs until Close.
func Open(ctx context.Context, dir string, o Options) (*Ledger, error) {
	if dir == "" {
		return nil, errors.New("open ledger: the data directory is required")
	}
	home := datadir.Home(dir)
	cfg, err := settings.Embedded(home.Path(settings.NodeFile), o.Settings)
	if err != nil {
		return nil, err
	}
	l := &Ledger{stopped: make(chan struct{})}
	if o.Rail != nil {
		l.rail = o.Rail.Name()
	}
	l.client, err = l.newClient(domain.RolePlatform, "embedded")
	if err != nil {
		return nil, err
	}
	ready := make(chan struct{})
	run := server.Embedded(cfg)
	run.Home, run.Out, run.Log = home, os.Stdout, io.Discard
	run.Open.Rail, run.Open.SMS, run.OrderSource = o.Rail, o.SMS, o.Orders
	if o.Clock != nil {
		run.Open.Clock = clock.Movable(o.Clock)
	}
	run.Mount = func(door http.Handler) { l.door = door }
	run.Tell = func(_ context.Context, s *server.Service) error {
		if l.service.Swap(s) == nil {
			close(ready)
		}
		return nil
	}
	l.running, l.stop = context.WithCancel(context.Background())
	go l.run(run)
	select {
	case <-ready:
		return l, nil
	case <-l.stopped:
		return nil, cmp.Or(l.err, errClosed)
	case <-ctx.Done():
		_ = l.Close() // it fails because it is interrupted
		return nil, ctx.Err()
	}
}

func (l *Ledger) run(o server.Options) {
	defer close(l.stopped)
	defer l.stop()
	if l.err = server.Run(l.running, o); l.err != nil && l.service.Load() != nil {
		slog.Error("amends: the ledger stopped", "error", l.err)
	}
}

// newClient calls the ledger in memory. Its token fails once the ledger has stopped, so that it does not retry.
func (l *Ledger) newClient(role domain.Role, subject string) (*client.Client, error) {
	token := func(context.Context) (string, error) {
		select {
		case <-l.stopped:
			return "", errors.Join(errClosed, l.err)
		default:
			return l.service.Load().EmbeddedToken(role, subject)
		}
	}
	return client.New("http://localhost", client.Options{
		Tokens: client.TokenFunc(token), Transport: &inprocess.Transport{Handler: l.Handler(), Log: slog.Default()},
	})
}

// Client calls the ledger in memory, with the rights and rate limits of a platform token. Use
// client.As to act for a merchant's owner or agent whom your program has authenticated.
func (l *Ledger) Client() *client.Client { return l.client }

// Handler serves what amends serve does: the HTTP API, the web console and the claim pages. Mount it
// at the root of a host, behind TLS. Requests need their own tokens, except that the health
// checks and the documentation are public, and so is a sandbox's /metrics to a direct request on loopback.
func (l *Ledger) Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if l.running.Err() != nil {
			http.Error(w, errClosed.Error(), http.StatusServiceUnavailable)
			return
		}
		l.door.ServeHTTP(w, r)
	})
}

// Close ends event subscriptions, waits for accepted requests and closes the ledger. Open payouts
// resume at the next Open. If a failure stopped the ledger earlier, Close returns it.
func (l *Ledger) Close() error {
	l.stop()
	<-l.stopped
	return l.err
}
