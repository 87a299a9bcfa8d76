package cli

import (
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/workflow/period"
)

// noteDays tells a person which days a total covers, unless it covers all.
func (a *app) noteDays(d period.Days) {
	key := "days.covered"
	switch {
	case a.Format != print.AsTable, d == period.Days{}:
		return
	case d.Last == "":
		key += ".from"
	case d.First == "":
		key += ".to"
	}
	a.Note("%s", a.Words.Say(key, "first", d.First, "last", d.Last))
}

// warnOfMonthEnd is for a command whose --to is exclusive.
func (a *app) warnOfMonthEnd(cmd *cobra.Command) {
	if to := cmd.Flags().Lookup("to"); to != nil && period.OmitsMonthEnd(to.Value.String()) {
		a.Note("! %s", a.Words.Say("days.month_end", "to", to.Value.String()))
	}
}
