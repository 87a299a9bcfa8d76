package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/health/doctor"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// finding is one thing that was looked at.
type finding struct {
	Check   string `json:"check" col:""`
	OK      bool   `json:"ok" col:""`
	What    string `json:"what" col:""`
	Try     string `json:"try,omitempty" col:""`
	Warning bool   `json:"warning,omitempty"`
}

// DoctorCommand tells whether a ledger and its machine are well.
func (a *App) DoctorCommand() *cobra.Command {
	return &cobra.Command{
		Use: "doctor", Short: "Check the health of the ledger and its environment", Args: cobra.NoArgs,
		Long: "Check the health of the ledger and its environment: file permissions, free disk space, locks held by\n" +
			"other processes, that the secrets match the log, that the views are up to date, and that the clock\n" +
			"is not behind the log. Nothing is decided, sent or paid. Like any other command, doctor runs crash\n" +
			"recovery when it opens the log, and it brings the views up to date.\n\n" +
			"On KurrentDB, it also checks the server version and the user's permissions, and reads the whole log\n" +
			"to find deleted or truncated streams. On JetStream, it reads the whole log from every running\n" +
			"replica and reports a corrupt one.\n\n" +
			"Exit code 1 means that a check failed, and 8 that stored data is corrupt. A warning (!), such as a\n" +
			"certificate that expires soon, leaves the exit code at 0.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			h, err := a.existingHome(datadir.CreateLedger)
			if err != nil {
				return err
			}
			all, err := a.examine(ctx, h)
			if err != nil {
				return err
			}
			return a.tellHealth(all)
		},
	}
}

// examine lets the process that serves the ledger look at what it has open, and else opens it.
func (a *App) examine(ctx context.Context, h datadir.Home) (all []types.Checked, err error) {
	asking := *a.Call // the service responds in the language of the call
	asking.Language = a.ReportLanguage()
	in, words := doctor.Language(asking.Language), texts.In(asking.Language)
	served, err := asking.DialServed(ctx, h, func(ctx context.Context, s *call.Session) error {
		found, err := s.Checkup(ctx)
		all = in.Whole(h, found)
		return err
	})
	if err != nil {
		return nil, err
	}
	if !served {
		all = in.Closed(ctx, h, doctor.Options{
			Views: a.Views, Now: a.Now(), ClaimURL: cmp.Or(a.ClaimURL(), a.PublicURL()), BringUp: a.BringUp,
		})
	}
	if !slices.ContainsFunc(all, func(c types.Checked) bool { return c.Check == "log" && !c.OK }) {
		all = append(all, in.Kurrent(ctx, h)...)
		all = append(all, in.JetStream(ctx, h)...)
	}
	if a.Settings.File.Empty {
		all = slices.Insert(all, 2, types.Checked{ // behind what else the folder itself is like
			Check: "settings", What: words.Say("doctor.settings.empty", "file", a.Settings.File.Name), Try: words.Say("doctor.settings.fix"),
		})
	}
	return all, nil
}

func (a *App) tellHealth(found []types.Checked) error {
	var all []finding
	for _, c := range found {
		all = append(all, finding{c.Check, c.OK, c.What, c.Try, c.Warning})
	}
	if a.Format != print.AsTable {
		err := print.Listing[finding]{Rows: print.Each(all)}.Show(&a.Printer)
		if err != nil {
			return err
		}
	} else {
		paint := a.Painter(a.Out)
		for _, f := range all {
			mark := paint.Good("✓")
			if !f.OK {
				mark = paint.Bad("✗")
			} else if f.Warning {
				mark = paint.Bad("!")
			}
			fmt.Fprintf(a.Out, "%s %-12s %s\n", mark, f.Check, problem.OneLine(f.What))
			if f.Try != "" {
				fmt.Fprintf(a.Out, "  %-12s %s\n", "", a.Words.Say("doctor.try", "text", f.Try))
			}
		}
	}
	switch { // doctor says 0, 1 or 8
	case slices.ContainsFunc(found, func(c types.Checked) bool { return c.Damaged }):
		return &problem.Problem{Exit: problem.ExitIntegrity, Code: "NOT_WELL", Message: "one or more checks failed"}
	case slices.ContainsFunc(found, func(c types.Checked) bool { return !c.OK }):
		return &problem.Problem{Exit: problem.ExitFault, Code: "NOT_WELL", Message: "one or more checks failed"}
	}
	return nil
}

// existingHome returns the data directory, or an error with a hint if it has no ledger.
func (a *App) existingHome(hint string) (datadir.Home, error) {
	folder, err := a.HomeFolder()
	if err != nil {
		return "", err
	}
	h := datadir.Home(folder)
	if there, err := h.Exists(); err != nil || !there {
		return h, errors.Join(err, h.None(hint))
	}
	return h, nil
}
