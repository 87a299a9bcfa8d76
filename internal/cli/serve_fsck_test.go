//go:build long

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
)

// fsck reads a ledger while payouts are made in it, finds it sound, and finds what is not;
// nothing is left of the copy that it reads.
func TestFsckBesideService(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	s := serveHome(t, h)
	var done atomic.Bool
	var busy sync.WaitGroup
	busy.Go(func() {
		for n := 1; !done.Load(); n++ {
			s.ask("agent", "POST", shopPayouts, fmt.Sprint("busy", n), payoutBody(n%demo.Orders+1, "0.10"))
		}
	})
	for range 3 {
		code, out, errs := amends(t, 0, "fsck", "--home", string(h))
		if code != problem.ExitOK || !strings.Contains(string(out), "✓ views") || !strings.Contains(string(out), "✓ rail book") || strings.Contains(string(out), datadir.FrozenPrefix) {
			t.Fatalf("exit %d\n%s%s", code, out, errs)
		}
	}
	done.Store(true)
	busy.Wait()
	if err := os.Remove(h.IdentityFile()); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(h.FactorsFile(), []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	code, out, errs := amends(t, 0, "fsck", "--quick", "--home", string(h))
	if code != problem.ExitIntegrity || !strings.Contains(string(out), "where: "+h.FactorsFile()) {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
	if left, err := filepath.Glob(filepath.Join(string(h), datadir.FrozenPrefix+"*")); err != nil || left != nil {
		t.Errorf("left are %v, %v", left, err)
	}
}
