package operate

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// AnewCommand begins a lost part of a ledger anew.
func (a *App) AnewCommand() *cobra.Command {
	var names []string
	long := "Reinitialize a lost data file that has no backup. The ledger never does this automatically, because\n" +
		"the log shows that the file held data. An existing file is never touched. What you lose:\n"
	for _, p := range datadir.Home("").Parts() {
		if p.Reset.Name != "" {
			names = append(names, p.Reset.Name)
			long += fmt.Sprintf("\n  %-14s %s", p.Reset.Name, p.Reset.Cost)
		}
	}
	return &cobra.Command{
		Use: "anew PART", Short: "Reinitialize a lost data file that has no backup", Long: long, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			h, err := a.existingHome("set the data directory with --home")
			if err != nil {
				return err
			}
			for _, p := range h.Parts() {
				if p.Reset.Name == "" || p.Reset.Name != args[0] {
					continue
				}
				if err := h.Reinitialize(ctx, p); err != nil {
					return err
				}
				return a.Done("reinitialized %s: %s", p.Reset.Name, p.Reset.Cost)
			}
			return problem.Usage("cannot reinitialize %s: use one of %s", problem.Quoted(args[0]), strings.Join(names, ", "))
		},
	}
}
