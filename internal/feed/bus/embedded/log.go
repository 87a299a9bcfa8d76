package embedded

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
)

// logger takes what the server says. What it notices of its own life is of no interest
// to who runs a ledger, so that is told with the details.
type logger struct {
	log   *slog.Logger
	stuck atomic.Bool // a write has failed, after which a stream takes nothing; the server tells nobody else

	mu    sync.Mutex
	fatal error
}

// clientInput matches where the server quotes a client's user name or key, or input that it could
// not parse. Each may hold a token.
var clientInput = regexp.MustCompile(`\b(User |Nkey )"(?:[^"\\]|\\.)*"|\b(nkey:|proto=|snip: )(?s:.*)`)

func (l *logger) say(level slog.Level, format string, v []any) {
	if l.log != nil {
		l.log.Log(context.Background(), level, "NATS: "+clientInput.ReplaceAllString(fmt.Sprintf(format, v...), "${1}${2}[REDACTED]"))
	}
}

func (l *logger) Noticef(format string, v ...any) { l.say(slog.LevelDebug, format, v) }
func (l *logger) Debugf(format string, v ...any)  { l.say(slog.LevelDebug, format, v) }
func (l *logger) Tracef(format string, v ...any)  { l.say(slog.LevelDebug, format, v) }
func (l *logger) Warnf(format string, v ...any)   { l.say(slog.LevelWarn, format, v) }

// Errorf takes faults of the server, and of its clients: those are told like requests
// that were refused.
func (l *logger) Errorf(format string, v ...any) {
	level, text := slog.LevelError, fmt.Sprintf(format, v...)
	if strings.Contains(text, " - cid:") {
		level = slog.LevelInfo
	}
	if strings.Contains(strings.ToLower(text), "critical write error") {
		l.stuck.Store(true)
	}
	l.say(level, format, v)
}

// Fatalf records an error that would stop a standalone server. An address that is in use keeps
// its type and is not logged, because the caller of Start may try another port.
func (l *logger) Fatalf(format string, v ...any) {
	failure := fmt.Errorf(format, v...)
	for _, arg := range v {
		if err, ok := arg.(error); ok && errors.Is(err, syscall.EADDRINUSE) {
			failure = err
		}
	}
	if !errors.Is(failure, syscall.EADDRINUSE) {
		l.say(slog.LevelError, format, v)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fatal = errors.Join(l.fatal, failure)
}

func (l *logger) failure() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.fatal
}
