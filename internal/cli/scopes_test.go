package cli

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestEveryCommandHasAScope(t *testing.T) {
	t.Parallel()
	for _, cmd := range withSubcommands(helpTree()) {
		path := verbPath(cmd)
		switch scope := call.ScopeOf(path); {
		case scope == 0 && !cmd.HasSubCommands():
			t.Errorf("amends %s declares no scope", path)
		case scope == call.OfLedger:
			a := &app{Call: &call.Call{}}
			a.Env = func(string) string { return "" }
			found, _, err := a.root().Find(strings.Fields(path))
			check(t, err)
			check(t, found.ParseFlags([]string{"--home", t.TempDir(), "--merchant", "toys"}))
			if err := a.begin(found); err == nil || problem.Of(err).Exit != problem.ExitUsage {
				t.Errorf("amends %s accepts --merchant: %v", path, err)
			}
		}
	}
}
