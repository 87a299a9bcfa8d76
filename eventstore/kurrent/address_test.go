package kurrent

import (
	"strings"
	"testing"
	"time"
)

// A slash in a password ends the host, and what is behind it is no ledger's name.
func TestAddressTellsNoPassword(t *testing.T) {
	for _, address := range []string{"esdb://me:a/secret@n1:2113", "esdb://me:a/secret@n1:2113/LEDGER", "esdb://me:secret@n1:2113/LED-GER", "esdb://me:a?secret@n1:2113"} {
		rest, _, err := split(address)
		if err == nil {
			_, err = newRemote(rest, DefaultName, "")
		}
		if err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", address, err)
		}
	}
}

func TestKeepaliveIsNeverNegative(t *testing.T) {
	t.Parallel()
	for query, want := range map[string][2]time.Duration{
		"": {10 * time.Second, 10 * time.Second},
		"?keepAliveInterval=-1&keepAliveTimeout=-1":      {10 * time.Second, 10 * time.Second},
		"?keepAliveInterval=30000&keepAliveTimeout=5000": {30 * time.Second, 5 * time.Second},
	} {
		c, err := parse("kurrentdb://n1:2113" + query)
		if err != nil {
			t.Fatal(err)
		}
		if p := keepaliveOf(c); [2]time.Duration{p.Time, p.Timeout} != want {
			t.Errorf("%q: got %+v, want the interval and timeout %v", query, p, want)
		}
	}
}
