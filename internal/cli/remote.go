package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

// anywhere are verbs that need no ledger or have their own: no context keeps them from
// running here. A verb stands for all below it.
var anywhere = []string{
	"help", "completion", "man", "version", "config", "context", "demo", "simulate", "bench", "worker", "verify", "__complete", "__completeNoDesc",
}

// folderVerbs are verbs that work on the ledger's files; all others talk to the ledger
// wherever it is, see call.Dial. A verb stands for all below it.
var folderVerbs = []string{
	"serve", "backfill", "fsck", "backup", "restore", "history", "anew", "doctor", "clock", "token", "totp", "mappings",
	"inbox", "config push", "config rm", "rails add", "sms", "notices",
}

// onFolder tells whether a verb works on the ledger's files.
func onFolder(cmd *cobra.Command) bool {
	path := verbPath(cmd)
	return slices.ContainsFunc(folderVerbs, func(v string) bool { return path == v || strings.HasPrefix(path, v+" ") })
}

// verbPath is a verb as it is typed behind the program's name.
func verbPath(cmd *cobra.Command) string {
	_, path, _ := strings.Cut(cmd.CommandPath(), " ")
	return path
}

// chooseContext finds out against which server a verb runs, if any. A verb that can't
// run there does not quietly run here.
func (a *app) chooseContext(cmd *cobra.Command) error {
	if slices.Contains(anywhere, topVerb(cmd)) && !onFolder(cmd) || cmd.HasSubCommands() && cmd.Name() != "arrears" {
		return nil
	}
	name, source, err := a.ContextInForce()
	if err != nil || name == "" {
		return err
	}
	c, err := a.LoadContexts()
	if err != nil {
		return err
	}
	s, err := c.Named(name)
	if err != nil {
		return err
	}
	if local := cmd.Flags().Lookup("template"); onFolder(cmd) {
		return needsFolder(cmd, name, source, s)
	} else if local != nil && local.Changed { // it needs nothing of a ledger
		return nil
	}
	if _, err := a.RunAt(name, s); err != nil {
		return err
	}
	if from := a.Settings.Source["merchant"]; from != "flag" && from != "AMENDS_MERCHANT" { // a ledger's settings file is about that ledger
		a.Merchant = s.Merchant
	}
	return nil
}

// topVerb is the verb right below the root.
func topVerb(cmd *cobra.Command) string {
	for cmd.HasParent() && cmd.Parent().HasParent() {
		cmd = cmd.Parent()
	}
	return cmd.Name()
}

// needsFolder is the error of a verb that works on the ledger's files.
func needsFolder(cmd *cobra.Command, name, source string, s call.Server) error {
	why := map[string]string{
		"selected": "context " + name + " is selected", "flag": "--context selects " + name, "AMENDS_CONTEXT": "AMENDS_CONTEXT selects " + name,
	}[source]
	return &problem.Problem{
		Exit: problem.ExitUsage, Code: "NEEDS_FOLDER", Message: fmt.Sprintf("%s needs a local data directory and cannot run against a remote server", cmd.CommandPath()),
		Why: fmt.Sprintf("%s (%s), so commands run remotely", why, s.URL),
		Try: "run it on the server with --home DIRECTORY, or run amends context select --local",
	}
}
