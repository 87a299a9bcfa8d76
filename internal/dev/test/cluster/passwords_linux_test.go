//go:build long

package cluster

import (
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/network/port"
)

// TestChangingPasswords follows "Change a password" in docs/operating/cluster.md, behind the balancer and with a
// client that never retries.
func TestChangingPasswords(t *testing.T) {
	if testing.Short() {
		t.Skip("long: real servers")
	}
	if _, err := exec.LookPath("haproxy"); err != nil {
		skip(t, "haproxy is not installed")
	}
	store, database := newReloadedNATS(t), newGuardedPostgres(t)
	u := newUpgrade(t, "nats://first:one@"+store.address, 3)
	store.admit(u, "first:one")
	database.run("CREATE ROLE first LOGIN PASSWORD 'one'", "CREATE DATABASE ledger OWNER first")
	u.views = database.urlOf("first:one")
	u.seed(thisRelease, 0)
	u.run(0, thisRelease, "store", "copy", "--to", u.store)
	for i := range u.nodes {
		u.start(i, thisRelease, u.clusterFlags(i)...)
	}

	startBalancer(u).underLoad("new passwords", func() {
		store.admit(u, "first:one", "second:two")
		database.run("CREATE ROLE second LOGIN PASSWORD 'two' IN ROLE first", "ALTER ROLE second SET role = first")
		u.store, u.views = "nats://second:two@"+store.address, database.urlOf("second:two")
		for i := range u.nodes {
			u.stop(i)
			u.start(i, thisRelease, u.clusterFlags(i)...)
		}
		store.admit(u, "second:two")
		database.run("ALTER ROLE first NOLOGIN PASSWORD NULL")
	})
	u.await("NATS to refuse the first user", func() bool { return !store.admits("first:one") })
	if conn, err := pgx.Connect(t.Context(), database.urlOf("first:one")); err == nil {
		u.must(conn.Close(t.Context()))
		t.Error("PostgreSQL still admits the first user")
	}
}

// reloadedNATS is a server whose users are in its configuration file.
type reloadedNATS struct {
	address, dir string
	cmd          *exec.Cmd
}

func newReloadedNATS(t *testing.T) *reloadedNATS {
	s := &reloadedNATS{address: port.Of(t).Address(), dir: t.TempDir()}
	t.Cleanup(func() { kill(&s.cmd) })
	return s
}

// admit starts or reloads the server with users, each as NAME:PASSWORD.
func (s *reloadedNATS) admit(u *upgrade, users ...string) {
	var entries []string
	for _, user := range users {
		name, password, _ := strings.Cut(user, ":")
		entries = append(entries, fmt.Sprintf("{user: %q, password: %q}", name, password))
	}
	file := filepath.Join(s.dir, "nats.conf")
	config := fmt.Sprintf("listen: %q\njetstream { store_dir: %q }\nauthorization { users: [%s] }\n", s.address, s.dir, strings.Join(entries, ", "))
	u.must(os.WriteFile(file, []byte(config), 0o600))
	if s.cmd == nil {
		s.cmd = again(roleNATSFromFile, file)
		s.cmd.Stderr = os.Stderr
		u.must(s.cmd.Start())
	} else {
		u.must(s.cmd.Process.Signal(syscall.SIGHUP))
	}
	u.await("NATS to admit its newest user", func() bool { return s.admits(users[len(users)-1]) })
}

func (s *reloadedNATS) admits(user string) bool {
	conn, err := nats.Connect("nats://" + user + "@" + s.address)
	if err == nil {
		conn.Close()
	}
	return err == nil
}

func serveNATSFromFile(file string) {
	options, err := server.ProcessConfigFile(file)
	if err == nil {
		var s *server.Server
		if s, err = server.NewServer(options); err == nil {
			err = server.Run(s)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	select {}
}

// guardedPostgres is a server that asks everybody but its superuser for a password.
type guardedPostgres struct {
	t   *testing.T
	url *url.URL // of the superuser
}

func newGuardedPostgres(t *testing.T) *guardedPostgres {
	s, err := postgres.Start(t.Context(), "", "fsync=off")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	p := &guardedPostgres{t: t}
	if p.url, err = url.Parse(s.URL); err != nil {
		t.Fatal(err)
	}
	p.run(`DO $$ BEGIN EXECUTE format('COPY (VALUES (%L), (%L)) TO %L', 'host all amends 127.0.0.1/32 trust',
		'host all all 127.0.0.1/32 scram-sha-256', current_setting('hba_file')); END $$`, "SELECT pg_reload_conf()")
	return p
}

func (p *guardedPostgres) run(statements ...string) {
	conn, err := pgx.Connect(p.t.Context(), p.url.String())
	if err != nil {
		p.t.Fatal(err)
	}
	defer conn.Close(p.t.Context())
	for _, statement := range statements {
		if _, err := conn.Exec(p.t.Context(), statement); err != nil {
			p.t.Fatalf("%s: %v", statement, err)
		}
	}
}

func (p *guardedPostgres) urlOf(user string) string {
	return "postgres://" + user + "@" + p.url.Host + "/ledger?sslmode=disable"
}
