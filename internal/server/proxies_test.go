package server

import (
	"net/netip"
	"testing"
)

func TestClientAddress(t *testing.T) {
	trusted := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/24")}
	for _, c := range []struct{ peer, forwardedFor, want string }{
		{"10.0.0.2", "203.0.113.7", "203.0.113.7"},
		{"::ffff:10.0.0.2", "192.0.2.1, 203.0.113.7:4711, 10.0.0.3", "203.0.113.7"},
		{"10.0.0.2", "192.0.2.1, unknown", "10.0.0.2"},
		{"10.0.1.2", "203.0.113.7", "10.0.1.2"},
	} {
		if got := clientAddress(netip.MustParseAddr(c.peer), []string{c.forwardedFor}, trusted); got.String() != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
