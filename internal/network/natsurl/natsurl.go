// Package natsurl reads a comma-separated list of NATS servers, and writes it as the client needs it.
package natsurl

import (
	"net/url"
	"slices"
	"strings"
)

// Split parses a list. The first server's scheme and credentials hold for those that have none; the client would use
// them for that server alone. There is no error, because it would quote a password.
func Split(list string) (servers []*url.URL, ok bool) {
	for one := range strings.SplitSeq(list, ",") {
		one = strings.TrimSpace(one)
		if !strings.Contains(one, "://") && len(servers) > 0 {
			one = servers[0].Scheme + "://" + one
		}
		u, err := url.Parse(one)
		if err != nil || u.Host == "" || !slices.Contains([]string{"nats", "tls", "ws", "wss"}, u.Scheme) {
			return nil, false
		}
		if u.User == nil && len(servers) > 0 {
			u.User = servers[0].User
		}
		servers = append(servers, u)
	}
	return servers, true
}

// Join is the argument of nats.Connect, which splits it at every comma, even in a password.
func Join(servers []*url.URL) string {
	urls := make([]string, len(servers))
	for i, u := range servers {
		urls[i] = strings.ReplaceAll(u.String(), ",", "%2C")
	}
	return strings.Join(urls, ",")
}
