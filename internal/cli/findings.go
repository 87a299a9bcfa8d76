package cli

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) findingsCommand() *cobra.Command {
	return call.Group("findings", "Manage audit findings", a.findingsRaise(), a.findingsClose(), a.findingsList())
}

func (a *app) findingsRaise() *cobra.Command {
	var about, why string
	cmd := &cobra.Command{Use: "raise NUMBER", Short: "Raise a finding under a number that you choose", Args: cobra.ExactArgs(1)}
	f := cmd.Flags()
	f.StringVar(&about, "about", "", "`subject` of the finding: a payout number, an order number, or wallet")
	f.StringVar(&why, "why", "", "`description` of the finding")
	d := a.Action(cmd, domain.RoleAuditor)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if about == "" || why == "" {
			return problem.Usage("--about and --why are required")
		}
		return d.Give(cmd.Context(), call.Changes(domain.RaiseFinding{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.RaiseFinding(ctx, types.FindingRaise{Finding: args[0], About: about, Why: why}, o...)
		}))
	}
	return cmd
}

func (a *app) findingsClose() *cobra.Command {
	var why string
	cmd := &cobra.Command{Use: "close NUMBER", Short: "Close a finding and record the result", Args: cobra.ExactArgs(1)}
	cmd.Flags().StringVar(&why, "why", "", "`result` of the investigation")
	d := a.Action(cmd, domain.RoleAuditor)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if why == "" {
			return problem.Usage("--why is required: give the result of the investigation")
		}
		return d.Give(cmd.Context(), call.Changes(domain.CloseFinding{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.CloseFinding(ctx, args[0], why, o...)
		}))
	}
	return cmd
}

// findingFacts is a finding as scripts read it.
type findingFacts struct {
	Merchant string `json:"merchant" col:"merchant"`
	Finding  string `json:"finding" col:"finding"`
	About    string `json:"about" col:"about"`
	State    string `json:"state"` // open or closed
	RaisedAt string `json:"raised_at" col:"raised"`
	ClosedAt string `json:"closed_at" col:"closed"`
	By       string `json:"raised_by" col:"by,wide"`
	Why      string `json:"why" col:"description"` // what was found
	Result   string `json:"result" col:"result"`   // what came of it
}

func (a *app) findingsList() *cobra.Command {
	var all bool
	cmd := &cobra.Command{Use: "ls", Short: "List open findings, newest first", Args: cobra.NoArgs}
	cmd.Flags().BoolVar(&all, "all", false, "include closed ones")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
			found, err := findingsOf(ctx, s)
			if err != nil {
				return err
			}
			if !all {
				found = slices.DeleteFunc(found, func(f findingFacts) bool { return f.State != "open" })
			}
			slices.Reverse(found)
			return print.Listing[findingFacts]{
				Name: "findings", Rows: print.Each(found), Empty: a.Words.Say("none.findings"),
				Columns: []print.Column[findingFacts]{
					{Key: "state", Title: "state", After: "about", Value: func(f findingFacts) string { return a.openOrClosed(f.State) }},
				},
			}.Show(&a.Printer)
		})
	}
	return cmd
}

// openOrClosed is a state for people; scripts get the word itself.
func (a *app) openOrClosed(state string) string {
	if a.Format == print.AsTable {
		return a.Words.Say("is." + state)
	}
	return state
}

// findingsOf are those of the merchant that is named, or of all, the first one first. A number
// that was closed can be raised again.
func findingsOf(ctx context.Context, s *call.Session) (all []findingFacts, err error) {
	open := map[string]int{}
	err = s.Importer().EachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) error {
		at := call.TimeOf(of.EffectiveAt).Format(time.RFC3339)
		switch e := e.(type) {
		case domain.FindingRaised:
			open[merchant+"\x00"+e.Finding] = len(all)
			all = append(all, findingFacts{
				Merchant: merchant, Finding: e.Finding, About: e.About, State: "open", RaisedAt: at, By: of.Actor, Why: e.Why,
			})
		case domain.FindingClosed:
			i, ok := open[merchant+"\x00"+e.Finding]
			if !ok {
				return errors.New("finding " + e.Finding + " was closed but never raised")
			}
			all[i].State, all[i].ClosedAt, all[i].Result = "closed", at, e.Why
		}
		return nil
	}, domain.FindingRaised{}, domain.FindingClosed{})
	return all, err
}
