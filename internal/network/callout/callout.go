// Package callout makes the HTTP clients by which providers are called. A call goes to
// where it was meant to go and nowhere else, over TLS, and ends: in its time, and in the
// memory that an answer may take.
package callout

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"
)

const (
	// DefaultTimeout of one call, the answer's body included: payment APIs answer within
	// seconds when they work, and the dispatcher waits for 30.
	DefaultTimeout = 20 * time.Second
	// DefaultBytes bounds an answer: those of one payment have some hundred bytes.
	DefaultBytes = 1 << 20
)

// Options change a client. All of them may be left out.
type Options struct {
	Timeout   time.Duration     // of one call; default DefaultTimeout
	Bytes     int64             // of an answer's body; default DefaultBytes
	Transport http.RoundTripper // default: http.DefaultTransport's settings, connections of its own
}

// ErrTooLong says that an answer has more bytes than it may have.
var ErrTooLong = errors.New("the response is too large")

// New is a client that follows no redirect: a signed order must not go to whoever an answer
// names. Call its address after Address has agreed to it.
func New(o Options) *http.Client {
	if o.Timeout <= 0 {
		o.Timeout = DefaultTimeout
	}
	if o.Bytes <= 0 {
		o.Bytes = DefaultBytes
	}
	if o.Transport == nil {
		o.Transport = NewTransport()
	}
	return &http.Client{
		Timeout:       o.Timeout,
		Transport:     bounded{o.Transport, o.Bytes},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Larger is a client like c whose answers may have more bytes: files, of which there are few.
func Larger(c *http.Client, bytes int64) *http.Client {
	larger := *c
	if b, ok := c.Transport.(bounded); ok {
		larger.Transport = bounded{b.RoundTripper, bytes}
	}
	return &larger
}

type bounded struct {
	http.RoundTripper
	bytes int64
}

func (b bounded) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := safe(r.URL); err != nil { // whoever made the request
		return nil, err
	}
	answer, err := b.RoundTripper.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	answer.Body = &body{ReadCloser: answer.Body, left: b.bytes}
	return answer, nil
}

// body is one that ends with an error where it is too long: half an answer must not be
// taken for a whole one.
type body struct {
	io.ReadCloser
	left int64
}

func (b *body) Read(p []byte) (int, error) {
	if b.left < 0 {
		return 0, ErrTooLong
	}
	if int64(len(p)) > b.left+1 {
		p = p[:b.left+1]
	}
	n, err := b.ReadCloser.Read(p)
	if b.left -= int64(n); b.left < 0 {
		return 0, ErrTooLong
	}
	return n, err
}

// Address reads where a provider is: https, or http on this machine alone; without a user,
// a query or a fragment, and without a slash at its end.
func Address(text string) (string, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	switch {
	case err != nil || u.Host == "": // the error would repeat what was typed, which may hold a secret
		return "", errors.New("invalid URL: expected one such as https://api.example.com")
	case u.User != nil:
		return "", errors.New("the URL must not contain a user name or password")
	case u.RawQuery != "" || u.Fragment != "":
		return "", errors.New("the URL must not contain a query (?) or fragment (#)")
	}
	if err := safe(u); err != nil {
		return "", err
	}
	return strings.TrimRight(u.String(), "/"), nil
}

func safe(u *url.URL) error {
	if u.Scheme == "https" || u.Scheme == "http" && Loopback(u.Hostname()) {
		return nil
	}
	return fmt.Errorf("%s://%s must use https: http is allowed only for localhost", u.Scheme, u.Host)
}

// Loopback tells whether a host is this machine by its name alone.
func Loopback(host string) bool {
	ip := net.ParseIP(host)
	return ip != nil && ip.IsLoopback() || strings.EqualFold(host, "localhost")
}

// Cause is why a call got no answer, in words that may be kept. net/http puts the address before
// them, and a path may name a customer; and it quotes what it can't read of an answer, which may
// repeat the request, or of a proxy's address, which may have a password.
func Cause(err error) error {
	if of, ok := errors.AsType[*url.Error](err); ok {
		if of.Timeout() {
			return errTimeout
		}
		err = of.Err
	}
	if err == nil {
		return nil
	}
	if _, ok := errors.AsType[*tls.CertificateVerificationError](err); ok { // it quotes certificates
		return err
	}
	if text := unquoted(err.Error()); text != err.Error() {
		return &discreet{text, err}
	}
	return err
}

var errTimeout = errors.New("no response before the timeout")

type discreet struct {
	text  string
	cause error
}

func (e *discreet) Error() string { return e.text }
func (e *discreet) Unwrap() error { return e.cause }

var quotes = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

func unquoted(text string) string { return quotes.ReplaceAllLiteralString(text, `"…"`) }

// SetLogger makes a logger that of the whole process, as slog.SetDefault does, and sees to it that no
// answers get into it. net/http tells package log of one that is longer than it says, as where a
// provider counts characters for bytes, and quotes the rest: the end of an order, often.
func SetLogger(l *slog.Logger) {
	slog.SetDefault(l)
	log.SetOutput(lines{log.Writer()})
}

type lines struct{ io.Writer }

func (l lines) Write(line []byte) (int, error) {
	if !bytes.HasPrefix(line, []byte("Unsolicited response")) {
		return l.Writer.Write(line)
	}
	_, err := io.WriteString(l.Writer, unquoted(string(line)))
	return len(line), err
}
