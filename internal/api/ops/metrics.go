package ops

import (
	"net/http"
	"net/netip"
	"net/url"
	"slices"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/access"
)

// metrics cover all merchants, so they are for whoever may read the service's health. Only a sandbox also serves
// them to this machine, because a proxy that adds no header looks like a local caller.
func (s *Handlers) metrics() http.Handler {
	page := promhttp.HandlerFor(s.Metrics, promhttp.HandlerOpts{EnableOpenMetrics: true})
	health := access.Of("get-health")
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.SandboxOf("").Payouts != types.SandboxAll || !isDirectLoopback(r) {
			if _, p := s.router.Enter(r, health, "", false, nil); p != nil {
				if p.Status == http.StatusUnauthorized || p.Status == http.StatusForbidden {
					p.Hint = "send Authorization: Bearer KEY, with a key from: amends token issue --subject prometheus --can read-metrics"
				}
				p.Write(w)
				return
			}
		}
		page.ServeHTTP(w, r)
	})
}

var proxyHeaders = []string{"Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-Ip"}

// isDirectLoopback looks beyond the peer's address, because a proxy on this machine speaks for anybody.
func isDirectLoopback(r *http.Request) bool {
	if slices.ContainsFunc(proxyHeaders, func(name string) bool { return r.Header.Values(name) != nil }) {
		return false
	}
	peer, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil || !peer.Addr().IsLoopback() {
		return false
	}
	host := (&url.URL{Host: r.Host}).Hostname()
	named, _ := netip.ParseAddr(host) // a name is no loopback address
	return host == "localhost" || named.IsLoopback()
}
