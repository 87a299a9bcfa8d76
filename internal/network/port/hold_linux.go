package port

import (
	"errors"
	"fmt"
	"syscall"
)

// Hold finds a port and keeps it until Close: a socket that is bound, and does not listen.
// Where both sides set SO_REUSEADDR, as Go, PostgreSQL and PgBouncer do before they listen,
// it stands in nobody's way. But the kernel never gives the port to a socket that asks for
// any, as it does with a port that was only found free: programs that run at the same time
// then meet on it.
func Hold() (*Held, error) {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, fmt.Errorf("hold a port: %w", err)
	}
	err = errors.Join(
		syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1),
		syscall.Bind(fd, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}),
	)
	at, e := syscall.Getsockname(fd)
	if err = errors.Join(err, e); err != nil {
		syscall.Close(fd)
		return nil, fmt.Errorf("hold a port: %w", err)
	}
	return &Held{at.(*syscall.SockaddrInet4).Port, func() error { return syscall.Close(fd) }}, nil
}
