package cli

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/app/problem"
)

func (a *app) configRecommended() *cobra.Command {
	var accept, decline bool
	cmd := &cobra.Command{
		Use: "recommended [NAME...]", Short: "List, accept or decline the settings of a new set-up", Args: cobra.ArbitraryArgs,
		Long: "List the settings that a new set-up has and this ledger lacks, each with its effect. --accept turns\n" +
			"them on, and --decline stops offering them. Both apply to the named settings, or else to all that\n" +
			"are listed. A declined setting can be accepted later by its name.",
	}
	cmd.Flags().BoolVar(&accept, "accept", false, "turn the settings on")
	cmd.Flags().BoolVar(&decline, "decline", false, "leave the settings off, and stop offering them")
	cmd.RunE = func(cmd *cobra.Command, names []string) error {
		decides := accept || decline
		if accept && decline {
			return problem.Usage("--accept cannot be combined with --decline")
		}
		if len(names) > 0 && !decides {
			return problem.Usage("NAME requires --accept or --decline")
		}
		return a.Dial(cmd.Context(), call.Needs{Acts: decides}, func(ctx context.Context, s *call.Session) error {
			offered, err := s.RecommendedSettings(ctx)
			if err == nil && decides {
				offered, err = a.decideRecommended(ctx, s, offered, names, accept)
			}
			if err != nil {
				return err
			}
			return a.showRecommended(offered.Settings)
		})
	}
	return cmd
}

func (a *app) decideRecommended(ctx context.Context, s *call.Session, offered types.RecommendedSettings, names []string, accept bool) (types.RecommendedSettings, error) {
	if len(names) == 0 {
		for _, setting := range offered.Settings {
			names = append(names, setting.Name)
		}
	}
	choice, done := types.SettingsChoice{Decline: names}, "recommended.declined"
	if accept {
		choice, done = types.SettingsChoice{Accept: names}, "recommended.accepted"
	}
	left, err := s.DecideRecommendedSettings(ctx, choice)
	if err == nil && len(names) > 0 {
		a.Note("%s", a.Words.Say(done, "names", strings.Join(names, ", ")))
	}
	return left, err
}

func (a *app) showRecommended(all []types.RecommendedSetting) error {
	if a.Format != print.AsTable {
		return print.Listing[types.RecommendedSetting]{
			Rows: print.Each(all),
			Columns: []print.Column[types.RecommendedSetting]{
				{Key: "name", Value: func(s types.RecommendedSetting) string { return s.Name }},
				{Key: "effect", Value: func(s types.RecommendedSetting) string { return s.Effect }},
			},
		}.Show(&a.Printer)
	}
	if len(all) == 0 {
		return a.Done("%s", a.Words.Say("recommended.none"))
	}
	for _, s := range all { // a table would cut the sentences short
		fmt.Fprintf(a.Out, "%s\n  %s\n", s.Name, s.Effect)
	}
	a.Note("%s", a.Words.Say("recommended.next", "command", a.Hint("config recommended --accept")))
	return nil
}
