package postgres

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/amends-ledger/amends/internal/network/port"
)

// Start starts a server in a new folder below dir ("" is that for temporary files), or
// below one around it where the server may not go there, and waits until it takes
// connections, or ctx ends. settings are those of the server, such as "fsync=off";
// without any it has PostgreSQL's own, and commits are durable.
func Start(ctx context.Context, dir string, settings ...string) (s *Server, err error) {
	initdb, err1 := program("initdb")
	server, err2 := program("postgres")
	if err1 != nil || err2 != nil {
		return nil, ErrNone
	}
	s = &Server{ended: make(chan error, 1)}
	defer func() {
		if err != nil {
			s.Close()
			s, err = nil, fmt.Errorf("start PostgreSQL: %w", err)
		}
	}()
	as, err := s.makeFolder(dir, "amends-postgres-")
	if err != nil {
		return s, err
	}
	data := filepath.Join(s.dir, "data")
	initialise := exec.CommandContext(ctx, initdb, "-D", data, "-U", "amends", "-A", "trust", "--no-sync", "-E", "UTF8", "--locale=C")
	initialise.SysProcAttr, initialise.Dir = as, s.dir
	if out, err := initialise.CombinedOutput(); err != nil {
		return s, fmt.Errorf("initdb: %w: %.200s", err, out)
	}
	if s.place, err = port.Hold(); err != nil {
		return s, err
	}
	args := []string{"-D", data, "-p", strconv.Itoa(s.place.Port), "-c", "listen_addresses=127.0.0.1", "-c", "unix_socket_directories="}
	for _, setting := range settings {
		args = append(args, "-c", setting)
	}
	s.start = func() error { return s.launch(as, server, args...) }
	s.URL = "postgres://amends@" + s.place.Address() + "/postgres?sslmode=disable"
	return s, s.Resume(ctx)
}

// Resume starts a server of Start again after Stop, and waits until it takes connections.
func (s *Server) Resume(ctx context.Context) error {
	if err := s.start(); err != nil {
		return err
	}
	return s.answers(ctx)
}

// PID is the main process of a server of Start.
func (s *Server) PID() (pid int, err error) {
	text, err := os.ReadFile(filepath.Join(s.dir, "data", "postmaster.pid"))
	if err == nil {
		_, err = fmt.Sscan(string(text), &pid)
	}
	return pid, err
}

// makeFolder makes the server's folder, and says as whom it runs there.
func (s *Server) makeFolder(dir, name string) (as *syscall.SysProcAttr, err error) {
	if dir == "" {
		dir = os.TempDir()
	}
	if os.Getuid() == 0 { // it runs as another user
		dir = openFolder(dir)
	}
	if s.dir, err = os.MkdirTemp(dir, name); err != nil {
		return nil, err
	}
	return unprivileged(s.dir)
}

// launch starts a program that runs until Close. The shell around it outlives a process
// that crashes: its standard input ends then, and it stops the program.
func (s *Server) launch(as *syscall.SysProcAttr, program string, args ...string) error {
	run := exec.Command("/bin/sh", append([]string{"-c", `"$@" >/dev/null 2>&1 & pid=$!; read -r _; kill -INT $pid; wait $pid`, "sh", program}, args...)...)
	run.SysProcAttr, run.Dir = as, s.dir
	stdin, err := run.StdinPipe()
	if err != nil {
		return err
	}
	if err := run.Start(); err != nil {
		return err
	}
	s.stdin = stdin
	go func() { s.ended <- run.Wait() }()
	return nil
}

// answers waits until the server takes connections. A server that ends keeps its shell
// waiting, so that only ctx tells.
func (s *Server) answers(ctx context.Context) error {
	for {
		conn, err := pgx.Connect(ctx, s.URL)
		if err == nil {
			return conn.Close(ctx)
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
			return fmt.Errorf("the server is not responding: %w", err)
		}
	}
}

// program finds one of the server's programs: where Debian puts them, the newest
// release first, or on the path.
func program(name string) (string, error) {
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/" + name)
	if len(found) > 0 {
		return found[len(found)-1], nil
	}
	return exec.LookPath(name)
}

// openFolder is the innermost folder around dir, or dir, to which each user may go.
func openFolder(dir string) string {
	for at := filepath.Clean(dir); ; at = filepath.Dir(at) {
		if info, err := os.Stat(at); err != nil || info.Mode()&0o001 == 0 {
			dir = filepath.Dir(at)
		}
		if at == filepath.Dir(at) {
			return dir
		}
	}
}

// unprivileged is how the server runs: as whoever runs this or, since it refuses to run
// as root, as "postgres" or "nobody", who is given the folder.
func unprivileged(dir string) (*syscall.SysProcAttr, error) {
	if os.Getuid() != 0 {
		return nil, nil
	}
	for _, name := range []string{"postgres", "nobody"} {
		u, err := user.Lookup(name)
		if err != nil {
			continue
		}
		uid, err1 := strconv.ParseUint(u.Uid, 10, 32)
		gid, err2 := strconv.ParseUint(u.Gid, 10, 32)
		if err := errors.Join(err1, err2, os.Chown(dir, int(uid), int(gid))); err != nil {
			return nil, err
		}
		return &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}}, nil
	}
	return nil, errors.New("PostgreSQL cannot run as root, and neither user postgres nor nobody exists")
}
