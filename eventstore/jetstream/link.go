package jetstream

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

const (
	// reconnectWait is the pause between tries to reach a server again.
	reconnectWait = 100 * time.Millisecond
	// cutPatience bounds a single question to a server that is connected: one that does not
	// answer may have lost its leader, and is asked again.
	cutPatience = 5 * time.Second
	// pingEvery and pingsLost notice a server that the network does not reach any more: nothing else
	// ends such a connection for minutes.
	pingEvery = time.Second
	pingsLost = 3
)

var (
	// errNotSent: no server has heard of the question.
	errNotSent = fmt.Errorf("no connection to NATS: %w", eventstore.ErrUnavailable)
	// errNoResponders: no server takes requests for the stream.
	errNoResponders = fmt.Errorf("%w: the stream has no leader, or JetStream is off", errNotSent)
	// errNoAnswer: a server may have heard of it.
	errNoAnswer = fmt.Errorf("no response from NATS: %w", eventstore.ErrUnavailable)
)

// link is the connection. It comes back by itself, and its questions never wait for what
// can't come any more: the client lets them wait when the connection is cut, and also when
// the server has refused them, which it tells apart from any answer.
type link struct {
	conn *nats.Conn

	mu    sync.Mutex
	calls map[*call]struct{}
	shut  bool
}

type call struct {
	subject string
	end     context.CancelCauseFunc
}

func connect(dial func(...nats.Option) (*nats.Conn, error), name string) (*link, error) {
	l := &link{calls: map[*call]struct{}{}}
	var err error
	l.conn, err = dial(
		nats.Name(name), nats.Timeout(dialPatience), nats.NoEcho(), nats.PingInterval(pingEvery), nats.MaxPingsOutstanding(pingsLost),
		nats.MaxReconnects(-1), nats.ReconnectWait(reconnectWait), nats.ReconnectJitter(reconnectWait, reconnectWait),
		nats.ReconnectBufSize(-1), // what is not sent at once fails at once
		nats.IgnoreAuthErrorAbort(),
		nats.DisconnectErrHandler(func(*nats.Conn, error) { l.end("", errNoAnswer) }),
		nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { l.refused(err) }),
	)
	if err != nil {
		return nil, explainedAtOpen(err)
	}
	return l, nil
}

// explainedAtOpen also recognizes wrong settings, which no retry corrects.
func explainedAtOpen(err error) error {
	var certificate *tls.CertificateVerificationError
	var file *fs.PathError
	fix := ""
	switch {
	case errors.As(err, &certificate):
		fix = "set store.ca to the server's certificate authority, and use a host name that its certificate has"
	case errors.Is(err, nats.ErrSecureConnWanted):
		fix = "the server has no TLS: use nats:// without store.ca, or enable TLS there"
	case errors.As(err, &file):
		fix = "check store.credentials and store.ca"
	default:
		return explained(err)
	}
	// Not wrapped: from Open, fs.ErrNotExist means that there is no stream.
	return fmt.Errorf("connect to NATS: %v; %s: %w", err, fix, eventstore.ErrInvalid)
}

// explained makes an error of the connection one of the contract.
func explained(err error) error {
	if errors.Is(err, nats.ErrAuthorization) || errors.Is(err, nats.ErrAuthExpired) || errors.Is(err, nats.ErrAuthRevoked) ||
		strings.Contains(strings.ToLower(err.Error()), "authorization violation") {
		return fmt.Errorf("NATS rejected the credentials: %w: %w", eventstore.ErrDenied, err)
	}
	return fmt.Errorf("reach NATS: %w: %w", eventstore.ErrUnavailable, err)
}

// refused ends the questions that the server refuses to hear.
func (l *link) refused(err error) {
	if !errors.Is(err, nats.ErrPermissionViolation) {
		return
	}
	denied := fmt.Errorf("%w: %w", eventstore.ErrDenied, err)
	said := err.Error()
	if strings.Contains(strings.ToLower(said), "subscription") { // no answer can come
		l.end("", denied)
		return
	}
	if _, subject, ok := strings.Cut(said, `"`); ok {
		subject, _, _ = strings.Cut(subject, `"`)
		l.end(subject, denied)
	}
}

// end ends the questions to a subject, "" all, for a reason.
func (l *link) end(subject string, reason error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.calls {
		if subject == "" || c.subject == subject {
			c.end(reason)
		}
	}
}

// begin notes a question, until done is called. Its context ends when no answer can come.
func (l *link) begin(ctx context.Context, subject string) (_ context.Context, done func(), err error) {
	if err := ctx.Err(); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", errNotSent, err)
	}
	ctx, end := context.WithCancelCause(ctx)
	c := &call{subject: subject, end: end}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.shut {
		end(nil)
		return nil, nil, distant.ErrClosed
	}
	l.calls[c] = struct{}{}
	return ctx, func() {
		l.mu.Lock()
		delete(l.calls, c)
		l.mu.Unlock()
		end(nil)
	}, nil
}

// ask sends one question and waits for its answer.
func (l *link) ask(ctx context.Context, m *nats.Msg) (*nats.Msg, error) {
	ctx, done, err := l.begin(ctx, m.Subject)
	if err != nil {
		return nil, err
	}
	defer done()
	limited, cancel := context.WithTimeout(ctx, cutPatience)
	defer cancel()
	answer, err := l.conn.RequestMsgWithContext(limited, m)
	if err != nil {
		return nil, l.why(ctx, err)
	}
	return answer, nil
}

// why is the error of a question that got no answer.
func (l *link) why(ctx context.Context, err error) error {
	if reason := context.Cause(ctx); reason != nil && !errors.Is(reason, context.Canceled) && !errors.Is(reason, context.DeadlineExceeded) {
		return reason // the connection was cut, or the question refused
	}
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("%w: %w", errNoAnswer, ctx.Err())
	case errors.Is(err, nats.ErrNoResponders):
		return errNoResponders
	case errors.Is(err, nats.ErrMaxPayload):
		return fmt.Errorf("%w: %w", eventstore.ErrTooLarge, err)
	case errors.Is(err, nats.ErrReconnectBufExceeded), errors.Is(err, nats.ErrConnectionReconnecting), errors.Is(err, nats.ErrDisconnected):
		last := l.conn.LastError()
		if errors.Is(last, nats.ErrAuthorization) {
			return explained(last)
		}
		if last != nil {
			return fmt.Errorf("%w: %w", errNotSent, explained(last))
		}
		return errNotSent
	case errors.Is(err, nats.ErrConnectionClosed):
		return distant.ErrClosed
	}
	return fmt.Errorf("%w: %w", errNoAnswer, err)
}

func (l *link) close() {
	l.mu.Lock()
	l.shut = true
	l.mu.Unlock()
	l.end("", distant.ErrClosed)
	l.conn.Close()
}
