package bus_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/feed/bus"
)

// Who forgets nats:// is told so, and the log of a service does not get the password.
func TestCheckTellsNoPassword(t *testing.T) {
	for _, address := range []string{"me:secret@nats1", "secret@nats1", "http://secret@nats1:4222", "nats:secret@nats1", "nats://me:secret@nats1/%zz", "nats://a:4222,secret@nats1"} {
		if err := (bus.Cluster{URLs: address}).Check(); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", address, err)
		}
	}
}

func TestFurtherServersNeedNoScheme(t *testing.T) {
	if err := (bus.Cluster{URLs: "nats://me:a%2Cb@n1:4222,n2:4222,tls://you:c@n3"}).Check(); err != nil {
		t.Error(err)
	}
}
