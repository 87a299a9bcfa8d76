//go:build !linux

package port

import (
	"fmt"
	"net"
)

// Hold finds a port that is free for now: other kernels let nobody listen beside a socket
// that holds it.
func Hold() (*Held, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("find a port: %w", err)
	}
	return &Held{l.Addr().(*net.TCPAddr).Port, func() error { return nil }}, l.Close()
}
