package claimpage

import (
	"net/http"
	"net/netip"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/internal/network/limit"
)

// limits count per node, like the API's. They bound load and calls to providers; the number of
// attempts to claim is a rule of the ledger.
type limits struct {
	wrongLinks *limit.Limiter // by client address
	// By link:
	reads   *limit.Limiter // several open pages that poll
	actions *limit.Limiter // forms and OAuth callbacks
	uploads *limit.Limiter // each is held in memory
	queries *limit.Limiter // at the provider; beyond it the page shows the last known status
}

func newLimits(wrongLinks limit.Rate) limits {
	perMinute := func(count, burst int) *limit.Limiter {
		return limit.NewLimiter(limit.Rate{Count: count, Per: time.Minute, Burst: burst}, 0)
	}
	return limits{limit.NewLimiter(wrongLinks, 0), perMinute(120, 120), perMinute(10, 20), perMinute(2, 10), perMinute(10, 10)}
}

// rateLimited is how long to wait.
type rateLimited time.Duration

func (rateLimited) Error() string { return "too many requests" }

func (r rateLimited) seconds() string { return strconv.Itoa(int(time.Duration(r)/time.Second) + 1) }

// take counts a request for the visit's link.
func (v *visit) take(l *limit.Limiter) error {
	if wait := l.Allow(v.token, 1, v.now); wait > 0 {
		return rateLimited(wait)
	}
	return nil
}

// clientOf is the client's address, or its /64 for IPv6. The server has already looked behind
// trusted proxies.
func clientOf(r *http.Request) string {
	peer, _ := netip.ParseAddrPort(r.RemoteAddr)
	ip := peer.Addr().Unmap()
	if ip.Is6() {
		return netip.PrefixFrom(ip.WithZone(""), 64).Masked().String()
	}
	return ip.String()
}
