package cli

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/policy"
)

func TestUpgradeAddsProtectionsOnce(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	home := released(t, "0dde134d", "home")
	shown := func() string { return succeeds(t, home, "policy", "show", "standard") }
	announced := func() string {
		_, _, notes := here(t, "config", "check", "--home", home)
		return notes
	}
	serve := func() {
		t.Setenv(testClock, afterReleases)
		defer os.Unsetenv(testClock) // config check refuses a variable that it does not know
		s := serveHome(t, datadir.Home(home))
		if exit := s.stop(syscall.SIGTERM); exit != 0 {
			t.Fatalf("serve exits with %d\n%s", exit, &s.errs)
		}
	}
	isProtected := func(document string) bool {
		_, p, mistakes := policy.Parse("", []byte(document))
		return mistakes == nil && p.SupervisorApprovalMax != nil && p.NameUnsettled
	}

	before := shown()
	if lines := announced(); isProtected(before) || !strings.Contains(lines, "supervisor_approval_max") {
		t.Fatalf("config check announces %q for\n%s", lines, before)
	}
	if shown() != before {
		t.Error("config check changed the policy")
	}
	serve()
	if after, lines := shown(), announced(); !isProtected(after) || lines != "" {
		t.Errorf("config check announces %q for\n%s", lines, after)
	}

	file := filepath.Join(t.TempDir(), "policy.yaml")
	check(t, os.WriteFile(file, []byte(before), 0o600))
	succeeds(t, home, "policy", "publish", file)
	serve()
	if lifted := shown(); isProtected(lifted) {
		t.Errorf("a second start restored what was lifted:\n%s", lifted)
	}
	succeeds(t, home, "fsck")
}
