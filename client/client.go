package client

import (
	"context"
	"crypto/tls"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// Options say how a Client works. The zero value of each is its default.
type Options struct {
	// Tokens gives the access token of each request; nil sends none, which only the
	// questions about a server's health allow.
	Tokens TokenSource
	// TLS is for servers whose certificate the system does not know, and for
	// certificates of one's own. Default the system's.
	TLS *tls.Config
	// Transport sends requests in place of the package's own, such as one that
	// traces. TLS is then its business.
	Transport http.RoundTripper
	// PlainHTTP allows http:// to hosts that are not this one: tokens and codes then
	// cross a network in the clear, so let only one that encrypts by itself be below.
	PlainHTTP bool
	// Language is what the words of answers are in, as Accept-Language has it.
	Language string
	// UserAgent names the program. Default "amends-client".
	UserAgent string

	// Patience bounds a call with all its tries. Default DefaultPatience.
	Patience time.Duration
	// TryTimeout bounds one try. Default DefaultTryTimeout.
	TryTimeout time.Duration
	// ConnectPatience is how long a call goes on while nobody can be reached at all.
	// Default Patience.
	ConnectPatience time.Duration
	// Tries bounds how often a call is sent. Default 20, which is seldom reached in time.
	Tries int
	// MaxAnswer bounds an answer in bytes, uncompressed. Default DefaultMaxAnswer.
	MaxAnswer int64
}

const (
	// DefaultPatience is longer than a server that is restarted is away, and than a
	// request may take there (30 s).
	DefaultPatience = time.Minute
	// DefaultTryTimeout is far longer than an answer takes, and short enough for
	// several tries.
	DefaultTryTimeout = 15 * time.Second
	// DefaultMaxAnswer is several times the longest page or batch there is.
	DefaultMaxAnswer = 16 << 20

	// firstBackOff is about what a busy server needs to answer those that wait.
	firstBackOff = 100 * time.Millisecond
	// maxBackOff keeps a caller from sleeping long after the server is back.
	maxBackOff = 5 * time.Second
	// maxTries bounds a call where time does not: a server that breaks every
	// connection at once is tried so often and no more.
	maxTries = 20
	// maxHeaders bounds the header of an answer.
	maxHeaders = 64 << 10
)

// Client sends requests to one server. Its methods may be called concurrently.
type Client struct {
	base *url.URL
	http *http.Client
	o    Options

	// sleep waits between tries; tests have their own.
	sleep func(ctx context.Context, d time.Duration) error
}

// New makes a client of the server at an address such as https://ledger.example. It
// connects to nobody yet.
func New(address string, o Options) (*Client, error) {
	base, err := serverURL(address, o.PlainHTTP)
	if err != nil {
		return nil, err
	}
	for _, d := range []struct {
		given *time.Duration
		or    time.Duration
	}{{&o.Patience, DefaultPatience}, {&o.TryTimeout, DefaultTryTimeout}} {
		if *d.given <= 0 {
			*d.given = d.or
		}
	}
	if o.ConnectPatience <= 0 {
		o.ConnectPatience = o.Patience
	}
	if o.Tries <= 0 {
		o.Tries = maxTries
	}
	if o.MaxAnswer <= 0 {
		o.MaxAnswer = DefaultMaxAnswer
	}
	if o.UserAgent == "" {
		o.UserAgent = "amends-client"
	}
	transport := o.Transport
	if transport == nil {
		t := &http.Transport{
			Proxy: http.ProxyFromEnvironment, TLSClientConfig: o.TLS, ForceAttemptHTTP2: true,
			DialContext: (&net.Dialer{Timeout: 10 * time.Second, KeepAlive: 30 * time.Second}).DialContext,
			// A process with many callers keeps its connections: a new one costs
			// more than a payout.
			MaxIdleConns: 256, MaxIdleConnsPerHost: 256, IdleConnTimeout: time.Minute,
			TLSHandshakeTimeout: 10 * time.Second, MaxResponseHeaderBytes: maxHeaders,
			// A dead HTTP/2 connection outlives a try's timeout, and would get every retry.
			HTTP2: &http.HTTP2Config{SendPingTimeout: 10 * time.Second, PingTimeout: 5 * time.Second},
		}
		transport = t
	}
	return &Client{
		base: base, o: o, sleep: sleep,
		http: &http.Client{
			Transport: transport,
			// A redirect would take the token, or turn a POST into a GET.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}, nil
}

// serverURL reads the address of a server.
func serverURL(address string, plain bool) (*url.URL, error) {
	u, err := url.Parse(strings.TrimRight(address, "/"))
	if at := strings.LastIndexByte(address, '@'); at >= 0 { // the errors must not quote a password
		address = "xxxxx" + address[at:]
	}
	switch {
	case err != nil || u.Host == "" || u.Hostname() == "":
		return nil, fmt.Errorf("invalid server address %q: use https://HOST[:PORT]", address)
	case u.User != nil:
		return nil, fmt.Errorf("invalid server address for %s: remove the user name and supply a token separately", u.Host)
	case u.RawQuery != "" || u.Fragment != "":
		return nil, fmt.Errorf("invalid server address %q: remove the query and fragment", address)
	case u.Scheme == "https":
	case u.Scheme != "http":
		return nil, fmt.Errorf("invalid server address %q: must start with https://", address)
	case !plain && !loopback(u.Hostname()):
		return nil, fmt.Errorf("insecure server address %q: tokens and codes would be sent unencrypted; use https://", address)
	}
	return u, nil
}

// loopback tells whether a host is this machine.
func loopback(host string) bool {
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}

// Address is the server's.
func (c *Client) Address() string { return c.base.String() }

// Close closes connections that nothing uses.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// sleep waits, or returns earlier with the context's error.
func sleep(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// backOff is how long to wait behind the n-th try, 1 the first: twice as long each
// time, and anything between half of it and all, so that callers who were cut off
// together do not come back together.
func backOff(n int) time.Duration {
	d := maxBackOff
	if n < 16 {
		d = min(firstBackOff<<(n-1), maxBackOff)
	}
	return d/2 + rand.N(d/2)
}
