package cli

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/problem"
)

// advised adds to what was typed wrong how the verb is typed. parsed says that words
// and flags were understood: it is what they say that is wrong.
func advised(p *problem.Problem, verb *cobra.Command, parsed bool) *problem.Problem {
	if p.Exit != problem.ExitUsage || p.Code != "USAGE" && p.Code != "INVALID" || p.Try != "" && p.Try != problem.AskHelp {
		return p
	}
	better := *p
	if better.Try = problem.AskHelp; verb.HasParent() {
		better.Try = verb.CommandPath() + " --help"
	}
	if better.Why == "" && !parsed && verb.HasParent() && !verb.HasSubCommands() {
		better.Why = "usage: " + verb.UseLine()
	}
	return &better
}

// misread is an error of the parser of command lines, on one line: what it takes for
// the verb that was meant is what to try.
func misread(verb *cobra.Command, err error) error {
	what, meant, _ := strings.Cut(err.Error(), "Did you mean this?")
	p := &problem.Problem{Exit: problem.ExitUsage, Code: "USAGE", Message: strings.Join(strings.Fields(what), " "), Try: problem.AskHelp}
	if verbs := strings.Fields(meant); len(verbs) > 0 {
		p.Try = "amends " + strings.Join(verbs, ", or amends ")
	}
	if errors.As(err, new(flagError)) { // parsing stopped there, so the arguments cannot be counted
		p.Message = flagMistake(verb, p.Message)
	} else if what := miscounted(verb); what != "" {
		p.Message, p.Try = what, problem.AskHelp
	}
	return p
}

// flagError marks an error of the flag parser.
type flagError struct{ error }

// negativeNumber matches the flag parser's error for an argument such as -5.
var negativeNumber = regexp.MustCompile(`^unknown shorthand flag: '\d' in (-[\d.]+)$`)

// flagMistake explains the flag parser's message where the flag is not the real mistake.
func flagMistake(verb *cobra.Command, message string) string {
	if m := negativeNumber.FindStringSubmatch(message); m != nil {
		return "invalid argument " + m[1] + ": must not be negative"
	}
	if !verb.HasParent() || !verb.HasSubCommands() || !strings.HasPrefix(message, "unknown ") {
		return message
	}
	var names []string
	for _, sub := range verb.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}
	return message + "; if it belongs to a subcommand, choose one of " + strings.Join(names, ", ")
}

// miscounted says which word is missing behind a verb, or is one too many; "" if that is
// not what is wrong.
func miscounted(verb *cobra.Command) string {
	given := verb.Flags().Args()
	if !verb.Runnable() || verb.ValidateArgs(given) == nil {
		return ""
	}
	names := strings.Fields(verb.Use)[1:]
	if len(given) > len(names) {
		return "unexpected argument " + strconv.Quote(given[len(names)])
	}
	return "missing argument " + names[len(given)]
}
