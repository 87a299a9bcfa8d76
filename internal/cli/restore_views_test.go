package cli

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// Repeating erasures waits for the views, which refuse a restored log until it is accepted.
func TestRestoreWithErasuresNamesRefusedViews(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	t.Parallel()
	h, views, dir := shopAt(t), projtest.PostgresURL(t), t.TempDir()
	orders, backups, restored := filepath.Join(dir, "orders.csv"), filepath.Join(dir, "backups"), filepath.Join(dir, "restored")
	check(t, os.WriteFile(orders, []byte("order_no,customer,total,currency,state\nerased1,quorn@example.com,80.00,CNY,completed\n"), 0o600))
	must(t, 0, "orders", "import", orders, "--merchant", "m1", "--home", string(h))
	must(t, 0, "people", "erase", "quorn@example.com", "--why", "asked", "--confirm", "--merchant", "m1", "--views", views, "--home", string(h))
	must(t, 0, "backup", backups, "--home", string(h))
	must(t, 0, "restore", backups, "--secrets", h.SecretsFile(), "--home", restored)
	check(t, datadir.Home(restored).LastErasure().Save([]byte("damaged"))) // so that a sandbox repeats them too

	there := []string{"--views", views, "--home", restored}
	credit := append([]string{"wallet", "credit", "1", "--reference", "x"}, there...)
	serve := append([]string{"serve", "--listen", "127.0.0.1:0", "--nats", "off"}, there...)
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	if _, _, errs := here(t, credit...); !strings.Contains(errs, "DATABASE_OTHER_EPOCH") {
		t.Errorf("a command printed:\n%s", errs)
	}
	if out, err := exec.CommandContext(ctx, "amends", serve...).CombinedOutput(); !strings.Contains(string(out), "DATABASE_OTHER_EPOCH") {
		t.Errorf("serve ended with %v:\n%s", err, out)
	}
	must(t, 0, append([]string{"history", "accept"}, there...)...)
	must(t, 0, credit...)
}
