package callout

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"
)

// Guard keeps calls to addresses that others have named out of the operator's own networks:
// a webhook must not be a way to ask a database, or the cloud's metadata service, from
// inside. The zero value lets calls go to the public internet alone.
type Guard struct{ allowed []netip.Prefix }

// ErrPrivate says that an address is of no public network.
var ErrPrivate = errors.New("the address is in a private network that the operator has not allowed (setting webhooks.networks)")

var errPlain = errors.New("http is allowed only for networks that the operator has listed (setting webhooks.networks): use https")

// NewGuard is a guard that lets calls go to some other networks too: CIDR blocks or single
// addresses, with commas or blanks between them.
func NewGuard(networks string) (*Guard, error) {
	g := &Guard{}
	for _, text := range strings.FieldsFunc(networks, func(r rune) bool { return r == ',' || r == ' ' }) {
		network, err := netip.ParsePrefix(text)
		if err != nil {
			single, notOne := netip.ParseAddr(text)
			if notOne != nil || single.Zone() != "" {
				return nil, fmt.Errorf("%q is not a network in CIDR notation, such as 10.1.0.0/16", text)
			}
			network = netip.PrefixFrom(single, single.BitLen())
		}
		if network.Addr().Is4In6() {
			return nil, fmt.Errorf("%q is an IPv4 network: write it in IPv4 notation", text)
		}
		g.allowed = append(g.allowed, network.Masked())
	}
	return g, nil
}

// What is public is the rest, when everything is taken away that has a special purpose (the
// registries of RFC 6890), or that is a cloud's own.
var (
	special4 = prefixes("0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24",
		"192.88.99.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/3",
		"168.63.129.16/32") // the host agent of machines at Azure: it looks public, and is not
	public6  = netip.MustParsePrefix("2000::/3")
	special6 = prefixes("2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20")
	nat64    = netip.MustParsePrefix("64:ff9b::/96") // ends with the IPv4 address that is meant (RFC 6052)
)

func prefixes(texts ...string) (all []netip.Prefix) {
	for _, text := range texts {
		all = append(all, netip.MustParsePrefix(text))
	}
	return all
}

// Check tells whether an address may be called.
func (g *Guard) Check(address netip.Addr) error {
	address = meant(address)
	if g.allows(address) {
		return nil
	}
	within := func(p netip.Prefix) bool { return p.Contains(address) }
	if address.Is4() && !slices.ContainsFunc(special4, within) || address.Is6() && public6.Contains(address) && !slices.ContainsFunc(special6, within) {
		return nil
	}
	return ErrPrivate
}

// meant is the address that is reached by one: of IPv4 in IPv6's clothes, that of IPv4.
func meant(address netip.Addr) netip.Addr {
	address = address.Unmap().WithZone("")
	if nat64.Contains(address) {
		b := address.As16()
		return netip.AddrFrom4([4]byte(b[12:]))
	}
	return address
}

func (g *Guard) allows(address netip.Addr) bool {
	return slices.ContainsFunc(g.allowed, func(p netip.Prefix) bool { return p.Contains(address) })
}

// Control is for net.Dialer: it is asked about the address that is about to be called, behind
// the look-up of a name. A name that means another address by then changes nothing.
func (g *Guard) Control(network, address string, _ syscall.RawConn) error {
	at, err := netip.ParseAddrPort(address)
	if err != nil || !strings.HasPrefix(network, "tcp") {
		return ErrPrivate
	}
	return g.Check(at.Addr())
}

// controlPlain is Control of calls without TLS.
func (g *Guard) controlPlain(_, address string, _ syscall.RawConn) error {
	at, err := netip.ParseAddrPort(address)
	if err != nil || !g.allows(meant(at.Addr())) {
		return errPlain
	}
	return nil
}

// maxAddress is longer than any address that somebody has typed.
const maxAddress = 2_048

// Address reads an address that may be called: https, or http where there are allowed
// networks. A query may be part of it. What its name means is looked at when it is called.
func (g *Guard) Address(text string) (string, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	switch {
	case err != nil || u.Hostname() == "" || u.Scheme != "https" && u.Scheme != "http" || len(text) > maxAddress:
		return "", errors.New("invalid URL: expected one such as https://shop.example/hooks")
	case u.User != nil:
		return "", errors.New("the URL must not contain a user name or password")
	case u.Fragment != "":
		return "", errors.New("the URL must not contain a fragment (#)")
	case u.Scheme == "http" && len(g.allowed) == 0:
		return "", errPlain
	}
	if literal, err := netip.ParseAddr(u.Hostname()); err == nil {
		if err := g.Check(literal); err != nil {
			return "", err
		}
	} else if Loopback(u.Hostname()) && !g.allows(netip.AddrFrom4([4]byte{127, 0, 0, 1})) {
		return "", ErrPrivate
	}
	return u.String(), nil
}

const (
	// connectTimeout bounds connecting, and the handshake of TLS again.
	connectTimeout = 10 * time.Second
	// answerHeader bounds the header of an answer, of which the status and one line count.
	answerHeader = 64 << 10
)

// Client calls addresses that the guard lets pass, directly: a proxy would look names up by
// itself. It follows no redirect.
func (g *Guard) Client(timeout time.Duration) *http.Client {
	return client(timeout, g.Control, g.controlPlain)
}

// Transport is the transport of Client for a single provider, to which it keeps all its connections.
func (g *Guard) Transport() http.RoundTripper {
	return guarded{secure: keepConnections(controlled(g.Control)), plain: keepConnections(controlled(g.controlPlain))}
}

// control is asked before a connection is made; see net.Dialer.
type control func(network, address string, c syscall.RawConn) error

// controlled keeps few connections to each host, since webhooks go to many.
func controlled(control control) *http.Transport {
	dialer := &net.Dialer{Timeout: connectTimeout, KeepAlive: 30 * time.Second, Control: control}
	return pinging(&http.Transport{
		DialContext: dialer.DialContext, ForceAttemptHTTP2: true, TLSHandshakeTimeout: connectTimeout, MaxResponseHeaderBytes: answerHeader,
		MaxIdleConns: 256, MaxIdleConnsPerHost: 4, IdleConnTimeout: 90 * time.Second,
	})
}

func client(timeout time.Duration, secure, plain control) *http.Client {
	return &http.Client{
		Timeout:       timeout,
		Transport:     guarded{secure: controlled(secure), plain: controlled(plain)},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

type guarded struct{ secure, plain *http.Transport }

func (t guarded) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Scheme == "https" {
		return t.secure.RoundTrip(r)
	}
	return t.plain.RoundTrip(r)
}

// CloseIdleConnections ends those that nothing uses.
func (t guarded) CloseIdleConnections() {
	t.secure.CloseIdleConnections()
	t.plain.CloseIdleConnections()
}
