//go:build long

package cli

import (
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
)

// mariaDB is a server of the test's own, on loopback.
type mariaDB struct {
	port  int
	admin string // the client's options for its administrator
}

func startMariaDB(t *testing.T) *mariaDB {
	t.Helper()
	program, err := exec.LookPath("mariadbd")
	if err != nil {
		program, err = exec.LookPath("/usr/sbin/mariadbd")
	}
	if err != nil {
		t.Skip("skipped: needs Debian's mariadb-server")
	}
	me, err := user.Current()
	check(t, err)
	dir := t.TempDir()
	db := &mariaDB{port: port.Of(t).Port, admin: filepath.Join(dir, "admin.cnf")}
	options := []string{"--no-defaults", "--datadir=" + filepath.Join(dir, "data"), "--user=" + me.Username, "--innodb-log-file-size=4M"}
	out, err := exec.Command("mariadb-install-db", append(options, "--auth-root-authentication-method=normal", "--skip-test-db")...).CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	var log output
	server := exec.Command(program, append(options, "--bind-address=127.0.0.1", fmt.Sprint("--port=", db.port), "--socket=socket", "--character-set-server=utf8mb4")...)
	server.Stderr = &log
	check(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Kill() // its data is thrown away
		_ = server.Wait()
	})
	check(t, os.WriteFile(db.admin, fmt.Appendf(nil, "[mysql]\nhost=127.0.0.1\nport=%d\nuser=root\ndefault-character-set=utf8mb4\n", db.port), 0o600))
	poll.For(t, func() error {
		if err := runSQL(db.admin, "SELECT 1"); err != nil {
			return fmt.Errorf("%w\n%s", err, log.String())
		}
		return nil
	})
	return db
}

func runSQL(options, statements string) error {
	cmd := exec.Command("mysql", "--defaults-file="+options)
	cmd.Stdin = strings.NewReader(statements)
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}
