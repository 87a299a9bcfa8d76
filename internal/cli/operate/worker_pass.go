package operate

import (
	"errors"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// workersPass is what lets a worker in at the service's NATS server. A token lives for hours and
// a worker for months, so its file is read at each connection: with a new token in it, a worker
// that was shut out comes back.
type workersPass struct {
	file string // "": there is none

	mu       sync.Mutex // the client asks for the token, and tells of troubles, at the same time
	token    string     // the last one that was read
	refused  bool       // the service did not take it
	troubled bool       // there is no connection, and that was told
}

const (
	// workerRetry is the pause before the server is tried again, and workerRefused where it does
	// not take the token: somebody has to put another one there first, and the service writes a
	// line into its log for each try.
	workerRetry, workerRefused = 250 * time.Millisecond, 5 * time.Second
)

func (p *workersPass) read() error {
	if p.file == "" {
		return nil
	}
	text, err := namedfile.Read(p.file, namedfile.Small)
	if err != nil {
		return err
	}
	if token := strings.TrimSpace(string(text)); token != p.token {
		p.token, p.refused = token, false
	}
	return nil
}

// options are those of a connection to servers that may name a user themselves.
func (p *workersPass) options(urls string) []nats.Option {
	pass := nats.TokenHandler(func() string {
		p.mu.Lock()
		defer p.mu.Unlock()
		_ = p.read() // a file that is away for a moment leaves the token that was in it
		return p.token
	})
	if strings.Contains(urls, "@") { // who is named there counts before a token
		pass = nats.Token(p.token)
	}
	return []nats.Option{
		pass,
		nats.CustomReconnectDelay(func(int) time.Duration { return p.pause() }),
		nats.ConnectHandler(func(*nats.Conn) { p.connected() }),
		nats.ReconnectHandler(func(*nats.Conn) { p.connected() }),
		nats.ReconnectErrHandler(func(_ *nats.Conn, err error) { p.trouble(err) }),
		nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { p.trouble(err) }),
		nats.DisconnectErrHandler(func(_ *nats.Conn, err error) {
			if err != nil { // none: the worker itself ended it
				p.trouble(err)
			}
		}),
	}
}

func (p *workersPass) pause() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refused {
		return workerRefused
	}
	return workerRetry
}

func (p *workersPass) connected() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.troubled && !p.refused { // a token that is over is let in for a moment
		p.troubled = false
		slog.Info("worker reconnected to NATS")
	}
}

// trouble tells once what keeps the worker from the service, and not at every try.
func (p *workersPass) trouble(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	const want = "worker token rejected: replace it with one from amends token issue --role processor"
	told := p.refused || p.troubled
	switch {
	case errors.Is(err, nats.ErrPermissionViolation): // it is let in, for something else
		if !p.refused {
			slog.Error(want+" and restart the worker", "error", err)
		}
		p.refused = true
	case errors.Is(err, nats.ErrAuthorization), errors.Is(err, nats.ErrAuthExpired), errors.Is(err, nats.ErrAuthRevoked):
		if !p.refused {
			slog.Error(want, "error", err)
		}
		p.refused, p.troubled = true, true
	case !told:
		slog.Warn("worker cannot reach NATS; retrying", "error", err)
		p.troubled = true
	}
}
