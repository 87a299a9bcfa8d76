package ops

import (
	"crypto/sha256"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/access"
)

// metrics cover all merchants, so they are for whoever may read the service's health. Only a sandbox also serves
// them to this machine, because a proxy that adds no header looks like a local caller.
func (s *Handlers) metrics() http.Handler {
	page := promhttp.HandlerFor(s.Metrics, promhttp.HandlerOpts{EnableOpenMetrics: true})
	health := access.Of("get-health")
	var scraper atomic.Value // the digest of the credential that was admitted last
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.SandboxOf("").Payouts == types.SandboxAll && isDirectLoopback(r) {
			page.ServeHTTP(w, r)
			return
		}
		credential := sha256.Sum256([]byte(r.Header.Get("Authorization")))
		switch _, p := s.router.Enter(r, health, "", false, nil); {
		case p == nil:
			scraper.Store(credential)
		case p.Status == http.StatusServiceUnavailable && scraper.Load() == credential:
			// A cluster's keys are in the database, whose outage the metrics must show.
		case p.Status == http.StatusUnauthorized || p.Status == http.StatusForbidden:
			scraper.CompareAndSwap(credential, [sha256.Size]byte{})
			p.Hint = "send Authorization: Bearer KEY, with a key from: amends token issue --subject prometheus --can read-metrics"
			fallthrough
		default:
			p.Write(w)
			return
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
