package client

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// answer is an answer with its whole body.
type answer struct {
	status int
	header http.Header
	body   []byte
	tries  int
}

func (a *answer) position() int64 {
	n, err := strconv.ParseInt(a.header.Get("Ledger-Position"), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// verdict is what becomes of a call after a try.
type verdict struct {
	err   error
	again bool          // another try may do better
	after time.Duration // not before
	maybe bool          // the server may have taken the command
	final bool          // the answer is about this very command, so it tells its outcome
	never bool          // nobody was reached
	fault bool          // the server says that it is broken
}

// lastTry is the least share of its patience that a command needs for another try, while
// nothing of it was done: one that is cut off would leave nobody knowing that. A second is
// always enough.
const lastTry = 10

// maxFaults is how often a server may say that it is broken: what it trips over is
// seldom gone a second later.
const maxFaults = 3

// send tries a call until there is an answer to it. whole looks at an answer that is
// good by its status.
func (c *Client) send(ctx context.Context, call *call, whole func(*answer) error) (*answer, error) {
	if call.err != nil {
		return nil, fmt.Errorf("%s: %w", call.operation, call.err)
	}
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, c.o.Patience+call.uploadTime)
	defer cancel()
	maybe := false // an earlier try, or this one, may have been taken
	for n := 1; ; n++ {
		a, v := c.try(ctx, call, whole)
		maybe = maybe || v.maybe
		if v.err == nil {
			a.tries = n
			return a, nil
		}
		wait := max(v.after, backOff(n))
		deadline, _ := ctx.Deadline()
		needed := wait
		if call.effect != question && !maybe {
			needed += min(time.Second, c.o.Patience/lastTry)
		}
		over := !v.again || n == c.o.Tries || v.fault && n >= maxFaults || ctx.Err() != nil || time.Until(deadline) <= needed ||
			call.effect == once && maybe ||
			v.never && !maybe && time.Since(began)+wait > c.o.ConnectPatience
		if !over && c.sleep(ctx, wait) == nil {
			continue
		}
		switch {
		case call.effect == command && maybe && !v.final:
			return nil, &OutcomeUnknown{call.operation, call.key, n, v.err}
		case call.effect == once && maybe:
			return nil, fmt.Errorf("%s: the request may have been applied and is not retried automatically: %w", call.operation, v.err)
		case v.again || errors.Is(v.err, context.DeadlineExceeded):
			return nil, &Unavailable{call.operation, call.key, n, v.err}
		}
		return nil, fmt.Errorf("%s: %w", call.operation, v.err)
	}
}

// try sends a call once.
func (c *Client) try(ctx context.Context, call *call, whole func(*answer) error) (*answer, verdict) {
	a, v := c.fetch(ctx, call)
	switch {
	case v.err != nil:
		return nil, v
	case a.status >= 300 && a.status < 400:
		return nil, verdict{err: &Redirected{a.status, a.header.Get("Location")}}
	case a.status >= 300:
		return nil, judge(a)
	}
	if err := whole(a); err != nil {
		return nil, verdict{err: err, again: call.effect == command, maybe: true}
	}
	return a, verdict{}
}

// fetch sends a call once and reads the answer, whatever its status is.
func (c *Client) fetch(ctx context.Context, call *call) (*answer, verdict) {
	ctx, cancel := context.WithTimeout(ctx, c.o.TryTimeout+call.uploadTime)
	defer cancel()
	var connected atomic.Bool // from then on nobody can tell what of the request went over
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }})
	r, err := c.request(ctx, call)
	if err != nil {
		return nil, verdict{err: err}
	}
	response, err := c.http.Do(r)
	if err != nil {
		sent := connected.Load() || c.o.Transport != nil && !dialing(err) // another transport may tell nobody of its connections
		return nil, verdict{err: unwrapped(err), again: passes(err), maybe: sent, never: !sent}
	}
	defer response.Body.Close()
	a := &answer{status: response.StatusCode, header: response.Header}
	limit := c.o.MaxAnswer
	if limit == DefaultMaxAnswer { // a limit that the caller chose holds for every call
		limit = max(limit, call.maxAnswer)
	}
	a.body, err = io.ReadAll(io.LimitReader(response.Body, limit+1))
	switch {
	case err != nil:
		return nil, verdict{err: fmt.Errorf("read the response: %w", err), again: true, maybe: true}
	case int64(len(a.body)) > limit:
		return nil, verdict{err: ErrTooLarge, maybe: true}
	}
	return a, verdict{}
}

