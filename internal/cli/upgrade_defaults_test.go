package cli

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/texts"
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

// storedPolicies are the latest versions, by name.
func storedPolicies(t *testing.T, home string) map[string]domain.Policy {
	all := map[string]domain.Policy{}
	log := required(datadir.Home(home).OpenUnchecked(t.Context(), datadir.Engine{}))
	defer log.Close()
	for rec, err := range log.ReadStream(t.Context(), domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		check(t, err)
		if e, ok := required(domain.Decode(rec.Type, rec.Version, rec.Data)).(domain.PolicyPublished); ok {
			all[e.Name] = e.Policy
		}
	}
	return all
}

func TestUpgradeChangesPoliciesOnlyAsAnnounced(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	for release := range releases {
		t.Run(release, func(t *testing.T) {
			home := released(t, release, "home")
			before := storedPolicies(t, home)
			exit, _, notes := here(t, "config", "check", "--home", home)
			if exit != 0 || len(before) == 0 {
				t.Fatalf("config check exits with %d for %d policies: %s", exit, len(before), notes)
			}
			words := texts.In("en")
			prefix, _, _ := strings.Cut(words.Say("upgrade.policy", "name", "NAME", "change", ""), "NAME")
			announced := slices.DeleteFunc(strings.Split(notes, "\n"), func(line string) bool { return !strings.HasPrefix(line, prefix) })

			t.Setenv(testClock, afterReleases)
			s := serveHome(t, datadir.Home(home))
			if exit := s.stop(syscall.SIGTERM); exit != 0 {
				t.Fatalf("serve exits with %d\n%s", exit, &s.errs)
			}

			var changed []string
			after := storedPolicies(t, home)
			for _, name := range slices.Sorted(maps.Keys(after)) {
				for _, change := range policy.Diff("en", before[name], after[name]) {
					changed = append(changed, words.Say("upgrade.policy", "name", name, "change", change.String()))
				}
				// What an operator is shown, and may publish again, has gained no default either.
				_, shown, mistakes := policy.Parse("", []byte(succeeds(t, home, "policy", "show", name)))
				if diff := policy.Diff("en", after[name], shown); mistakes != nil || diff != nil {
					t.Errorf("policy show %s differs from the stored policy: %v %v", name, diff, mistakes)
				}
			}
			if diff := cmp.Diff(announced, changed, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("-announced +changed:\n%s", diff)
			}
			if release == "c153b44d" && changed != nil { // it began under 0.12.0, so its omissions were chosen
				t.Errorf("the upgrade changes %v", changed)
			}
		})
	}
}
