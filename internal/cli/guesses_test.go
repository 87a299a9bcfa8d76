package cli

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestGuessLeadsToItsCommand(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"OpenService":     "service open",
		"SetQuota":        "quota set",
		"RequestPayout":   "request",
		"ConfirmSMS":      "confirm",
		"pay":             "request",
		"replay":          "audit replay",
		"rebuild":         "projections rebuild",
		"balance":         "wallet show",
		"records":         "payouts ls",
		"payouts request": "request",
		"sms confirm":     "confirm",

		"pay --order o1":            "request",
		"payout request --order o1": "request",
		"sms confirm P1 123456":     "confirm",

		"walet":        "wallet",
		"payouts shwo": "payouts show",
		"quarrel":      "help",
		"inbox pay":    "inbox --help",
	} {
		var out strings.Builder
		a := &app{Call: &call.Call{Printer: print.Printer{Out: &out, Err: &out, Env: func(string) string { return "" }}}}
		code := a.execute(t.Context(), append([]string{"--home", t.TempDir()}, strings.Fields(typed)...))
		if code != problem.ExitUsage || !strings.HasSuffix(out.String(), "try:  amends "+want+"\n") {
			t.Errorf("amends %s exits with %d, want a usage error that suggests only %q:\n%s", typed, code, want, &out)
		}
	}
}

func TestGuessesNameCommands(t *testing.T) {
	t.Parallel()
	paths := map[string]bool{}
	for _, cmd := range withSubcommands(helpTree()) {
		paths[verbPath(cmd)] = true
	}
	for guess, meant := range guesses {
		if paths[guess] || !paths[meant] {
			t.Errorf("%q must be no command, and %q must be one", guess, meant)
		}
	}
}
