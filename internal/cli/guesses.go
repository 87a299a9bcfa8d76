package cli

import (
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/problem"
)

// guesses maps what a new user may type, in lower case, to the command that they mean. Cobra's
// suggestions cover misspellings, but cannot name a command at another level of the tree.
var guesses = map[string]string{
	"openservice":     "service open",
	"setquota":        "quota set",
	"requestpayout":   "request",
	"confirmsms":      "confirm",
	"pay":             "request",
	"replay":          "audit replay",
	"rebuild":         "projections rebuild",
	"balance":         "wallet show",
	"records":         "payouts ls",
	"report":          "stats",
	"wallet balance":  "wallet show",
	"disputes replay": "audit replay",
	"payouts replay":  "audit replay",
	"payouts request": "request",
	"payouts confirm": "confirm",
	"payouts approve": "approve",
	"payouts reject":  "reject",
	"payouts cancel":  "cancel",
	"sms confirm":     "confirm",
	"sms resend":      "resend",
	"sms inbox":       "inbox",
}

// unknownCommand matches cobra's error, which is the only place where it reports the word.
var unknownCommand = regexp.MustCompile(`^unknown command "([^"]+)"`)

// suggestForGuess replaces the error of a command line that begins with a guess. That error may be
// about a flag, which only the intended command has.
func suggestForGuess(cmd *cobra.Command, err error) error {
	word := cmd.Flags().Arg(0)
	if m := unknownCommand.FindStringSubmatch(err.Error()); m != nil {
		word = m[1]
	}
	meant, ok := guesses[strings.TrimSpace(verbPath(cmd)+" "+strings.ToLower(word))]
	if !ok {
		return err
	}
	p := problem.Of(problem.Usage("unknown command %q for %q", word, cmd.CommandPath()))
	p.Try = "amends " + meant
	return p
}
