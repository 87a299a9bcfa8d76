//go:build long

package cli

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/problem"
)

// A server starts although a command, such as a child of its killed predecessor, has the ledger open.
func TestServeWaitsForCommand(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	s := &running{t: t, home: shopHome(t)}
	log, err := s.home.OpenLog(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.cmd = exec.Command("amends", "serve", "--home", string(s.home), "--listen", "127.0.0.1:0", "--nats", "off")
	s.cmd.Stderr = &s.errs
	if err := s.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer s.stop(syscall.SIGTERM)
	holder := "pid " + strconv.Itoa(os.Getpid())
	s.until("a log line that names the holder", func() bool { return strings.Contains(s.errs.String(), holder) })
	if err := log.Close(); err != nil {
		t.Fatal(err)
	}
	s.until("it serves", func() bool { return servesOn.MatchString(s.errs.String()) })
}

// While one process has the ledger, another says who, and that waiting helps.
func TestLedgerInUse(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	plan, home := small(t)
	log, err := segment.Open(context.Background(), segment.Options{Dir: filepath.Join(home, "log")})
	if err != nil {
		t.Fatal(err)
	}
	holder := "pid " + strconv.Itoa(os.Getpid())
	for _, args := range [][]string{{"backfill", plan}, {"payouts", "ls"}} {
		args = append(args, "--home", home, "--timeout", "500ms") // it waits for its turn
		requireExit(t, problem.ExitUnavailable, "LEDGER_IN_USE", args...)
		if _, _, errs := amends(t, 0, args...); !strings.Contains(string(errs), holder) {
			t.Errorf("it does not say that %s has the ledger: %s", holder, errs)
		}
	}
	if err := log.Close(); err != nil {
		t.Fatal(err)
	}
	if code, _, errs := amends(t, 0, "payouts", "ls", "--home", home); code != problem.ExitOK {
		t.Errorf("afterwards it exits with %d: %s", code, errs)
	}
}

// Concurrent commands run one after another: none is rejected, and
// none is applied in part.
func TestVerbsTakeTurns(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	_, home := small(t)
	const verbs = 5
	var all sync.WaitGroup
	for i := range verbs {
		all.Go(func() {
			args := []string{"wallet", "credit", "1.00", "--reference", strconv.Itoa(i), "--home", home}
			if i == 0 {
				args = []string{"wallet", "show", "--home", home}
			}
			if code, _, errs := amends(t, 0, args...); code != problem.ExitOK {
				t.Errorf("%v exits with %d: %s", args, code, errs)
			}
		})
	}
	all.Wait()
	_, out, _ := amends(t, 0, "wallet", "entries", "--home", home, "-o", "csv")
	if n := strings.Count(string(out), ",credit,1.00,"); n != verbs-1 {
		t.Errorf("%d of %d top-ups are booked:\n%s", n, verbs-1, out)
	}
}
