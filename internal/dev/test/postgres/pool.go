package postgres

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/network/port"
)

// ErrNoPooler: there is no PgBouncer to start here.
var ErrNoPooler = errors.New("PgBouncer is not installed (Debian's package is pgbouncer)")

// StartPooler starts a PgBouncer in front of the database that address names, which lends
// a server's connection out for one transaction at a time: what comes next gets another.
// Its folder is made like that of Start.
func StartPooler(ctx context.Context, dir, address string) (s *Server, err error) {
	program, err := exec.LookPath("pgbouncer")
	if err != nil {
		if program, err = exec.LookPath("/usr/sbin/pgbouncer"); err != nil {
			return nil, ErrNoPooler
		}
	}
	behind, err := url.Parse(address)
	if err != nil {
		return nil, err
	}
	s = &Server{ended: make(chan error, 1)}
	defer func() {
		if err != nil {
			s.Close()
			s, err = nil, fmt.Errorf("start PgBouncer: %w", err)
		}
	}()
	as, err := s.makeFolder(dir, "amends-pgbouncer-")
	if err != nil {
		return s, err
	}
	if s.place, err = port.Hold(); err != nil {
		return s, err
	}
	settings := filepath.Join(s.dir, "pgbouncer.ini")
	err = os.WriteFile(settings, fmt.Appendf(nil, `[databases]
* = host=%s port=%s user=%s
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %d
unix_socket_dir =
auth_type = any
pool_mode = transaction
server_round_robin = 1
min_pool_size = 3
default_pool_size = 6
`, behind.Hostname(), behind.Port(), behind.User.Username(), s.place.Port), 0o644)
	if err != nil {
		return s, err
	}
	if err := s.launch(as, program, settings); err != nil {
		return s, err
	}
	behind.Host = s.place.Address()
	s.URL = behind.String()
	return s, s.answers(ctx)
}