// judge tells what a problem means for the call.
func judge(a *answer) verdict {
	p := problemOf(a)
	v := verdict{err: p, after: retryAfter(a.header)}
	if !p.NeedsRetry() {
		v.final = decidesKey(p)
		return v
	}
	// The server has already waited for the shop, so the caller decides whether to wait longer.
	v.again = p.Code != "ORDER_SOURCE_UNAVAILABLE"
	v.maybe = !p.Unprocessed()
	v.fault = p.Status == http.StatusInternalServerError
	return v
}

// decidesKey reports whether p also tells the outcome of earlier attempts with the same key. Other
// errors can come before the key is looked up: from a proxy, an expired token or an older node.
func decidesKey(p *Problem) bool {
	return len(p.Failures) > 0 || p.Code == "IDEMPOTENCY_KEY_REUSED"
}

// maxProblemText bounds how much of an answer that is no problem is shown.
const maxProblemText = 200

// problemOf reads a problem. What is none is some proxy's, and becomes one.
func problemOf(a *answer) *Problem {
	p := &Problem{}
	if media, _, _ := strings.Cut(a.header.Get("Content-Type"), ";"); strings.TrimSpace(media) == "application/problem+json" &&
		json.Unmarshal(a.body, p) == nil && p.Code != "" {
		p.Status, p.Replayed = a.status, a.header.Get("Idempotency-Replayed") == "true"
		p.At, _ = time.Parse(time.RFC3339Nano, a.header.Get("Idempotency-Decided")) // zero if the header is absent
		return p
	}
	text := strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f {
			return ' '
		}
		return r
	}, string(a.body[:min(len(a.body), maxProblemText)]))
	return &Problem{
		Type: "about:blank", Title: http.StatusText(a.status), Status: a.status, Code: "HTTP_" + strconv.Itoa(a.status),
		Detail: strings.TrimSpace(strings.ToValidUTF8(text, "?")),
	}
}

// maxRetryAfter bounds what a server may ask for; who has less patience goes before.
const maxRetryAfter = time.Hour

// retryAfter is how long the server asks to wait: seconds, or a date (RFC 9110,
// 10.2.3).
func retryAfter(h http.Header) time.Duration {
	text := h.Get("Retry-After")
	if n, err := strconv.Atoi(text); err == nil && n >= 0 {
		return min(time.Duration(min(n, int(maxRetryAfter/time.Second)))*time.Second, maxRetryAfter)
	}
	if at, err := http.ParseTime(text); err == nil {
		return min(max(time.Until(at), 0), maxRetryAfter)
	}
	return 0
}

// passes tells whether an error of the network may pass: not so one about who the
// server is, or about an address that is none.
func passes(err error) bool {
	var unknown x509.UnknownAuthorityError
	var host x509.HostnameError
	var invalid x509.CertificateInvalidError
	var verify *tls.CertificateVerificationError
	var record tls.RecordHeaderError
	switch {
	case errors.As(err, &unknown), errors.As(err, &host), errors.As(err, &invalid), errors.As(err, &verify), errors.As(err, &record):
		return false
	case errors.Is(err, context.Canceled):
		return false
	}
	return true
}

// dialing tells whether an error came before there was a connection.
func dialing(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "dial"
}

// unwrapped is an error without the address around it, which is known and may hold
// what was searched for.
func unwrapped(err error) error {
	if wrapped := errors.Unwrap(err); wrapped != nil {
		return wrapped
	}
	return err
}
