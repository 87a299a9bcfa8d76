package cli

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestBenchUsage(t *testing.T) {
	for _, c := range []struct {
		args []string
		says string
	}{
		{[]string{"--quick", "--full"}, "--quick and --full"},
		{[]string{"--only", "hot_65"}, "--only hot_65: "},
		{[]string{"--dir", "/no/such/folder"}, "--dir /no/such/folder"},
		{[]string{"--markdown", "-o", "json"}, "--markdown and -o json"},
		{[]string{"--slow"}, "unknown flag: --slow"},
		{[]string{"hot_64"}, `argument "hot_64"`},
		{[]string{"--only", ""}, "amends bench --list"},
	} {
		code, out, errs := here(t, append([]string{"bench"}, c.args...)...)
		if code != problem.ExitUsage || out != "" || !strings.Contains(errs, c.says) {
			t.Errorf("bench %v: exit code %d, %s%s", c.args, code, out, errs)
		}
	}
	if code, out, errs := here(t, "bench", "--list"); code != problem.ExitOK || !strings.Contains(out, "hot_64") || !strings.Contains(out, "with --full") {
		t.Errorf("exit code %d, %s%s", code, out, errs)
	}
}

// A signal ends it in order, and nothing is left on the disk.
func TestBenchInterrupted(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	dir := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "amends", "bench", "--only", "hot_64", "--dir", dir)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir}
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	poll.Until(t, "the start of the measurement", func() bool {
		there, _ := filepath.Glob(filepath.Join(dir, "amends-bench-*", "*", "*"))
		return len(there) > 0
	})
	if err := cmd.Process.Signal(syscall.SIGINT); err != nil {
		t.Error(err)
	}
	err := cmd.Wait()
	var exit *exec.ExitError
	if !errors.As(err, &exit) || exit.ExitCode() != problem.ExitUnavailable || !strings.Contains(errs.String(), "INTERRUPTED") || out.Len() > 0 {
		t.Errorf("%v: %s%s", err, out.String(), errs.String())
	}
	if left, err := filepath.Glob(filepath.Join(dir, "amends-*")); err != nil || len(left) > 0 {
		t.Errorf("left in the folder: %v, %v", left, err)
	}
}
