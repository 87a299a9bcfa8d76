package server

import (
	"context"
	"net"
)

func (o *Options) embedded() bool { return o.Mount != nil }

// idleListener is the listener of an embedded service: it has no port and accepts nothing.
type idleListener struct {
	open  context.Context
	close context.CancelFunc
}

func newIdleListener() *idleListener {
	open, cancel := context.WithCancel(context.Background())
	return &idleListener{open, cancel}
}

// Accept implements net.Listener.
func (l *idleListener) Accept() (net.Conn, error) {
	<-l.open.Done()
	return nil, net.ErrClosed
}

// Close implements net.Listener.
func (l *idleListener) Close() error {
	l.close()
	return nil
}

// Addr implements net.Listener.
func (*idleListener) Addr() net.Addr { return &net.UnixAddr{Net: "unix", Name: "embedded"} }
