package callout

import (
	"net"
	"net/http"
	"time"
)

// MaxCalls is the most calls that a process may be set to make to one provider at once.
const MaxCalls = 10_000

// NewTransport returns a transport for one provider, with the settings of http.DefaultTransport and
// connections of its own.
func NewTransport() *http.Transport { return keepConnections(standardTransport()) }

// keepConnections lets t keep every connection until its idle timeout, so it holds about as many as there
// were calls at once. With net/http's two, most calls of a burst over HTTP/1.1 need a TLS handshake.
func keepConnections(t *http.Transport) *http.Transport {
	t.MaxIdleConns, t.MaxIdleConnsPerHost, t.IdleConnTimeout = MaxCalls, MaxCalls, providerIdleTimeout
	return pinging(t)
}

// providerIdleTimeout is below the 8 seconds after which WeChat Pay closes a connection (its document
// 4013053249). An order that crossed that close would have an unknown outcome.
const providerIdleTimeout = 7 * time.Second

// pinging makes t notice a dead HTTP/2 connection. Unlike one of HTTP/1.1, it outlives a call's timeout, and
// would hold up every later call.
func pinging(t *http.Transport) *http.Transport {
	t.HTTP2 = &http.HTTP2Config{SendPingTimeout: 10 * time.Second, PingTimeout: 5 * time.Second}
	return t
}

// standardTransport has the standard library's initial settings if an embedding program has
// wrapped http.DefaultTransport.
func standardTransport() *http.Transport {
	if standard, ok := http.DefaultTransport.(*http.Transport); ok {
		return standard.Clone()
	}
	return &http.Transport{
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           (&net.Dialer{Timeout: 30 * time.Second, KeepAlive: 30 * time.Second}).DialContext,
		ForceAttemptHTTP2:     true,
		IdleConnTimeout:       90 * time.Second,
		TLSHandshakeTimeout:   10 * time.Second,
		ExpectContinueTimeout: time.Second,
	}
}
