package server

import (
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
)

// fromOutside gives each request its client's address and the public address. Rate limits and logs
// then read RemoteAddr, and links, cookies and origin checks read Host, whatever proxies lie between.
func (o *Options) fromOutside(next http.Handler) http.Handler {
	trusted := o.Config.TrustedProxies()
	public, _ := url.Parse(o.Config.PublicURL()) // it was checked
	var warned sync.Once
	return http.HandlerFunc(func(w http.ResponseWriter, in *http.Request) {
		if strings.Trim(in.Header.Get("X-Forwarded-Prefix"), "/") != "" {
			http.Error(w, "Amends cannot be served under a sub-path: its pages, cookies and providers' callbacks start at the root. Give it a host name of its own.", http.StatusMisdirectedRequest)
			return
		}
		hops := in.Header.Values("X-Forwarded-For")
		if len(hops) == 0 && public.Host == "" {
			next.ServeHTTP(w, in)
			return
		}
		r := *in
		if peer, err := netip.ParseAddrPort(r.RemoteAddr); err == nil && len(hops) > 0 {
			client := clientAddress(peer.Addr(), hops, trusted)
			r.RemoteAddr = netip.AddrPortFrom(client, peer.Port()).String()
			if client == peer.Addr().Unmap() && !client.IsLoopback() && r.Header.Get(forwardedBy) == "" {
				warned.Do(func() {
					slog.Warn("proxy: X-Forwarded-For ignored; if this is your proxy, add it to serve.trusted_proxies", "address", client)
				})
			}
		}
		if public.Host != "" && r.URL.Path != "/metrics" { // which must see how the request really came
			r.Host, r.Header = public.Host, in.Header.Clone()
			r.Header.Set("X-Forwarded-Proto", public.Scheme)
		}
		next.ServeHTTP(w, &r)
	})
}

// clientAddress follows X-Forwarded-For backwards to the first address that is not a trusted
// proxy's. Whatever precedes that one is the client's own invention.
func clientAddress(peer netip.Addr, forwardedFor []string, trusted []netip.Prefix) netip.Addr {
	client := peer.Unmap()
	for _, hop := range slices.Backward(strings.Split(strings.Join(forwardedFor, ","), ",")) {
		if !slices.ContainsFunc(trusted, func(p netip.Prefix) bool { return p.Contains(client.WithZone("")) }) {
			break
		}
		hop = strings.TrimSpace(hop)
		if ip, err := netip.ParseAddr(hop); err == nil {
			client = ip.Unmap()
		} else if withPort, err := netip.ParseAddrPort(hop); err == nil { // as Azure's gateway writes it
			client = withPort.Addr().Unmap()
		} else {
			break
		}
	}
	return client
}
