//go:build long

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// A service whose unit hides people's folders from it: what a verb names is read and written
// all the same, since the verb's own process does it.
func TestFilesThatTheServiceCantSee(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	if os.Geteuid() != 0 {
		t.Skip("only root can hide a folder from a process")
	}
	shop, err := openShop()
	if err != nil {
		t.Fatal(err)
	}
	h, mine := datadir.Home(filepath.Join(t.TempDir(), "home")), t.TempDir()
	if err := copyFolder(string(h), filepath.Join(shop, "home")); err != nil {
		t.Fatal(err)
	}
	s := &running{t: t, home: h}
	s.cmd = exec.Command("unshare", "--mount", "sh", "-c", `mount -t tmpfs none "$0" && exec amends "$@"`, mine,
		"serve", "--home", string(h), "--listen", "127.0.0.1:0")
	s.cmd.Stderr = &s.errs
	if err := s.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.stop(syscall.SIGTERM) })
	s.until("it serves", func() bool { return servesOn.MatchString(s.errs.String()) })

	file := func(name string) string { return filepath.Join(mine, name) }
	if err := os.WriteFile(file("orders.csv"), []byte("order_no,customer,total,currency,placed_at,state\nnew1,anna@example.com,30.00,CNY,2026-02-20,finished\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s.verb(problem.ExitOK, "orders", "import", file("orders.csv"), "--merchant", "m1")
	if out := s.verb(problem.ExitOK, "orders", "show", "new1", "--merchant", "m1"); !strings.Contains(out, "30.00") {
		t.Errorf("the order that was imported shows as %s", out)
	}
	s.verb(problem.ExitOK, "export", "wallet", "-f", file("wallet.csv"))
	s.verb(problem.ExitOK, "export", "wallet", "-f", file("later.csv"), "--since-manifest", file("wallet.csv.manifest.json"))
	s.verb(problem.ExitOK, "backup", file("backups"))
	s.verb(problem.ExitOK, "backup", "verify", file("backups"))
	for _, name := range []string{"wallet.csv", "wallet.csv.manifest.json", "later.csv"} {
		if info, err := os.Stat(file(name)); err != nil || info.Size() == 0 {
			t.Errorf("%s: %v", name, err)
		}
	}
	s.verb(problem.ExitUsage, "orders", "import", file("none.csv"), "--merchant", "m1")
	s.verb(problem.ExitUsage, "export", "wallet", "-f", mine)
	if left, err := filepath.Glob(filepath.Join(string(h), datadir.FrozenPrefix+"*")); err != nil || len(left) > 0 {
		t.Errorf("copies are left: %v, %v", left, err)
	}
}
