package port_test

import (
	"errors"
	"net"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/amends-ledger/amends/internal/network/port"
)

func TestHold(t *testing.T) {
	held, err := port.Hold()
	if err != nil {
		t.Fatal(err)
	}
	for range 2 { // a server, and the one that is started again
		if _, err := net.Dial("tcp", held.Address()); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("nobody listens: %v", err)
		}
		l, err := net.Listen("tcp", held.Address())
		if err != nil {
			t.Fatal(err)
		}
		c, err := net.Dial("tcp", held.Address())
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(c.Close(), l.Close()); err != nil {
			t.Error(err)
		}
	}
	if err := anyOf(t, held.Port); !errors.Is(err, syscall.EADDRINUSE) {
		t.Errorf("a held port was given away: %v", err)
	}
	if err := held.Close(); err != nil {
		t.Error(err)
	}
	if err := anyOf(t, held.Port); err != nil {
		t.Errorf("the port is held after Close: %v", err)
	}
}

// anyOf listens on any port the kernel gives, of the only one that it may give.
func anyOf(t *testing.T, port int) error {
	listen := net.ListenConfig{Control: func(_, _ string, c syscall.RawConn) (err error) {
		e := c.Control(func(fd uintptr) {
			err = unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_LOCAL_PORT_RANGE, port<<16|port)
		})
		return errors.Join(err, e)
	}}
	l, err := listen.Listen(t.Context(), "tcp4", "127.0.0.1:0")
	if err != nil {
		return err
	}
	return l.Close()
}
