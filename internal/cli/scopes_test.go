package cli

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

// onlyGroups is false for backup, which has subcommands and an argument of its own.
func onlyGroups(cmd *cobra.Command) bool {
	return cmd.HasSubCommands() && cmd.Use == cmd.Name()
}

func TestEveryCommandHasAScope(t *testing.T) {
	t.Parallel()
	for _, cmd := range withSubcommands(helpTree()) {
		path := verbPath(cmd)
		switch scope := call.ScopeOf(path); {
		case scope == 0 && !onlyGroups(cmd):
			t.Errorf("amends %s declares no scope", path)
		case scope == call.OfLedger, scope == call.AcrossShops:
			a := &app{Call: &call.Call{}}
			a.Env = func(string) string { return "" }
			found, _, err := a.root().Find(strings.Fields(path))
			check(t, err)
			check(t, found.ParseFlags([]string{"--home", t.TempDir(), "--merchant", "toys"}))
			err = a.begin(found)
			if refused := err != nil && problem.Of(err).Exit == problem.ExitUsage; refused != (scope == call.AcrossShops) {
				t.Errorf("amends %s with --merchant: %v", path, err)
			}
		}
	}
}

func TestNoScopeIsStale(t *testing.T) {
	t.Parallel()
	declared := map[string]int{}
	for _, paths := range call.Scopes {
		for _, path := range paths {
			declared[path]++
		}
	}
	deciding := map[string]bool{}
	for _, cmd := range withSubcommands(helpTree()) {
		if onlyGroups(cmd) {
			continue
		}
		for declared[verbPath(cmd)] == 0 && cmd.HasParent() {
			cmd = cmd.Parent()
		}
		deciding[verbPath(cmd)] = true
	}
	for path, times := range declared {
		if times > 1 || !deciding[path] {
			t.Errorf("%q is declared %d times, and decides a command's scope: %v", path, times, deciding[path])
		}
	}
}

// commandsOf lists the commands of a scope.
func commandsOf(scope call.Scope) (paths []string) {
	for _, cmd := range withSubcommands(helpTree()) {
		if path := verbPath(cmd); !onlyGroups(cmd) && call.ScopeOf(path) == scope {
			paths = append(paths, path)
		}
	}
	return paths
}

// reachTest reports whether what a command has done applies to a shop.
type reachTest func(t *testing.T, home, shop string) bool

// listedFor finds the only row that mentions a name. A row without merchants is for all.
func listedFor(listing, name string) reachTest {
	return func(t *testing.T, home, shop string) bool {
		for line := range strings.Lines(must(t, 0, append(strings.Fields(listing), "-o", "jsonl", "--home", home)...)) {
			var row struct {
				Merchant  string
				Merchants []string
			}
			if check(t, json.Unmarshal([]byte(line), &row)); strings.Contains(line, `"`+name+`"`) {
				forAll := row.Merchant == "" && len(row.Merchants) == 0
				return forAll || row.Merchant == shop || slices.Contains(row.Merchants, shop)
			}
		}
		return false
	}
}

func policyHas(line string) reachTest {
	return func(t *testing.T, home, shop string) bool {
		return strings.Contains(must(t, 0, "policy", "show", "--merchant", shop, "--home", home), "\n"+line+"\n")
	}
}

func TestCommandsOfShopsReachWhomTheyName(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	provider := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(provider.Close)
	dir := t.TempDir()
	file := func(name, content string) string {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
		return filepath.Join(dir, name)
	}
	const raised = `amount_max: "900.00"`
	template := must(t, 0, "policy", "show", "--template", "--home", dir)
	cases := map[string]struct {
		args    string
		reaches reachTest
	}{
		"rails add":        {"http --name bank --set address=" + provider.URL + " --set token=file:" + file("token", "0123456789abcdef"), listedFor("rails ls", "bank")},
		"notices add":      {"wecom --set address=file:" + file("address", provider.URL), listedFor("notices ls", "wecom")},
		"token issue":      {"--subject shop --can request-payouts", listedFor("token ls", "shop")},
		"user invite":      {"finance books", listedFor("user ls", "books")},
		"policy publish":   {file("raised.yaml", strings.Replace(template, `amount_max: "200.00"`, raised, 1)), policyHas(raised)},
		"policy allowance": {"standard 41.00", policyHas(`allowance_amount: "41.00"`)},
	}
	standard, both := file("standard.yaml", template), []string{"toys", "tea"}
	for _, path := range commandsOf(call.OfShops) {
		c, ok := cases[path]
		if !ok {
			t.Errorf("amends %s has no case", path)
			continue
		}
		for name, try := range map[string]struct {
			shops, flags []string
			exit         int
			reached      []string
		}{
			"no flag":  {both, nil, problem.ExitUsage, nil},
			"empty":    {both, []string{"--merchant="}, problem.ExitUsage, nil},
			"named":    {both, []string{"--merchant", "toys"}, problem.ExitOK, both[:1]},
			"all":      {both, []string{"--merchant", "-"}, problem.ExitOK, both},
			"one shop": {both[:1], nil, problem.ExitOK, both[:1]},
		} {
			if name == "named" && strings.HasPrefix(path, "policy ") { // both shops have that policy
				try.exit, try.reached = problem.ExitUsage, nil
			}
			t.Run(path+"/"+name, func(t *testing.T) {
				t.Parallel()
				home := filepath.Join(t.TempDir(), "home")
				must(t, 0, "policy", "publish", standard, "--home", home)
				for _, shop := range try.shops {
					must(t, 0, "merchant", "register", shop, "--phone", "13800138000", "--home", home)
				}
				must(t, try.exit, slices.Concat(strings.Fields(path+" "+c.args), try.flags, []string{"--home", home})...)
				for _, shop := range try.shops {
					if got := c.reaches(t, home, shop); got != slices.Contains(try.reached, shop) {
						t.Errorf("it reaches %s: %v", shop, got)
					}
				}
			})
		}
	}
}
