//go:build long

package cli

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/ledger"
)

// The phases of a messagingLedger.
const (
	beforeRestore int32 = iota // receivers are down, so nothing is delivered
	inRecovery
	resumeBegun
)

// messagingLedger is a restored live ledger with a pending SMS, webhook and notification.
type messagingLedger struct {
	bankedLedger
	phase   atomic.Int32
	pending map[string]string // by the receiver's path, a part of its message

	mu       sync.Mutex
	received map[string]string // after resume began, by path
}

func (l *messagingLedger) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	phase := l.phase.Load()
	body, _ := io.ReadAll(r.Body) // a partial one matches nothing
	switch phase {
	case beforeRestore:
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	case inRecovery:
		l.t.Errorf("%s received a message in recovery mode: %s", r.URL.Path, body)
	case resumeBegun:
		l.mu.Lock()
		l.received[r.URL.Path] += string(body)
		l.mu.Unlock()
	}
	fmt.Fprint(w, `{"errcode":0}`)
}

func (l *messagingLedger) serve() *running {
	l.t.Helper()
	return serveHome(l.t, datadir.Home(l.home), "--nats", "off", "--config", l.write("amends.yaml", "webhooks:\n  networks: 127.0.0.1\n"))
}

func newMessagingLedger(t *testing.T) *messagingLedger {
	t.Helper()
	l := &messagingLedger{received: map[string]string{}}
	l.t, l.dir = t, t.TempDir()
	l.home = l.path("home")
	l.addMerchants("100.00", "m1")
	receiver := httptest.NewServer(l)
	t.Cleanup(receiver.Close)
	l.run(0, "sms", "add", "webhook", "--set", "address="+receiver.URL+"/sms", "--set", "secret=file:"+l.write("sms.secret", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"))
	l.run(0, "notices", "add", "wecom", "--set", "address=file:"+l.write("wecom.address", receiver.URL+"/notification"), "--set", "about=balance", "--set", "low=9000000 CNY")

	s, cursor := l.serve(), follow.File(filepath.Join(datadir.Home(l.home).Cursors(), "notices-wecom.cursor"))
	awaitCursor := func(field string) (state []byte) {
		poll.For(t, func() (err error) {
			if state, err = cursor.Load(); !strings.Contains(string(state), field) {
				return errors.Join(err, fmt.Errorf("the channel's cursor has no %s: %s", field, state))
			}
			return nil
		})
		return state
	}
	awaitCursor(`"position"`) // a new channel skips earlier events
	l.run(0, "wallet", "credit", "1", "--reference", "still-low")
	l.run(0, "webhooks", "add", receiver.URL+"/webhook", "--types", "WalletCredited")
	awaitCursor(`"due"`)
	s.stop(syscall.SIGTERM)
	// The outage outlasts the minute for which notifications are batched.
	check(t, cursor.Save(regexp.MustCompile(`"due":"[^"]*"`).ReplaceAll(awaitCursor(`"due"`), []byte(`"due":"2020-01-01T00:00:00Z"`))))
	l.run(0, "wallet", "credit", "1", "--reference", "undelivered")

	// A command would try to send the code before it made the backup.
	m, err := node.Open(t.Context(), datadir.Home(l.home), node.Options{Idle: true})
	check(t, err)
	receipt, err := m.Ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: "k", Actor: domain.Actor{Role: domain.RoleOwner}, Command: domain.RequestPayout{
		PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 25_00, Currency: "CNY"}, Reason: "shipping", Entry: "api", OrderNo: "o-1"},
	}})
	check(t, err, m.Close())
	_, err = backup.BackUpFrozen(t.Context(), datadir.Home(l.home), datadir.Home(l.home), l.path("sets"), backup.Options{Now: time.Now(), WithSecrets: true})
	check(t, err)
	if receipt.Refusal() != nil {
		t.Fatal(receipt.Refusal())
	}
	l.pending = map[string]string{"/sms": receipt.Payout(), "/webhook": "undelivered", "/notification": "m1"}

	l.home = l.path("restored")
	l.phase.Store(inRecovery)
	l.run(0, "restore", l.path("sets"))
	return l
}

func (l *messagingLedger) resume() {
	l.t.Helper()
	l.phase.Store(resumeBegun)
	l.run(0, "recover", "--resume")
}

func (l *messagingLedger) awaitPending() {
	l.t.Helper()
	poll.For(l.t, func() error {
		if out := l.run(0, "webhooks", "ls", "-o", "json"); !strings.Contains(out, `"stopped"`) {
			return fmt.Errorf("the restored endpoint is not stopped: %s", out)
		}
		return nil
	})
	l.mu.Lock()
	early := l.received["/webhook"]
	l.mu.Unlock()
	if early != "" {
		l.t.Errorf("the endpoint received a message before it was confirmed: %s", early)
	}
	if out := l.run(0, "doctor", "-o", "csv"); !strings.Contains(out, "stopped endpoints") {
		l.t.Errorf("doctor does not report the stopped endpoint: %s", out)
	}
	l.run(0, "webhooks", "replay")
	poll.For(l.t, func() error {
		l.mu.Lock()
		defer l.mu.Unlock()
		for path, want := range l.pending {
			if !strings.Contains(l.received[path], want) {
				return fmt.Errorf("%s has not received %q: %v", path, want, l.received)
			}
		}
		return nil
	})
}

// The control ledger starts later and is resumed. When it has sent everything, the other one has
// had its chance to do so.
func TestRecoveryModeSendsNoMessages(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	l, control := newMessagingLedger(t), newMessagingLedger(t)
	l.run(0, "recover") // without a service, a command runs the dispatchers itself
	l.serve()
	if _, out, errs := amends(t, 0, "webhooks", "test", "-o", "json", "--home", l.home); !strings.Contains(string(out)+string(errs), `"RECOVERING"`) {
		t.Errorf("a webhook test in recovery mode: %s%s", out, errs)
	}

	control.resume()
	control.serve()
	control.awaitPending()

	l.resume()
	l.awaitPending()
}
