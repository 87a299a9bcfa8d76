//go:build long

package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/problem"
)

// The manual's procedure for a stream that somebody deleted on KurrentDB.
func TestKurrentDeletedStream(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	f, dir := kurrenttest.New(t, 1), t.TempDir()
	home, address := filepath.Join(dir, "home"), strings.Replace(f.URL(), "esdb", "kurrentdb", 1)
	run := func(want int, args ...string) string {
		t.Helper()
		code, out, errs := amends(t, 0, append(args, "--home", home)...)
		if code != want {
			t.Fatalf("%v exits with %d, want %d: %s%s", args, code, want, out, errs)
		}
		return string(out)
	}
	register := func(want int, id string) {
		t.Helper()
		run(want, "merchant", "register", id, "--name", "Shop", "--mode", "POP-SOP", "--phone", "13800138000", "--self-after-sales", "--wallet-open", "--store", address)
	}
	failedChecks := func(want int) (failed []string) {
		t.Helper()
		var checks []struct {
			Check string
			OK    bool
		}
		if err := json.Unmarshal([]byte(run(want, "doctor", "-o", "json")), &checks); err != nil {
			t.Fatal(err)
		}
		for _, c := range checks {
			if !c.OK {
				failed = append(failed, c.Check)
			}
		}
		return failed
	}
	register(problem.ExitOK, "m1")
	register(problem.ExitOK, "m2")
	run(problem.ExitOK, "policy", "publish", filepath.Join("..", "policy", "testdata", "template.yaml"), "--merchant", "-")
	run(problem.ExitOK, "wallet", "credit", "40.00", "--reference", "bank-1", "--merchant", "m1")
	failedChecks(problem.ExitOK)

	stream := "amends-" + domain.MerchantStream("m1")
	f.Delete(stream)
	register(problem.ExitIntegrity, "m1")
	run(problem.ExitIntegrity, "wallet", "credit", "1.00", "--reference", "bank-2", "--merchant", "m1")
	run(problem.ExitOK, "wallet", "credit", "1.00", "--reference", "bank-3", "--merchant", "m2")
	if failed := failedChecks(problem.ExitIntegrity); len(failed) != 1 || failed[0] != "streams" {
		t.Errorf("doctor failed the checks %v", failed)
	}
	if report := run(problem.ExitIntegrity, "fsck"); !strings.Contains(report, stream) {
		t.Errorf("fsck does not name the stream:\n%s", report)
	}
	f.Delete("amends-" + domain.PlatformStream)
	backup := filepath.Join(dir, "backup")
	run(problem.ExitOK, "backup", backup, "--with-secrets")
	f.Scavenge()
	if report := run(problem.ExitIntegrity, "fsck"); !strings.Contains(report, stream) {
		t.Errorf("after a scavenge fsck does not name the stream:\n%s", report)
	}

	home, address = filepath.Join(dir, "restored"), strings.Replace(address, "?", "/second?", 1)
	run(problem.ExitOK, "restore", backup)
	run(problem.ExitOK, "store", "copy", "--to", address)
	if wallet := run(problem.ExitOK, "wallet", "show", "--merchant", "m1", "--store", address); !strings.Contains(wallet, "40.00") {
		t.Errorf("the rescued wallet:\n%s", wallet)
	}
	failedChecks(problem.ExitOK)
}

func TestUnknownVariableIsNamed(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	var errs bytes.Buffer
	cmd := exec.Command("amends", "config", "reference", "--home", t.TempDir())
	cmd.Env, cmd.Stderr = append(os.Environ(), "AMENDS_STORE_URL=kurrentdb://me:secret@n1"), &errs
	if err := cmd.Run(); err != nil {
		t.Fatal(err)
	}
	if got := errs.String(); !strings.Contains(got, "AMENDS_STORE_URL") || !strings.Contains(got, "AMENDS_STORE\n") || strings.Contains(got, "secret") {
		t.Errorf("stderr: %q", got)
	}
}
