// Package postgres runs a PostgreSQL server of one's own, for tests and measurements:
// in a folder of its own, on a free loopback port, until Close or until the process
// that started it is gone.
package postgres

import (
	"errors"
	"io"
	"os"

	"github.com/amends-ledger/amends/internal/network/port"
)

// Variable is the one of the environment that names a server to use instead, as a URL.
const Variable = "AMENDS_TEST_POSTGRES"

// ErrNone: there is no server to start here.
var ErrNone = errors.New("PostgreSQL is not installed (Debian's package is postgresql), and " + Variable + " is not set")

// Server is one that runs.
type Server struct {
	// URL is where it is. Its user may do everything, without a password.
	URL string

	place *port.Held
	dir   string
	stdin io.Closer
	ended chan error
	start func() error
}

// Stop shuts the server down, and keeps its data and its port.
func (s *Server) Stop() {
	if s.stdin != nil {
		s.stdin.Close()
		<-s.ended
	}
	s.stdin = nil
}

// Close ends the server and removes its folder. Further calls do nothing.
func (s *Server) Close() {
	s.Stop()
	if s.place != nil {
		s.place.Close()
	}
	if s.dir != "" {
		os.RemoveAll(s.dir)
	}
	s.place, s.dir = nil, ""
}
