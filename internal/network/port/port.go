// Package port finds places for servers that tests and benchmarks start as programs of
// their own, and that cannot say which port the kernel gave them.
package port

import (
	"net"
	"strconv"
)

// Held is an address of the loopback interface on which nobody listens yet. Whoever is told
// it may listen there, also after others did, and connections are refused until then.
type Held struct {
	Port    int
	release func() error
}

// Address is the port with its host.
func (h *Held) Address() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(h.Port)) }

// Close lets others have the port.
func (h *Held) Close() error { return h.release() }

// Test is what Of needs of a testing.TB; benchmarks of the product hold ports, too, and
// have no use for that package.
type Test interface {
	Helper()
	Fatal(why ...any)
	Cleanup(f func())
}

// Of is a port that a test holds to its end.
func Of(t Test) *Held {
	t.Helper()
	h, err := Hold()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { h.Close() })
	return h
}
